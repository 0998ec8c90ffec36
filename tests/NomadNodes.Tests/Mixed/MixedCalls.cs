using NomadNodes.Tests.Simulation;

namespace NomadNodes.Tests.Mixed;

/// <summary>A request of a mixed run.</summary>
internal sealed record Call(string Method, string Path, string? Body = null);

/// <summary>Makes random requests: for each call of the control API, and those of a client.</summary>
/// <param name="nodes">Gets the IDs of the cluster's nodes.</param>
/// <param name="exported">Gets a state that the run has exported earlier.</param>
internal sealed class MixedCalls(Random random, Func<IReadOnlyList<string>> nodes, Func<string> exported)
{
    public const string Marker = "/v1/node/pool/marker";

    private const string Unknown = "99999999-8888-4777-8666-555555555555";

    private const string GpuNode = """
        {"Status": "ready", "NodeResources": {"Cpu": {"CpuShares": 4000}, "Memory": {"MemoryMB": 4096}, "Disk": {"DiskMB": 100000},
         "Devices": [{"Vendor": "nvidia", "Type": "gpu", "Name": "t4", "Instances": [{"ID": "gpu-0", "Healthy": true}]}]}}
        """;

    private const string OtherNode = """{"Status": "ready", "NodePool": "other"}""";

    private const string Boot = """, "JoinAfter": "20s", "ReadyAfter": "3s" """;

    private int _marker;

