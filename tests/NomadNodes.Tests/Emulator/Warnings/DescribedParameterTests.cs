using System.Text.Json;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Tests.OpenApi;

namespace NomadNodes.Tests.Emulator;

/// <summary>A working parameter that <see cref="ParameterWarnings"/> does not know would fail the tests of a correct service.</summary>
public sealed class DescribedParameterTests
{
    private static readonly JsonElement Shared = PageOperation.Document.GetProperty("components").GetProperty("parameters");

    // Nomad's own client can send these with every request, like the shared ones.
    private static readonly string[] ClientOptions = ["prefix", "idempotency_token"];

    public static TheoryData<string> Paths =>
    [
        .. PageOperation.All.Values.Select(operation => operation.Template).Distinct().Where(path => NodePaths.Of(path) != NodePath.None),
    ];

    [Theory]
    [MemberData(nameof(Paths))]
    public void KnownParameters_AreTheDescribedAndTheCommonOnes(string path)
    {
        var parameters = PageOperation.All.Values
            .Where(operation => operation.Template == path)
            .SelectMany(operation => operation.Json.GetProperty("parameters").EnumerateArray());
        var described = QueryNamesOf(parameters.Select(Resolve)).ToList();
        var common = QueryNamesOf(Shared.EnumerateObject().Select(parameter => parameter.Value)).Concat(ClientOptions);

        var known = ParameterWarnings.KnownOn(NodePaths.Of(path));

        Assert.Empty(described.Except(known));
        Assert.Empty(known.Except(described).Except(common));
    }

    private static JsonElement Resolve(JsonElement parameter) =>
        parameter.TryGetProperty("$ref", out var reference) ? Shared.GetProperty(reference.GetString()!.Split('/')[^1]) : parameter;

    private static IEnumerable<string> QueryNamesOf(IEnumerable<JsonElement> parameters) => parameters
        .Where(parameter => parameter.GetProperty("in").ValueEquals("query"))
        .Select(parameter => parameter.GetProperty("name").GetString()!);
}
