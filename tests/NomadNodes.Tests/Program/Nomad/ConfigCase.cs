using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program.Nomad;

/// <summary>A configuration and the result of a real agent; <c>cases/README.md</c> describes the format.</summary>
internal sealed record ConfigCase
{
    private static readonly JsonSerializerOptions Options = new() { PropertyNameCaseInsensitive = true };

    public required string Name { get; init; }

    /// <summary>Text, or <c>{"base64": …}</c>.</summary>
    public required Dictionary<string, JsonElement> Files { get; init; }

    public required string[] Arguments { get; init; }

    /// <summary>Null where the agent starts.</summary>
    public string[]? Says { get; init; }

    public ConfigQuestion[] Shows { get; init; } = [];

    /// <summary>All cases, as <c>subject/name</c>.</summary>
    public static IReadOnlyDictionary<string, ConfigCase> All { get; } = Directory
        .EnumerateFiles(Path.Combine(Repository.Root, "tests/NomadNodes.Tests/Program/Nomad/cases"), "*.json")
        .SelectMany(path =>
            JsonSerializer.Deserialize<Subject>(File.ReadAllText(path), Options)!
                .Cases.Select(one => (Subject: Path.GetFileNameWithoutExtension(path), Case: one)))
        .ToDictionary(one => $"{one.Subject}/{one.Case.Name}", one => one.Case);

    private sealed record Subject(ConfigCase[] Cases);
}

/// <summary>A request, and what its response shows.</summary>
/// <param name="Path">NODE stands for the ID of the first node.</param>
/// <param name="Is">The value at the pointer, the header, or the status, from 400 on with the text.</param>
/// <param name="Method">GET when null.</param>
/// <param name="Body">Sent as JSON.</param>
/// <param name="Pointer">Into the JSON of the response.</param>
/// <param name="Header">The name of one.</param>
internal sealed record ConfigQuestion(
    string Path, JsonElement Is, string? Method = null, JsonElement? Body = null, string? Pointer = null, string? Header = null);
