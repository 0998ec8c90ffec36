namespace NomadNodes.Http;

/// <summary>The sections of the Swagger page, in their order.</summary>
internal static class SwaggerSections
{
    private const string Control = "/_emulator/";

    public static IReadOnlyList<SwaggerSection> All { get; } =
    [
        new("Nodes", "List, read, drain and purge nodes"),
        new("Node pools", "Create, change and delete pools, and list their nodes and jobs"),
        new("Control", "Reset, export and restore the cluster. A real server does not have /_emulator"),
        new("Control: nodes", "Add nodes, and act as their clients", "node", "nodes", "allocations", "drains", "rehearse"),
        new("Control: clock", "Stop and advance the cluster's time", "clock"),
        new("Control: faults", "Make requests slow or fail", "faults", "condition", "election", "restart"),
        new("Control: journal", "See what clients have sent, and what has happened", "requests", "history", "feed"),
        new("Events", "Follow changes as a stream"),
        new("Jobs", "Register, read and stop jobs"),
        new("Allocations", "What runs on the nodes"),
        new("Evaluations", "The scheduler's decisions"),
        new("Deployments", "Rolling updates and canaries"),
        new("Scaling", "The counts of task groups"),
        new("Services", "Services with the provider nomad"),
        new("Clients", "Statistics, metadata and files of a node's client"),
        new("Namespaces", "Separate groups of jobs and variables"),
        new("Variables", "Configuration and secrets of jobs"),
        new("Search", "Find objects by ID or name"),
        new("ACL tokens", "Bootstrap ACLs, and manage tokens"),
        new("ACL policies", "What a token may do"),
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

    public static string Of(string path, string tag) => path.StartsWith(Control, StringComparison.Ordinal)
        ? All.FirstOrDefault(section => section.ControlPaths.Contains(path[Control.Length..].Split('/')[0]))?.Name ?? tag
        : tag == "Empty" ? "Volumes" : tag;
}

/// <param name="Name">The tag of the section's operations.</param>
/// <param name="Description">One line beside the name.</param>
/// <param name="ControlPaths">The segments after /_emulator whose operations move to this section.</param>
internal sealed record SwaggerSection(string Name, string Description, params string[] ControlPaths);
