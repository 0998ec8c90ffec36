using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents;

/// <summary>Every request that the documentation prints, sent to the server that a plain start gives.</summary>
public sealed class SampleTests
{
    public static TheoryData<int> Requests => [.. Enumerable.Range(0, Sample.All.Count)];

    [Theory]
    [MemberData(nameof(Requests))]
    public async Task SampleRequest_ReturnsAllThatTheDocumentationShows_OnTheDemo(int number)
    {
        var sample = Sample.All[number];
        await using var server = await StartDemoAsync();

        var (status, text) = await server.SendAsync(sample.Method, sample.Target, sample.Body);

        Assert.True((HttpStatusCode)sample.Status == status, $"{sample.Method} {sample.Target}: {status} {text}");
        if (sample.Members.Count == 0)
        {
            return;
        }

        var response = JsonSerializer.Deserialize<JsonElement>(text);
        Assert.Empty(
            sample.Members
                .Where(member => !member.IsIn(response) && !IsChanged(sample, member))
                .Select(member => $"{sample.Target}: {member}"));
    }

    [Fact]
    public async Task Node_HasAllThatTheDocumentationShows_WithoutExceptions_AsNomad16()
    {
        await using var server = await TestServer.StartAsync(settings => settings with { Seed = "demo", NomadVersion = "1.6" });
        var samples = Sample.All.Where(sample => sample.Path == "/v1/node/:id").ToList();

        Assert.Contains(samples, sample => sample.Members.Any(member => member is { Path: "Resources/CPU", IsFilled: true }));
        foreach (var sample in samples)
        {
            var response = await server.SendOkAsync(sample.Method, sample.Target);
            Assert.Empty(sample.Members.Where(member => !member.IsIn(response)).Select(member => $"{sample.Target}: {member}"));
        }
    }

    [Fact]
    public void Samples_AreThere() => Assert.True(Sample.All.Count > 20 && Sample.All.Sum(sample => sample.Members.Count) > 500);

    [Fact]
    public void Member_IsMissed_IfItIsAbsentEmptyOrOfAnotherKind()
    {
        var response = JsonSerializer.Deserialize<JsonElement>("""[{"Name": "", "Index": 0, "Tags": {"a": {"Up": true}}}]""");

        Assert.True(new SampleMember("*/Name", "text", IsFilled: false).IsIn(response));
        Assert.True(new SampleMember("*/Tags/*/Up", "bool", IsFilled: true).IsIn(response));
        Assert.False(new SampleMember("*/Name", "text", IsFilled: true).IsIn(response));
        Assert.False(new SampleMember("*/Index", "number", IsFilled: true).IsIn(response));
        Assert.False(new SampleMember("*/Index", "text", IsFilled: false).IsIn(response));
        Assert.False(new SampleMember("*/Nothing", "any", IsFilled: false).IsIn(response));
    }

    [Fact]
    public void ChangedMembers_AreAllShownByTheDocumentation() => Assert.All(
        ChangedMember.All,
        changed => Assert.Contains(Sample.All, sample => sample.Members.Any(member => changed.Covers(sample.Path, member.Path))));

    private static bool IsChanged(Sample sample, SampleMember member) =>
        ChangedMember.All.Any(changed => changed.Covers(sample.Path, member.Path));

    private static Task<TestServer> StartDemoAsync() => TestServer.StartAsync(settings => settings with { Seed = "demo" });
}
