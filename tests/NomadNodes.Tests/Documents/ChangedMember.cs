using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents;

/// <summary>A line of changed-members.txt: a member that older versions show and a current server does not, or not always.</summary>
internal sealed record ChangedMember(string Path, string Member)
{
    internal static IReadOnlyList<ChangedMember> All { get; } = [..
        File.ReadLines(Repository.PathOf("tests", "NomadNodes.Tests", "Documents", "changed-members.txt"))
            .Where(line => line.StartsWith('/'))
            .Select(line => line.Split(" | "))
            .SelectMany(cells => cells[1].Split(", ").Select(member => new ChangedMember(cells[0], member)))];

    internal bool Covers(string path, string member) =>
        path == Path && (member == Member || member.StartsWith(Member + "/", StringComparison.Ordinal));
}
