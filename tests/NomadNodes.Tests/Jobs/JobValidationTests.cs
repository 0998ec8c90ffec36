using NomadNodes.Errors;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Tests.Jobs;

public sealed class JobValidationTests
{
    private const string Two = "{\"Name\":\"t\",\"Driver\":\"d\"}";

    /// <summary>A job and its validation error.</summary>
    public static TheoryData<string, string> InvalidJobs => new()
    {
        { """{"ID":"x"}""", "Missing job task groups" },
        { """{"ID":"x","TaskGroups":[]}""", "Missing job task groups" },
        { Job("a b", ""), "Job ID contains a space" },
        { Job("a\\u0000b", "\"Name\":\"n\""), "Job ID contains a null character" },
        { Job("x", "\"Name\":\"\""), "Missing job name" },
        { Job("x", "\"Name\":\"a\\u0000\""), "Job Name contains a null character" },
        { Job("x", "\"Datacenters\":[\"\"]"), "Job datacenter must be non-empty string" },
        { Job("x", "\"Type\":\"strange\""), "Invalid job type: \"strange\"" },
        { Job("x", "\"Type\":\"a\\\"b\""), "Invalid job type: \"a\\\"b\"" },
        { Job("x", "\"Priority\":101"), "job priority must be between [1, 100]" },
        { Job("x", "\"Priority\":-1"), "job priority must be between [1, 100]" },
        { Job("x", "\"Periodic\":{}"), "Periodic can only be used with \"batch\" or \"sysbatch\" scheduler" },
        {
            Job("x", "\"Type\":\"system\",\"ParameterizedJob\":{}"),
            "Parameterized job can only be used with \"batch\" or \"sysbatch\" scheduler"
        },
        { Groups($"{SentJobs.Group},{SentJobs.Group}"), "Job task group 2 redefines 'g' from group 1" },
        {
            SentJobs.OfGroup("\"Count\":2", "\"Type\":\"system\""),
            "Job task group g has count 2. Count cannot exceed 1 with system scheduler"
        },
        { SentJobs.OfGroup("\"Count\":-1"), InGroup("Task group count can't be negative") },
        { Groups("{\"Name\":\"g\"}"), InGroup("Missing tasks for task group") },
        { SentJobs.OfGroup("\"Disconnect\":{\"LostAfter\":-1}"), InGroup("lost_after cannot be a negative duration") },
        {
            SentJobs.OfGroup("\"EphemeralDisk\":{\"SizeMB\":9}", task: "\"LogConfig\":{\"MaxFiles\":1,\"MaxFileSizeMB\":1}"),
            InGroup("minimum DiskMB value is 10; got 9")
        },
        { SentJobs.OfGroup("\"ReschedulePolicy\":{\"Delay\":1000000000}"), InGroup("Delay cannot be less than 5s (got 1s)") },
        {
            SentJobs.OfGroup("\"ReschedulePolicy\":{}", "\"Type\":\"system\""),
            InGroup("System or sysbatch jobs should not have a reschedule policy")
        },
        { SentJobs.OfGroup("\"Migrate\":{}", "\"Type\":\"batch\""), InGroup("Job type \"batch\" does not allow migrate block") },
        { Groups($$"""{"Name":"g","Tasks":[{{Two}},{{Two}}]}"""), InGroup("Task 2 redefines 't' from task 1") },
        { SentJobs.OfTask("\"Driver\":\"\""), InTask("Missing task driver") },
        {
            SentJobs.OfTask("\"Resources\":{\"CPU\":0,\"MemoryMB\":1}"),
            InResources(MultiError.Text(["minimum CPU value is 1; got 0", "minimum MemoryMB value is 10; got 1"]))
        },
        {
            SentJobs.OfTask("\"Resources\":{\"CPU\":10,\"Cores\":1}"),
            InResources("Task can only ask for 'cpu' or 'cores' resource, not both.")
        },
        {
            SentJobs.OfTask("\"Resources\":{\"MemoryMB\":100,\"MemoryMaxMB\":99}"),
            InResources("MemoryMaxMB value (99) should be larger than MemoryMB value (100)")
        },
    };

