using System.Text.Json.Nodes;

namespace NomadNodes.Testing.Control;

/// <summary>Finds misspelled members in what builders have made. Nomad's API would ignore them.</summary>
internal static class Spelling
{
    /// <param name="link">The connection to the server.</param>
    /// <param name="kind">Node, NodePool, Job or Token.</param>
    /// <param name="objects">An object or a list, or null if the test has set no member by its name.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <exception cref="ArgumentException">The name of a member is misspelled.</exception>
    public static async Task CheckSpellingAsync(this ServerLink link, string kind, JsonNode? objects, CancellationToken cancellationToken)
    {
        if (objects is null)
        {
            return;
        }

        var body = new JsonObject { [kind] = objects.DeepClone() };
        var result = await link.PostAsync<Result>("/_emulator/spelling", body, cancellationToken);
        if (result.Misspelled.Count > 0)
        {
            throw new ArgumentException(string.Join(Environment.NewLine, result.Misspelled));
        }
    }

    private sealed record Result(IReadOnlyList<string> Misspelled);
}
