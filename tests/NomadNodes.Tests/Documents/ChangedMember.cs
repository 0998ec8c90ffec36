using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents;

/// <summary>A row of README.md: a member that older versions show and a current server does not, or not always.</summary>
internal sealed record ChangedMember(string Path, string Member)
{
    internal static IReadOnlyList<ChangedMember> All { get; } = [..
        ManualTable.RowsOf(Repository.PathOf("tests", "NomadNodes.Tests", "Documents", "README.md"), "| Path | Member | A current server |")
            .SelectMany(cells => cells[1].Split(", ").Select(member => new ChangedMember(cells[0], member.Trim('`'))))];

    internal bool Covers(string path, string member) =>
        path == Path && (member == Member || member.StartsWith(Member + "/", StringComparison.Ordinal));
}
