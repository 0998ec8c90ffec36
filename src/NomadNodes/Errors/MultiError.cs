namespace NomadNodes.Errors;

/// <summary>Combines several errors into one text. Nomad: the text ends with two newlines.</summary>
internal static class MultiError
{
    public static string Text(IReadOnlyList<string> errors) =>
        $"{(errors.Count == 1 ? "1 error" : $"{errors.Count} errors")} "
        + $"occurred:\n{string.Concat(errors.Select(error => $"\t* {error}\n"))}\n";
}