    /// <summary>Gets each route of the control API without its prefix, how often it is called, and what makes its query and body.</summary>
    public IReadOnlyList<(string Route, int Weight, Func<string?> Make)> Control => field ??=
    [
        .. ((string[])
        [
            "", "/health", "/history", "/restart", "/condition", "/requests", "/requests/count", "/requests/check", "/feed", "/drains",
            "/warnings", "/warnings/check",
            "/seeds", "/schema/seed.json", "/docs", "/docs/{name}", "/snapshots", "/snapshots/{name}", "/node/{id}", "/clock", "/faults",
            "/faults/check", "/clusters", "/sweep",
        ]).Select(path => ($"GET {path}", 1, (Func<string?>)None)),
        ("GET /state", 8, () => "?secrets=true"),
        ("GET /requests/wait", 1, () => "?timeout=1ms"),
        ("GET /requests/watchers", 1, () => "?timeout=1ms"),
        ("POST /requests/interrupt", 1, None),
        ("DELETE /requests", 2, None),
        ("DELETE /history", 4, None),
        ("GET /history/check/drained-at-most", 1, () => "?count=1&pool=*"),
        ("GET /history/check/unavailable-at-most", 1, () => "?count=1&pool=*"),
        ("GET /history/check/available-at-least", 1, () => "?count=1&pool=*"),
        ("GET /history/check/run-at-least", 1, () => $"?count=1&job=job-{random.Next(6)}"),
        ("GET /history/check/below-at-most", 1, () => $"?time=1s&job=job-{random.Next(6)}"),
        ("GET /history/check/drained-before-removal", 1, None),
        ("GET /history/check/drained-without-force", 1, () => $"?node={Node()}"),
        ("GET /history/check/in-order", 1, () => $"?node={Node()}&changes=drain-started,drain-completed"),
        ("GET /explanation", 4, None),
        ("POST /reset", 8, ResetOptions),
        ("PUT /state", 6, () => Pick(exported(), exported(), """{"Nodes": [{"Status": "ready"}, {"Status": "ready"}], "Fill": true}""")),
        ("POST /restart", 8, None),
        ("PUT /snapshots/{name}", 16, None),
        ("DELETE /snapshots/{name}", 1, None),
        ("POST /snapshots/{name}/restore", 16, () => $$"""{"AsNomad": {{Flag()}}}"""),
        ("PUT /nodes", 12, () => $$"""{"Fill": true, "Nodes": [{{Pick(GpuNode, GpuNode, OtherNode, OtherNode, UnavailableNode())}}]}"""),
        ("POST /nodes/scale", 16, () => $$"""{"Count": {{random.Next(1, 5)}}{{Pick("", "", "", Boot)}}}"""),
        ("PUT /clutter", 2, () => Pick(
            """{"Pool": "default"}""",
            """{"Pool": "other", "Kinds": ["system-job", "down"]}""",
            """{"Pool": "default", "Kinds": ["other-namespace", "purged-node"]}""")),
        ("DELETE /node/{id}", 2, None),
        ("PUT /node/{id}/terminate", 3, () => Pick("{}", """{"ByService": true}""", """{"ByService": false}""")),
        ("PUT /node/{id}/reboot", 4, () => Pick("{}", """{"JoinAfter": "5s", "Meta": {"tag": "c"}}""", $$"""{"Meta": null{{Boot}}}""")),
        ("PUT /node/{id}/status", 4, () => $$"""{"Status": "{{Pick("ready", "ready", "down", "initializing", "disconnected")}}"}"""),
        ("PUT /node/{id}/events", 1, () => """[{"Message": "disk full"}]"""),
        ("PUT /node/{id}/driver", 2, () => $$"""{"Name": "{{Pick("docker", "docker", "qemu")}}", "Healthy": {{Flag()}}}"""),
        ("PUT /node/{id}/heartbeat", 2, None),
        ("PUT /node/{id}/expire", 3, None),
        ("PUT /node/{id}/silence", 4, () => $$"""{"Silent": {{Flag()}}}"""),
        ("PUT /node/{id}/reachable", 1, () => $$"""{"Reachable": {{Flag()}}}"""),
        ("PUT /node/{id}/usage", 1, () => """{"Cpu": 0.5}"""),
        ("PUT /node/{id}/client", 3, () => Pick("""{"Step": "run"}""", """{"Step": "stop"}""", FailedJob())),
        // Without ports, because this call places an allocation also where they are taken.
        ("PUT /allocations", 2, () => $$"""{"NodeID": "{{Node()}}", "JobID": "placed", "Job": {{Job("placed", "service", "", "")}}}"""),
        ("POST /rehearse", 1, () => $$"""{"Nodes": ["{{Node()}}"], "Longest": "2m"}"""),
        ("POST /spelling", 1, () => """{"Job": {"Priorty": 1}}"""),
        // A clock that runs would give another run each time.
        ("PUT /clock", 1, () => $$"""{"Mode": "manual", "Scale": {{random.Next(1, 9)}}, "Waits": "{{Pick("real", "virtual")}}"}"""),
        ("POST /clock/advance", 60, () => $$"""{"By": "{{Pick("300ms", "1s", "3s", "20s", "1m", "1m", "6m")}}"}"""),
        ("POST /clock/step", 4, () => """{"Timeout": "0s", "Pause": "0s", "By": "1m"}"""),
        ("POST /clock/sleep", 1, () => """{"By": "0s"}"""),
        ("PUT /faults", 3, Fault),
        ("POST /faults", 2, Fault),
        ("DELETE /faults", 2, None),
        ("DELETE /faults/{id}", 1, None),
        ("PUT /condition", 14, Condition),
        ("POST /election", 2, None),
        ("PUT /sweep", 1, () => Pick("{}", """{"Run": "WRITE /v1/node/:id/drain#1:lost"}""", """{"Run": "GET /v1/nodes#1:errors"}""")),
        ("GET /sweep/crash", 1, () => "?timeout=0s"),
        ("POST /sweep/crash", 1, None),
        ("DELETE /sweep/crash", 1, None),
        ("POST /sweep/point", 1, () => Pick("""{"Name": "after the launch"}""", """{"Name": "#"}""")),
        ("POST /clusters/{name}", 1, None),
        ("DELETE /clusters/{name}", 1, None),
    ];

    public Call NextControlCall()
    {
        var rest = random.Next(Control.Sum(call => call.Weight));
        return ControlCall(Control.First(call => (rest -= call.Weight) < 0).Route);
    }

    public Call ControlCall(string route)
    {
        var (method, template, made) = (route.Split(' ')[0], route.Split(' ')[1], Control.Single(call => call.Route == route).Make());
        var path = "/_emulator" + template
            .Replace("{id}", template.StartsWith("/node", StringComparison.Ordinal) ? Node() : "fault-1", StringComparison.Ordinal)
            .Replace("{name}", template == "/docs/{name}" ? "acls.md" : Pick("a", "b"), StringComparison.Ordinal);
        return made is ['?', ..] ? new Call(method, path + made) : new Call(method, path, made);
    }

    public Call NextRead() =>
        new("GET", Pick(Marker, Marker, Marker, Marker + "?stale", "/v1/nodes", "/v1/allocations", $"/v1/node/{Node()}/allocations"));

