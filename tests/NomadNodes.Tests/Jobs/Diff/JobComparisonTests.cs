using System.Text.Json;
using NomadNodes.Jobs;
using NomadNodes.Model;

namespace NomadNodes.Tests.Jobs;

public sealed class JobComparisonTests
{
    [Theory]
    [InlineData(
        """{"Config": {"image": "a", "port_map": [{"db": 6379.0}]}}""",
        """{"Config": {"image": "a", "port_map": [{"db": 6380.0}]}}""",
        "Edited Config(None image, Edited port_map[0][db]: 6379 -> 6380)")]
    [InlineData("""{"Env": {"A": "1", "B": "2"}}""", """{"Env": {"B": "3"}}""", "Deleted Env[A]: 1 -> , Edited Env[B]: 2 -> 3")]
    [InlineData(
        """{"KillTimeout": 5}""",
        """{"KillTimeout": 6, "Leader": true}""",
        "Edited KillTimeout: 5 -> 6, Edited Leader: false -> true")]
    [InlineData(
        """{"Constraints": [{"LTarget": "a"}, {"LTarget": "b"}]}""",
        """{"Constraints": [{"LTarget": "b"}]}""",
        "Deleted Constraint(Deleted LTarget: a -> , None Operand, None RTarget)")]
    [InlineData(
        """{"Resources": {"Devices": [{"Name": "gpu", "Count": 1}]}}""",
        """{"Resources": {"Devices": [{"Name": "gpu", "Count": 2}]}}""",
        "Edited Device(Edited Count: 1 -> 2, None Name)")]
    [InlineData("""{"RestartPolicy": {"Attempts": 1}}""", """{"RestartPolicy": {"Attempts": 2}}""", "")]
    public void Compare_ShowsWhatATaskHasOtherwise(string old, string now, string expected)
    {
        var task = Assert.Single(Assert.Single(JobComparison.Compare(JobWith(old), JobWith(now)).TaskGroups).Tasks);

        Assert.Equal(expected.Length == 0 ? DiffType.None : DiffType.Edited, task.Type);
        Assert.Equal(expected, string.Join(", ", [.. task.Fields.Select(Text), .. task.Objects.Select(LastText)]));
    }

    [Fact]
    public void Compare_IgnoresWhatTheServerSets()
    {
        var job = JobWith("{}");

        var diff = JobComparison.Compare(
            job,
            job with { Version = 3, ModifyIndex = 9, JobModifyIndex = 9, SubmitTime = 9, Status = "running", Stable = true });

        Assert.Equal((DiffType.None, 0, 0), (diff.Type, diff.Fields.Count, diff.Objects.Count));
    }

    private static Job JobWith(string task) =>
        JsonSerializer.Deserialize(
            $$"""{"ID": "web","""
            + $$""" "TaskGroups": [{"Name": "g", "Tasks": [{{task.Insert(1, "\"Name\": \"t\"" + (task.Length > 2 ? ", " : ""))}}]}]}""",
            ModelJson.Default.Job)!;

    private static string Text(FieldDiff field) =>
        field.Type == DiffType.None ? $"None {field.Name}" : $"{field.Type} {field.Name}: {field.Old} -> {field.New}";

    // The innermost block is the one that differs.
    private static string LastText(ObjectDiff block) =>
        block.Objects.Count > 0
            ? LastText(block.Objects[^1])
            : $"{block.Type} {block.Name}({string.Join(", ", block.Fields.Select(Text))})";
}