    /// <summary>
    /// The value of a member of the group or its task, and its validation error. The recordings of job-checks cover the other rules.
    /// </summary>
    public static TheoryData<string, string, string> Blocks => new()
    {
        {
            "",
            Constraint("semver", ">= 1, ~> 2"),
            "Constraint 1 validation failed: 1 error occurred:\n\t* Semver constraint is invalid: Malformed constraint:  ~> 2\n\n"
        },
        {
            Constraint("distinct_property", "99999999999999999999"),
            "",
            "Constraint 1 validation failed: 1 error occurred:\n\t* Failed to convert RTarget \"99999999999999999999\" to uint64: "
                + "strconv.ParseUint: parsing \"99999999999999999999\": value out of range\n\n"
        },
        {
            "\"ReschedulePolicy\":{\"Attempts\":9,\"Unlimited\":false,\"Interval\":600000000000,\"MaxDelay\":120000000000}",
            "",
            "Nomad can only make 6 attempts in 10m0s with initial delay 30s, delay function \"exponential\", and delay ceiling 2m0s|Set "
                + "the interval to at least 15m0s to accommodate 9 attempts"
        },
        {
            "",
            "\"Templates\":[{\"EmbeddedTmpl\":\"x\",\"DestPath\":\"../common/a/../../..\"}]",
            "Template 1 validation failed: 1 error occurred:\n\t* destination escapes allocation directory\n\n"
        },
        {
            "\"Networks\":[{\"ReservedPorts\":[{\"Label\":\"a\",\"Value\":1,\"IgnoreCollision\":true},{\"Label\":\"b\",\"Value\":1}]}]",
            "",
            ""
        },
        {
            "\"Networks\":[{\"DynamicPorts\":[{\"Label\":\"http\"}]}]",
            "\"Services\":[{\"PortLabel\":\"http\"},{\"Name\":\"x-${NOMAD_ALLOC_INDEX}\",\"PortLabel\":\"http\"}]",
            ""
        },
        { "", "\"Templates\":[{\"EmbeddedTmpl\":\"x\",\"DestPath\":\"../alloc/data/a\"}]", "" },
        {
            "",
            "\"Templates\":[{\"EmbeddedTmpl\":\"x\",\"DestPath\":\"a\",\"ChangeMode\":\"reload\"}]",
            "Template 1 validation failed: 1 error occurred:\n\t* Invalid change mode. Must be one of the following: "
                + "noop, signal, script, restart\n\n"
        },
        { "", "\"DispatchPayload\":{\"File\":\"../../x\"}", "" },
        {
            "",
            "\"DispatchPayload\":{\"File\":\"../../../../x\"}",
            "Dispatch Payload validation failed: destination escapes allocation directory"
        },
        { "\"Services\":[{\"AddressMode\":\"alloc_ipv6\"}]", "", "" },
    };

    [Theory]
    [MemberData(nameof(Blocks))]
    public void Validate_LooksIntoBlocks(string group, string task, string errors)
    {
        string[] expected = errors.Length == 0 ? [] : [task.Length == 0 ? InGroup(errors.Split('|')) : InTask(errors)];

        Assert.Equal(expected, SentJobs.Validate(SentJobs.Canonical(SentJobs.OfGroup(group, task: task))));
    }

    [Fact]
    public void Validate_DependsOnTheServers()
    {
        var job = SentJobs.Canonical(
            SentJobs.OfTask(
                "\"Vault\":{},\"Schedule\":{\"Cron\":{}},\"Resources\":{\"NUMA\":{\"Affinity\":\"require\"},\"MemoryMaxMB\":-1}"));

        Assert.Empty(SentJobs.Validate(job));
        Assert.Equal(
            [
                "Vault \"default\" not enabled but used in the job",
                "numa scheduling requires Nomad Enterprise",
                "task schedules requires Nomad Enterprise",
            ],
            JobValidation.Validate(job, new ServerCapabilities(JobLimits.Default, HasVault: false, () => false), ApiVersion.Default));
    }

