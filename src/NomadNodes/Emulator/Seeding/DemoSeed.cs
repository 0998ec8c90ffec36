using NomadNodes.Model;

namespace NomadNodes.Emulator;

/// <summary>Reads the built-in seed, which is an ordinary seed file in the assembly.</summary>
internal static class DemoSeed
{
    public static StateDocument Read()
    {
        using var stream = typeof(DemoSeed).Assembly.GetManifestResourceStream("NomadNodes.Seeds.demo.json")
            ?? throw new InvalidOperationException("The demo seed is not in the assembly.");
        var json = new byte[stream.Length];
        stream.ReadExactly(json);
        var errors = new DocumentErrors();
        return StateDocumentReader.Read(json, errors)
            ?? throw new InvalidOperationException($"The demo seed is not valid: {string.Join(" ", errors)}");
    }
}
