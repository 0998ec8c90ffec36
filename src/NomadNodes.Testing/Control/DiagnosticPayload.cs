namespace NomadNodes.Testing.Control;

/// <summary>Reads the payloads of diagnostic events, whose types are internal, or belong to the service's packages.</summary>
internal static class DiagnosticPayload
{
    /// <summary>Reads a documented property by its name. Returns null if the payload has none.</summary>
    public static object? Read(this KeyValuePair<string, object?> raised, string property) =>
        raised.Value?.GetType().GetProperty(property)?.GetValue(raised.Value);
}
