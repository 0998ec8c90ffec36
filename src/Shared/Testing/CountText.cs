namespace NomadNodes.Model;

/// <summary>Writes a number with its noun, such as <c>1 run</c> or <c>2 runs</c>.</summary>
internal static class CountText
{
    public static string Of(int count, string noun) => $"{count} {noun}{(count == 1 ? "" : "s")}";
}