    // Recordings are replayed without a Vault. The messages are those of Nomad 1.11.3.
    [Theory]
    [InlineData(true, "multiple Vault namespaces requires Nomad Enterprise, Namespaces: team")]
    [InlineData(false, "Vault \"default\" not enabled but used in the job")]
    public void VaultNamespace_NeedsEnterprise(bool hasVault, string expected)
    {
        var job = SentJobs.Canonical(SentJobs.OfTask(""" "Vault": {"Namespace": "team"} """));

        Assert.Equal(
            [expected], JobValidation.Validate(job, new ServerCapabilities(JobLimits.Default, hasVault, () => false), ApiVersion.Default));
    }

    [Theory]
    [MemberData(nameof(InvalidJobs))]
    public void Validate_SaysWhatIsWrong(string job, string expected) =>
        Assert.Equal([expected], SentJobs.Validate(SentJobs.Canonical(job)));

    [Fact]
    public void Validate_ReportsAllAtOnce_InOrder()
    {
        var job = SentJobs.Canonical(
            """{"ID":"a b","Type":"x","Priority":101,"TaskGroups":[{"Tasks":[{"Name":"t","Driver":"d"}]},"""
            + """{"Name":"h","Count":-1,"Tasks":[{"Name":"t"}]}]}""");

        Assert.Equal(
            [
                "Job ID contains a space",
                "Invalid job type: \"x\"",
                "Job task group 1 missing name",
                "Task group  validation failed: 1 error occurred:\n\t* Missing task group name\n\n",
                "Task group h validation failed: 2 errors occurred:\n\t* Task group count can't be negative\n\t* Task t validation failed: "
                    + "1 error occurred:\n\t* Missing task driver\n\n\n\n",
                "job priority must be between [1, 100]",
            ],
            SentJobs.Validate(job));
    }

    [Theory]
    [InlineData("\"Count\":0", "")]
    [InlineData("\"Count\":1", "\"Type\":\"system\"")]
    [InlineData("\"Count\":0", "\"Type\":\"batch\",\"ParameterizedJob\":{}")]
    [InlineData("\"ReschedulePolicy\":{\"Attempts\":0,\"Unlimited\":false,\"Delay\":0}", "")]
    [InlineData("\"Count\":1", "\"Type\":\"sysbatch\",\"Periodic\":{\"Spec\":\"@daily\"},\"Priority\":100")]
    public void Validate_IsEmpty_IfTheJobIsInOrder(string group, string members) =>
        Assert.Empty(SentJobs.Validate(SentJobs.Canonical(SentJobs.OfGroup(group, members))));

    [Fact]
    public void Validate_SaysThatATaskHasNoName_InBothPlaces()
    {
        var job = SentJobs.Canonical(Groups("""{"Name":"g","Tasks":[{"Driver":"d"}]}"""));

        Assert.Equal(
            [InGroup("Task 1 missing name", "Task  validation failed: 1 error occurred:\n\t* Missing task name\n\n")],
            SentJobs.Validate(job));
    }

    private static string Job(string id, string members) =>
        $$"""{"ID":"{{id}}","TaskGroups":[{{SentJobs.Group}}]{{(members.Length == 0 ? "" : "," + members)}}}""";

    private static string Groups(string groups) => $$"""{"ID":"x","TaskGroups":[{{groups}}]}""";

    private static string Constraint(string operand, string value) => $$"""
        "Constraints":[{"LTarget":"${meta.a}","Operand":"{{operand}}","RTarget":"{{value}}"}]
        """;

    private static string InGroup(params string[] errors) => "Task group g validation failed: " + MultiError.Text(errors);

    private static string InTask(string expected) => InGroup("Task t validation failed: " + MultiError.Text([expected]));

    private static string InResources(params string[] errors) => InTask(MultiError.Text(errors));
}
