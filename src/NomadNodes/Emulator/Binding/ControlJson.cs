using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace NomadNodes.Emulator.Binding;

/// <summary>The JSON of the control API. The names of members are the same as in Nomad's objects.</summary>
internal static class ControlJson
{
    /// <summary>The names of members are written unchanged, and are not case-sensitive when they are read.</summary>
    public static readonly JsonSerializerOptions Options = new()
    {
        PropertyNameCaseInsensitive = true,
        // People read these responses, and no web page includes them, so only necessary characters are escaped.
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        // The resolver must be set, because types are looked up before the first response is written.
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
    };
}
