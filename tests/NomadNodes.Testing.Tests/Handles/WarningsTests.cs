using System.Net;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests.Handles;

public sealed class WarningsTests
{
    [Fact]
    public async Task Mistake_FailsTheCheck_UnlessItIsAllowed()
    {
        await using var nomad = await NomadServer.StartAsync();
        var nodes = await nomad.Nodes.AddAsync(1);
        await nomad.Warnings.ShouldBeEmptyAsync();
        using var http = nomad.CreateClient();

        using var response = await http.PutAsJsonAsync($"/v1/node/{nodes[0].ID}/drain", new { DrainSpec = new { Deadline = 3600 } });

        var warning = Assert.Single(await nomad.Warnings.ListAsync());
        Assert.Equal((WarningKinds.ShortDeadline, 1, $"PUT /v1/node/{nodes[0].ID}/drain"), (warning.Kind, warning.Count, warning.Request));
        var failure = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.Warnings.ShouldBeEmptyAsync([WarningKinds.BusyLoop]));
        Assert.Contains($"short-deadline: {warning.Text}", failure.Message, StringComparison.Ordinal);
        await nomad.Warnings.ShouldBeEmptyAsync(allow: [WarningKinds.ForcedDrain, WarningKinds.ShortDeadline]);
        await Assert.ThrowsAsync<NomadControlException>(() => nomad.Warnings.ShouldBeEmptyAsync(["short"]));
    }

    [Fact]
    public async Task Hint_FailsTheCheck_UnlessItIsLeftOutOrAllowed()
    {
        await using var nomad = await NomadServer.StartAsync();
        var node = await nomad.Nodes.AddAsync();
        using var http = nomad.CreateClient();

        using var response = await http.PostAsync(new Uri($"/v1/node/{node.ID}/purge", UriKind.Relative), null);

        var hint = Assert.Single(await nomad.Warnings.ListHintsAsync());
        Assert.Equal(HintKinds.PurgedWhileAlive, hint.Kind);
        await nomad.Warnings.ShouldBeEmptyAsync(hints: false);
        await nomad.Warnings.ShouldBeEmptyAsync(allow: [HintKinds.PurgedWhileAlive]);
        var failure = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.Warnings.ShouldBeEmptyAsync());
        Assert.Contains($"purged-while-alive: {hint.Text}", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task EditionAndLimit_GetAHint_UnlessTheOptionsStateThem(bool areStated)
    {
        await using var nomad = await NomadServer.StartAsync(options =>
        {
            if (areStated)
            {
                (options.Edition, options.MaxConnectionsPerClient) = (Edition.Enterprise, 0);
            }
        });
        using var http = nomad.CreateClient();
        using var stop = new CancellationTokenSource();

        using var response = await http.PutAsJsonAsync("/v1/node/pools", new { Name = "shop", SchedulerConfiguration = new { } });
        for (var count = 1; count <= 101; count++)
        {
            _ = http.GetAsync(new Uri($"/v1/node/pool/p{count}?index=1000", UriKind.Relative), stop.Token);
            await nomad.Requests.WaitForAsync("WATCH", $"/v1/node/pool/p{count}");
        }

        var kinds = (await nomad.Warnings.ListHintsAsync()).Select(hint => hint.Kind);
        await stop.CancelAsync();
        Assert.Equal(areStated ? [] : [HintKinds.UnstatedSetting, HintKinds.UnstatedSetting], kinds);
    }

    [Fact]
    public async Task LimitOfAnAdditionalCluster_AppliesToItsPortAlone()
    {
        await using var nomad = await NomadServer.StartAsync();
        await using var limited = await nomad.Clusters.CreateAsync("limited", options => options.MaxConnectionsPerClient = 1);

        Assert.Equal(HttpStatusCode.TooManyRequests, await StatusOfASecondClientAsync(limited));
        Assert.Equal(HttpStatusCode.OK, await StatusOfASecondClientAsync(nomad));

        static async Task<HttpStatusCode> StatusOfASecondClientAsync(NomadServer cluster)
        {
            using HttpClient first = cluster.CreateClient(), second = cluster.CreateClient();
            await first.GetStringAsync(new Uri("/v1/nodes", UriKind.Relative));
            using var response = await second.GetAsync(new Uri("/v1/nodes", UriKind.Relative));
            return response.StatusCode;
        }
    }

    [Fact]
    public async Task Kinds_AreThoseOfTheServer()
    {
        await using var nomad = await NomadServer.StartAsync();
        var kinds = typeof(WarningKinds).GetFields().Concat(typeof(HintKinds).GetFields())
            .Select(field => (string)field.GetRawConstantValue()!);

        var error = await Assert.ThrowsAsync<NomadControlException>(() => nomad.Warnings.ShouldBeEmptyAsync(["x"]));

        Assert.Contains($"'x' is not one of {string.Join(", ", kinds)}.", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task FailureOfAnotherCheck_ShowsTheFaultsAndTheWarnings()
    {
        await using var nomad = await NomadServer.StartAsync();
        await nomad.Faults.AddAsync(new FaultRule { Name = "broken", Status = 500 });
        using var http = nomad.CreateClient();
        using var response = await http.GetAsync(new Uri("/v1/nodes?per-page=1", UriKind.Relative));

        var failure = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.History.ShouldHaveDrainedBeforeRemovalAsync());

        Assert.Matches("(?s)^Expected a node to be drained.*the fault rule broken was applied.*500.*ignored-parameter", failure.Message);
    }

    [Fact]
    public async Task PausesOnAManualClock_Count_AlsoIfAFaultAnswers()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await nomad.Faults.AddAsync(new FaultRule { Path = "/v1/jobs", Status = 500 });
        using var http = nomad.CreateClient();

        foreach (var path in (string[])["/v1/nodes", "/v1/jobs"])
        {
            for (var i = 0; i < 500; i++)
            {
                using var response = await http.GetAsync(new Uri(path, UriKind.Relative));
                await nomad.Clock.AdvanceAsync(TimeSpan.FromMilliseconds(1));
            }
        }

        Assert.Empty(await nomad.Warnings.ListAsync());
    }
}
