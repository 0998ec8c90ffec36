using System.Text.Json;
using NomadNodes.Model;

namespace NomadNodes.Conformance.Scenarios;

/// <summary>One recorded conversation with a real server. The id is folder and name, as <c>pools/pools-delete</c>;
/// with Acl the server starts with ACLs enabled and not bootstrapped.</summary>
internal sealed record Recording(string Id, string Name, bool Acl, IReadOnlyList<Step> Steps)
{
    /// <summary>
    /// Gets the inputs of the scenario as JSON. IDs in this text are chosen by the scenario, and all others are generated.
    /// </summary>
    public string Inputs { get; } = string.Join('\n', Steps.Select(step => step.Input));

    /// <summary>Gets the version of the recorded server, or null for the default one.</summary>
    public string? Version { get; init; }

    /// <summary>
    /// Gets whether the server was a plain build, which sorts members and leaves out some nulls. The releases for Linux are plain builds
    /// from 1.10.1 on.
    /// </summary>
    public bool IsPlain { get; init; }

    /// <summary>Gets whether the replay meets the JSON of macOS, although the recording has the plain form.</summary>
    public bool MeetsOtherForm => IsPlain && EmulatedVersion.Parse(Setting) is not { HasLinuxJson: true };

    /// <summary>Gets the value of NomadVersion for the replay. The recordings of 2.0 have the JSON of macOS.</summary>
    public string Setting => (Version ?? EmulatedVersion.DefaultText) + (IsOnLinux ? "" : EmulatedVersion.MacSuffix);

    private bool IsOnLinux { get; init; }

    /// <summary>The least time that a replay takes, by the waits it prescribes.</summary>
    public TimeSpan Waits => Steps.Aggregate(TimeSpan.Zero, (sum, step) => sum + WaitOf(step));

    /// <summary>Returns the recording for a replay against the release of its version for Linux.</summary>
    public Recording OnLinux() => this with { IsOnLinux = true };

    public static Recording Read(string file)
    {
        var folder = Path.GetFileName(Path.GetDirectoryName(file));
        return Parse(File.ReadAllBytes(file), $"{folder}/{Path.GetFileNameWithoutExtension(file)}");
    }

    public static Recording Parse(ReadOnlySpan<byte> json, string id)
    {
        var document = JsonSerializer.Deserialize<JsonElement>(json);
        var acl = document.TryGetProperty("server", out var server) && server.TryGetProperty("acl", out var on) && on.GetBoolean();
        var steps = document.GetProperty("steps").EnumerateArray().Select((step, number) => new Step(number, step));
        return new Recording(id, document.GetProperty("name").GetString()!, acl, [.. steps])
        {
            Version = Text("version"),
            IsPlain = Text("build") == "plain",
        };

        string? Text(string name) =>
            server.ValueKind == JsonValueKind.Object && server.TryGetProperty(name, out var value) ? value.GetString() : null;
    }

    private static TimeSpan WaitOf(Step step) => step.Do switch
    {
        "pause" => step.Seconds("seconds", 0),
        "blocked" => step.Seconds("for", 0),
        "answered" => step.Seconds("not_before", 0),
        _ => TimeSpan.Zero,
    };
}
