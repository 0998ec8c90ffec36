using System.Net;
using System.Runtime.InteropServices;
using NomadNodes.Emulator.Journal;
using NomadNodes.Settings;
using NomadNodes.Tests.Http;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>By default, the journal keeps many small requests, and fewer large ones.</summary>
public sealed class JournalSizeTests
{
    private static readonly byte[] Body = [.. Enumerable.Repeat((byte)' ', JournalBody.Limit)];

    [Theory]
    [InlineData(null, 10_100, 100, 10_000, "because Journal:Capacity is 10000.")]
    [InlineData(null, 1_100, JournalBody.Limit, 1_000, "because it keeps only 64 MB unless Journal:Capacity is set.")]
    [InlineData(10_000, 1_100, JournalBody.Limit, 1_100, null)]
    public async Task Journal_DropsForTheSize_OnlyWithTheDefaultCapacity(int? capacity, int requests, int size, int kept, string? reason)
    {
        await using var server = await TestServer.StartAsync(
            settings => capacity is { } given ? settings with { Journal = new JournalSettings { Capacity = given } } : settings);
        var journal = server.Cluster.Get<RequestJournal>();

        Add(journal, requests, size);

        Assert.Equal(kept, journal.Read(new JournalQuery()).Entries.Count);
        var (status, text) = await server.SendAsync("GET", "/_emulator/requests/count?path=/v1/jobs");
        Assert.Equal(reason is null ? HttpStatusCode.OK : HttpStatusCode.ExpectationFailed, status);
        Assert.Contains(reason ?? $"{requests}", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Room_IsFreeAgain_AfterAClear_AndALateBodyOfAClearedRequestTakesNone()
    {
        var journal = new RequestJournal(10_000, TimeProvider.System) { LimitsSize = true };
        var cleared = Add(journal, 1_100, size: 0);
        Add(journal, 1_100, JournalBody.Limit);

        journal.Clear();
        cleared.ForEach(entry => entry.Take(Body));
        Add(journal, 2_000, size: 100);

        Assert.Equal(0, journal.Read(new JournalQuery()).Dropped);
    }

    [Fact]
    public void Body_KeepsNoMoreMemoryThanTheJournalCounts()
    {
        Assert.True(MemoryMarshal.TryGetArray(JournalBody.Of(Body.AsMemory(0, 100)).Bytes, out var kept));

        Assert.Equal(100, kept.Array!.Length);
    }

    private static List<JournalEntry> Add(RequestJournal journal, int count, int size)
    {
        List<JournalEntry> entries = [.. Enumerable.Range(0, count).Select(_ => journal.Begin(Requests.Get("/v1/jobs"), "/v1/jobs", ""))];
        entries.ForEach(entry => entry.Take(Body.AsMemory(0, size)));
        return entries;
    }
}
