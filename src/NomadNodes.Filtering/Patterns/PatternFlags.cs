namespace NomadNodes.Filtering.Patterns;

/// <summary>The flags in <c>(?ims)</c>. The flag <c>U</c> changes which text a repetition prefers, so it has no effect here.</summary>
[Flags]
internal enum PatternFlags
{
    None = 0,
    IgnoreCase = 1,
    MultiLine = 2,
    DotMatchesNewline = 4,
}
