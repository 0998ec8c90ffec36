namespace NomadNodes.Hcl;

/// <summary>The result of reading the token, or the part of a token, at the start of a span.</summary>
/// <param name="End">The index after the token, or the index of the error.</param>
/// <param name="Value">The content, if it differs from the text.</param>
internal readonly record struct HclMatch(HclTokenKind Kind, int End, string? Value = null, string? Error = null)
{
    public static HclMatch Failure(int index, string error) => new(default, index, Error: error);
}
