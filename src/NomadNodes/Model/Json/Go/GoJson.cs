namespace NomadNodes.Model;

/// <summary>Parses request bodies with the rules and the error texts of Go's encoding/json.</summary>
internal static class GoJson
{
    /// <summary>
    /// Parses the first JSON value of <paramref name="body"/> into <paramref name="target"/>. The rest of the body is ignored. Like Go,
    /// this needs two passes. The first one checks the syntax of the whole value. The second one sets the members. It remembers the first
    /// member with a wrong type and continues. If the body is <c>null</c>, the target does not change.
    /// </summary>
    /// <returns>
    /// Null, or Go's error text. After an error, the target is incomplete and must not be used. <c>EOF</c> means that the body contains
    /// only white space.
    /// </returns>
    public static string? Decode<T>(ReadOnlySpan<byte> body, GoObject<T> form, T target)
        where T : class, new()
    {
        var syntax = GoSyntax.Check(body, out var value);
        if (syntax is not null)
        {
            return syntax;
        }

        var errors = new GoErrorContext();
        var reader = new GoReader(value, errors);
        form.TryRead(ref reader, ref target);
        return errors.Text;
    }
}
