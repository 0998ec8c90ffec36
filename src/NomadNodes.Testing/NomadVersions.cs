using NomadNodes.Model;

namespace NomadNodes.Testing;

/// <summary>The values of <see cref="NomadServerOptions.NomadVersion"/>, for tests that run against every version.</summary>
public static class NomadVersions
{
    /// <summary>Gets the versions, oldest first.</summary>
    public static IReadOnlyList<string> Names => NomadVersion.Supported;

    /// <summary>
    /// Gets the versions as the rows of a theory: <c>[MemberData(nameof(NomadVersions.All), MemberType = typeof(NomadVersions))]</c>.
    /// </summary>
    public static IEnumerable<object[]> All => Names.Select(name => new object[] { name });
}