    public Call NextWrite() => random.Next(22) switch
    {
        < 9 => new("PUT", "/v1/jobs", $$"""{"Job": {{RandomJobText()}}}"""),
        < 12 => new("PUT", Marker, $$"""{"Name": "marker", "Description": "{{++_marker}}"}"""),
        < 15 => new("PUT", $"/v1/node/{Node()}/drain", $$"""{"DrainSpec": {"Deadline": {{Pick(-1L, 0L, 30_000_000_000L)}} } }"""),
        < 17 => new("PUT", $"/v1/node/{Node()}/drain", """{"DrainSpec": null, "MarkEligible": true}"""),
        17 => new("DELETE", $"/v1/job/job-{random.Next(6)}?purge={Flag()}"),
        18 => new("PUT", "/v1/operator/scheduler/configuration", """
            {"PreemptionConfig": {"SystemSchedulerEnabled": true, "ServiceSchedulerEnabled": true, "BatchSchedulerEnabled": true}}
            """),
        < 21 => new("POST", $"/v1/client/metadata?node_id={Node()}", $$"""{"Meta": {"tag": {{Pick("\"a\"", "\"b\"", "null")}} } }"""),
        _ => new("PUT", Pick($"/v1/node/{Node()}/purge", "/v1/system/gc")),
    };

    private static string? None() => null;

    private string Job(string id, string type, string networks, string devices) => $$"""
        {"ID": "{{id}}", "Type": "{{type}}", "Priority": {{Pick(10, 50, 90)}}, "NodePool": "all",
         "TaskGroups": [{"Name": "g", "Count": {{(type == "system" ? 1 : random.Next(1, 4))}}, "Networks": [{{networks}}],
          "Tasks": [{"Name": "t", "Driver": "docker", "Resources": {"CPU": 100, "MemoryMB": 64, "Devices": [{{devices}}]} }]}]}
        """;

    private string RandomJobText()
    {
        var (number, resource) = (random.Next(6), random.Next(6));
        return Job(
            $"job-{number}",
            number < 3 ? "service" : number < 5 ? "system" : "batch",
            resource < 3 ? """{"ReservedPorts": [{"Label": "http", "Value": 80}]}""" : "",
            resource == 3 ? """{"Name": "gpu", "Count": 1}""" : "");
    }

    private string UnavailableNode() => $$"""{"Status": "{{Pick("down", "disconnected", "initializing")}}"}""";

    private string FailedJob() => $$"""{"Step": "set", "Job": "job-{{random.Next(6)}}", "ClientStatus": "failed"}""";

    private string ResetOptions() => $$"""
        {"Seed": "{{Pick("empty", "empty", "empty", "demo")}}", "NomadVersion": "{{Pick(MixedRun.Versions)}}",
         "Acl": {{Pick("false", "false", "false", "true")}}, "Edition": "{{Pick("enterprise", "community")}}", "UseJobTimes": {{Flag()}},
         "Simulation": "{{Pick("auto", "auto", "auto", "auto", "manual")}}", "Realistic": {{Flag()}}}
        """;

    private string Condition() => random.Next(2) == 0
        ? "{}"
        : $$"""{"Follower": {{Flag()}}, "Lagging": {{Flag()}}, {{Pick("\"NoQuorum\": false", NoQuorum())}}}""";

    private string NoQuorum() => $"\"NoQuorum\": true, \"Gradual\": {Flag()}";

    private string Fault()
    {
        var effect = Pick(
            """ "Status": 503 """,
            """ "NoLeader": true """,
            """ "AfterWrite": true, "Status": 503 """,
            """ "AfterWrite": true, "Drop": true """,
            """ "Truncate": 5 """,
            """ "Delay": "1ms" """,
            """ "Status": 503, "For": "20s" """,
            """ "Condition": {"Lagging": true, "For": "20s"} """,
            """ "IndexOffset": -1 """);
        return $$"""{"Count": {{random.Next(1, 4)}}, "Probability": {{Pick("1", "0.5")}}, {{effect}}}""";
    }

    private string Node() => nodes() is { Count: > 0 } ids ? ids[random.Next(ids.Count)] : Unknown;

    private string Flag() => Pick("true", "false");

    private T Pick<T>(params T[] choices) => RandomJob.Pick(random, choices);
}
