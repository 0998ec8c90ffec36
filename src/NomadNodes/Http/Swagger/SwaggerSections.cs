namespace NomadNodes.Http;

/// <summary>The sections of the Swagger page, in their order.</summary>
internal static class SwaggerSections
{
    private const string Control = "_emulator";

    public static IReadOnlyList<SwaggerSection> All { get; } =
    [
        new("Nodes", "List, read, drain and purge nodes"),
        new("Node pools", "Create, change and delete pools, and list their nodes and jobs"),
        new("Control", "Reset, export and restore the cluster. A real server does not have /_emulator",
            "reset", "seeds", "schema", "state", "snapshots"),
        new("Control: nodes", "Add nodes, allocations and clutter, and act as the agent of a node",
            "node", "nodes", "allocations", "clutter", "drains", "rehearse"),
        new("Control: clock", "Read, set and advance the cluster's clock", "clock"),
        new("Control: faults", "Inject failures: fault rules, outages, restarts and sweeps",
            "faults", "condition", "election", "restart", "requests/interrupt", "sweep"),
        new("Control: journal", "List and check the requests of your service and the changes of the cluster",
            "requests", "history", "feed"),
        new("Control: warnings", "Find the mistakes of your service, and explain why a test is waiting",
            "warnings", "explanation", "spelling"),
        new("Control: server", "Status, health, additional clusters, the manual, and the statuses of errors",
            "", "health", "clusters", "docs"),
        new("Events", "Follow changes as a stream"),
        new("Jobs", "Register, read and stop jobs"),
        new("Allocations", "The instances of jobs on the nodes"),
        new("Evaluations", "The scheduler's decisions"),
        new("Deployments", "Rolling updates and canaries"),
        new("Scaling", "The counts of task groups"),
        new("Services", "Services with the provider nomad"),
        new("Clients", "Statistics, metadata and files of a node's client"),
        new("Namespaces", "Separate groups of jobs and variables"),
        new("Variables", "Configuration and secrets of jobs"),
        new("Search", "Find objects by ID or name"),
        new("ACL tokens", "Bootstrap ACLs, and manage tokens"),
        new("ACL policies", "The permissions of tokens"),
        new("ACL roles", "Named sets of policies"),
        new("ACL auth methods", "Providers of identities"),
        new("ACL binding rules", "The roles and policies of an identity"),
        new("Status", "Leader, peers and regions"),
        new("Agent", "Configuration, health, members and log"),
        new("Operator", "Scheduler, autopilot and Raft"),
        new("Metrics", "As JSON or for Prometheus"),
        new("System", "Garbage collection and job summaries"),
        new("Keys", "The cluster's public keys"),
        new("Volumes", "This server has no volumes and no plugins"),
        new("Enterprise", "The licence"),
    ];

    public static string Of(string path, string tag) => FindByControlPath(path)?.Name ?? (tag == "Empty" ? "Volumes" : tag);

    /// <summary>Returns the section that names a path of the control API, or null. A name with two segments takes precedence.</summary>
    public static SwaggerSection? FindByControlPath(string path) => (path + "/").Split('/') switch
    {
        ["", Control, var first, var second, ..] => Find($"{first}/{second}") ?? Find(first),
        ["", Control, ""] => Find(""),
        _ => null,
    };

    private static SwaggerSection? Find(string controlPath) => All.FirstOrDefault(section => section.ControlPaths.Contains(controlPath));
}

/// <param name="Name">The tag of the section's operations.</param>
/// <param name="Description">One line beside the name.</param>
/// <param name="ControlPaths">The first segments after /_emulator of the operations in this section. An empty one is /_emulator.</param>
internal sealed record SwaggerSection(string Name, string Description, params string[] ControlPaths);
