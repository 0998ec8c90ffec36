namespace NomadNodes.Http;

/// <summary>The paths that a real server does not have. Go's rules do not apply to them, and the request journal ignores them.</summary>
internal static class EmulatorPaths
{
    public static bool Contains(ReadOnlySpan<char> path) =>
        path is ['/', .. var rest] && FirstSegmentOf(rest) is "_emulator" or "openapi" or "swagger";

    private static ReadOnlySpan<char> FirstSegmentOf(ReadOnlySpan<char> path) => path.IndexOf('/') is >= 0 and var end ? path[..end] : path;
}
