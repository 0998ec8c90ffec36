using System.Globalization;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Tests.Jobs;
using NomadNodes.Tests.Scheduling;

namespace NomadNodes.Tests.Simulation;

/// <summary>Jobs of all kinds, as clients would send them.</summary>
internal static class RandomJob
{
    private static readonly string[] Types =
        [JobType.Service, JobType.Service, JobType.Service, JobType.Batch, JobType.System, JobType.Sysbatch];

    private static readonly string[] Updates =
    [
        "{\"MaxParallel\":0}",
        "{\"MaxParallel\":0}",
        "{\"MaxParallel\":1}",
        "{\"MaxParallel\":2}",
        "{\"MaxParallel\":1,\"Canary\":1,\"AutoPromote\":true}",
        "{\"MaxParallel\":1,\"Canary\":1}",
    ];

    private static readonly string[] Disconnects =
    [
        "\"Disconnect\":{\"LostAfter\":600000000000},",
        "\"Disconnect\":{\"LostAfter\":600000000000,\"Replace\":false},",
        "\"Disconnect\":{\"LostAfter\":600000000000,\"Reconcile\":\"keep_replacement\"},",
        "\"Disconnect\":{\"Replace\":false},",
        "\"Disconnect\":{\"StopOnClientAfter\":60000000000},",
        "\"MaxClientDisconnect\":600000000000,",
        "\"PreventRescheduleOnLost\":true,",
    ];

    private static readonly string[] Constraints =
    [
        "[]",
        "[]",
        "[]",
        "[{\"LTarget\":\"${meta.rack}\",\"RTarget\":\"r1\",\"Operand\":\"=\"}]",
        "[{\"Operand\":\"distinct_hosts\"}]",
        "[{\"LTarget\":\"${meta.rack}\",\"RTarget\":\"2\",\"Operand\":\"distinct_property\"}]",
    ];

    private static readonly string[] Spreads = ["[]", "[]", "[]", "[{\"Attribute\":\"${meta.rack}\",\"Weight\":100}]"];

    public static Job Of(Random random, int number) => JobCanonical.Of(SentJobs.Read(TextOf(random, number)), "global", "default");

    /// <summary>Creates the job as a client sends it. The type depends on the number, because it cannot change.</summary>
    public static string TextOf(Random random, int number)
    {
        var type = Types[number % Types.Length];
        var group = $$"""
            {"Name":"g","Count":{{(IsForAllNodes(type) ? 1 : random.Next(0, 6))}},{{Update(random, type)}}{{Disconnect(random, type)}}
             "Tasks":[{"Name":"t","Driver":"mock_driver","Config":{{Config(random, type)}},"ShutdownDelay":{{Pick(random, 0, 0, 5 * Make.Second)}},
              "Resources":{"CPU":{{random.Next(1, 16) * 100}},"MemoryMB":{{random.Next(1, 8) * 64}} } }]}
            """;
        return $$"""
            {"ID":"job-{{number}}","Type":"{{type}}","Priority":{{random.Next(1, 100)}},"NodePool":"{{Pick(random, "default", "default", "all", "gpu")}}",
             "Datacenters":["{{Pick(random, "*", "*", "dc1", "dc2")}}"],"Constraints":{{Pick(random, IsForAllNodes(type) ? Constraints[..^1] : Constraints)}},"Spreads":{{(IsForAllNodes(type) ? "[]" : Pick(random, Spreads))}},"TaskGroups":[{{group}}]}
            """;
    }

    /// <summary>Lets a job request some of the resources that only one allocation can have: ports, devices and cores.</summary>
    public static Job WithExclusiveResources(Random random, Job job)
    {
        var network = new NetworkResource
        {
            ReservedPorts = [.. Enumerable.Range(80, 2).Where(_ => random.Next(3) == 0).Select(Static)],
            DynamicPorts = [.. Enumerable.Range(0, Pick(random, 0, 0, 1, 2)).Select(n => new Port { Label = $"dynamic{n}" })],
        };
        var (devices, cores) = (Pick(random, 0UL, 0UL, 1UL, 2UL), Pick(random, 0, 0, 1, 2));
        return job.WithGroup(group => group with { Networks = [network] }).WithResources(resources => resources with
        {
            CPU = cores > 0 ? 0 : resources.CPU,
            Cores = cores,
            Devices = devices > 0 ? [new RequestedDevice { Name = "gpu", Count = devices }] : null,
        });

        static Port Static(int value) => new() { Label = $"static{value}", Value = value };
    }

    /// <summary>Gets a number whose job has the type.</summary>
    public static int NumberOf(string type) => Array.IndexOf(Types, type);

    public static T Pick<T>(Random random, params T[] choices) => choices[random.Next(choices.Length)];

    private static bool IsForAllNodes(string type) => type is JobType.System or JobType.Sysbatch;

    private static string Update(Random random, string type) =>
        type is JobType.Service or JobType.System ? $"\"Update\":{Pick(random, type == JobType.System ? Updates[..4] : Updates)}," : "";

    private static string Disconnect(Random random, string type) =>
        !IsForAllNodes(type) && random.Next(2) == 0 ? Pick(random, Disconnects) : "";

    private static string Config(Random random, string type) => random.Next(4) switch
    {
        0 when type is JobType.Batch or JobType.Sysbatch =>
            string.Create(CultureInfo.InvariantCulture, $"{{\"run_for\":\"{random.Next(1, 4000)}s\"}}"),
        1 => string.Create(CultureInfo.InvariantCulture, $"{{\"run_for\":\"{random.Next(1, 200)}s\",\"exit_code\":1}}"),
        2 => string.Create(CultureInfo.InvariantCulture, $"{{\"kill_after\":\"{random.Next(0, 10)}s\"}}"),
        _ => "{}",
    };
}
