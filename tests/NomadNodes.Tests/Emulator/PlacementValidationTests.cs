using System.Net;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>If one allocation of a request is not valid, none is created, and the response contains all errors.</summary>
public sealed class PlacementValidationTests : ServerTest
{
    private const string Path = "/_emulator/allocations";
    private const string Node = $"\"NodeID\": \"{TestServer.NodeId}\"";
    private const string There = "5eed00aa-0000-4000-8000-000000000001";
    private const string TwoGroups =
        """{"ID": "two", "TaskGroups": [{"Name": "a", "Tasks": [{"Name": "t", "Driver": "d"}]},"""
        + """ {"Name": "b", "Tasks": [{"Name": "t", "Driver": "d"}]}]}""";

    private const string Members =
        "The fields are ID, Namespace, JobID, Job, TaskGroup, Name, NodeID, EvalID, DeploymentID, PreviousAllocation, DesiredStatus, "
        + "DesiredDescription, ClientStatus, ClientDescription, Healthy, CreateTime.";

    /// <summary>A body and its errors. The job "two" and the allocation There exist.</summary>
    public static TheoryData<string, string[]> Rejected => new()
    {
        { "", ["The body is empty. Send an allocation, or a list of allocations."] },
        { "17", ["The body is not a JSON object or list."] },
        { "{}", ["NodeID: is missing or not a valid UUID.", "JobID: is missing. Send the ID of a job."] },
        { "[null, {}]", ["Allocations[0]: is null. Give it a value or leave it out."] },
        {
            $$"""[{{{Node}}, "JobID": "two", "TaskGroup": "a", "Status": "running"}]""",
            [$"Allocations[0].Status: is not a known field. {Members}"]
        },
        { $$"""{{{Node}}, "JobID": 5}""", ["JobID: has the wrong type or is out of range."] },
        { $$"""{{{Node}}, "JobID": "nope"}""", ["JobID: the job 'nope' does not exist in the namespace 'default'."] },
        {
            $$"""{{{Node}}, "JobID": "two", "Namespace": "prod", "TaskGroup": "a"}""",
            ["JobID: the job 'two' does not exist in the namespace 'prod'."]
        },
        { $$"""{{{Node}}, "JobID": "two"}""", ["TaskGroup: is missing. Use one of a, b."] },
        { $$"""{{{Node}}, "JobID": "two", "TaskGroup": "c"}""", ["TaskGroup: 'c' is not a group of the job 'two'. Use one of a, b."] },
        {
            $$"""{"NodeID": "{{TestServer.OtherId}}", "JobID": "two", "TaskGroup": "a"}""",
            [$"NodeID: the node '{TestServer.OtherId}' does not exist."]
        },
        {
            $$"""{{{Node}}, "JobID": "two", "TaskGroup": "a", "ID": "x", "EvalID": "y", "ClientStatus": "up", "DesiredStatus": "gone"}""",
            [
                "ID: 'x' is not a valid UUID.",
                "EvalID: 'y' is not a valid UUID.",
                "ClientStatus: 'up' is not one of pending, running, complete, failed, lost, unknown.",
                "DesiredStatus: 'gone' is not one of run, stop, evict.",
            ]
        },
        { $$"""{{{Node}}, "JobID": "two", "TaskGroup": "a", "ID": "{{There}}"}""", [$"ID: '{There}' exists already."] },
        {
            $$"""[{{{Node}}, "JobID": "two", "TaskGroup": "a", "ID": "{{TestServer.OtherId}}"},"""
            + $$""" {{{Node}}, "JobID": "two", "TaskGroup": "b", "ID": "{{TestServer.OtherId}}"}]""",
            [$"Allocations[1].ID: '{TestServer.OtherId}' is a duplicate."]
        },
        {
            $$"""{{{Node}}, "Job": {{TwoGroups}}, "TaskGroup": "a"}""",
            ["Job: 'two' exists already. Leave out Job and send only its JobID."]
        },
        {
            $$"""{{{Node}}, "Job": {"ID": "new", "NodePool": "nope", "TaskGroups": [{"Name": "a","""
            + $$""" "Tasks": [{"Name": "t", "Driver": "d"}]}]}, "JobID": "old"}""",
            ["JobID: 'old' is not the ID of the Job.", "Job: job \"new\" is in nonexistent node pool \"nope\""]
        },
        { $$"""{{{Node}}, "Job": 5}""", ["Job: is not an object. Use a job, such as {\"ID\": \"web\", \"TaskGroups\": […]}."] },
        { $$"""{{{Node}}, "Job": {"Type": "batch"} }""", ["Job.ID: is missing."] },
        {
            $$"""{{{Node}}, "Job": {"ID": "new", "Priority": "high"} }""",
            ["Job.Priority: has the wrong type or is out of range."]
        },
    };

    [Theory]
    [MemberData(nameof(Rejected))]
    public async Task Placement_ChangesNothing_AndSaysAllThatIsWrong(string body, string[] errors)
    {
        await Server.RegisterAsync();
        await Server.SendOkAsync(
            "PUT",
            Path,
            $$"""{{{Node}}, "ID": "{{There}}", "Job": {{TwoGroups}}, "TaskGroup": "a", "ClientStatus": "complete"}""");
        var before = Server.Index;

        Assert.Equal(errors, await Server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", Path, body));
        Assert.Equal(before, Server.Index);
    }
}
