using System.Diagnostics;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.Logging;
using OpenTelemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Trace;

namespace NomadNodes.Testing.Tests.Calls;

/// <summary>Listening changes nothing for the service. OpenTelemetry listens to the whole process, so these tests run alone.</summary>
[CollectionDefinition(nameof(TelemetryTests), DisableParallelization = true)]
[Collection(nameof(TelemetryTests))]
public sealed class TelemetryTests
{
    [Fact]
    public async Task ServiceWithoutTracing_GetsNoActivity_AndSendsNoHeader()
    {
        await using var rig = await CallRig.StartAsync();
        List<string> headers = [];
        await using var cloud = await MockCloud.StartAsync(context =>
        {
            headers.AddRange(context.Request.Headers.Keys);
            return Task.CompletedTask;
        });
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseTestServer();
        builder.Logging.ClearProviders();
        builder.Services.AddNomadClock(rig.Nomad);
        await using var app = builder.Build();
        List<Activity?> activities = [];
        app.Run(async _ =>
        {
            activities.Add(Activity.Current);
            await cloud.CallAsync();
            activities.Add(Activity.Current);
        });
        await app.StartAsync();
        using var client = app.GetTestClient();

        await client.GetStringAsync("/");

        Assert.Equal(2, rig.Nomad.Link.Clock.Calls.Changes);
        Assert.Equal([null, null], activities);
        Assert.Equal(["Host"], headers);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task OpenTelemetry_GetsTheSameSpansAndMetrics(bool samples)
    {
        await using var rig = await CallRig.StartAsync();
        await using var cloud = await MockCloud.StartAsync(_ => Task.CompletedTask);
        await cloud.CallAsync();
        var unheard = await RecordAsync(cloud, samples);

        _ = rig.Nomad.Clock.Provider;
        var heard = await RecordAsync(cloud, samples);

        Assert.Equal(2, rig.Nomad.Link.Clock.Calls.Changes);
        Assert.Equal(unheard, heard);
        Assert.Equal(samples ? 1 : 0, heard.Count(line => line.StartsWith("span GET", StringComparison.Ordinal)));
        Assert.Contains(heard, line => line.StartsWith("metric http.client.request.duration", StringComparison.Ordinal));
    }

    /// <summary>Makes a call, and describes what OpenTelemetry has exported about its server.</summary>
    private static async Task<List<string>> RecordAsync(MockCloud cloud, bool samples)
    {
        List<Activity> spans = [];
        List<Metric> metrics = [];
        using (Sdk.CreateMeterProviderBuilder().AddHttpClientInstrumentation().AddInMemoryExporter(metrics).Build())
        using (Sdk.CreateTracerProviderBuilder()
            .SetSampler(samples ? new AlwaysOnSampler() : new AlwaysOffSampler())
            .AddHttpClientInstrumentation()
            .AddInMemoryExporter(spans)
            .Build())
        {
            await cloud.CallAsync();
        }

        var port = $"[server.port, {cloud.Address.Port}]";
        var lines = spans.Select(span => $"span {span.DisplayName} {span.Kind} {span.ParentId} {string.Concat(span.TagObjects)}");
        return [.. lines.Concat(metrics.SelectMany(Describe)).Where(line => line.Contains(port, StringComparison.Ordinal)).Order()];
    }

    private static List<string> Describe(Metric metric)
    {
        List<string> lines = [];
        foreach (var point in metric.GetMetricPoints())
        {
            List<KeyValuePair<string, object?>> tags = [];
            foreach (var tag in point.Tags)
            {
                tags.Add(tag);
            }

            var count = metric.MetricType is MetricType.Histogram ? point.GetHistogramCount() : point.GetSumLong();
            lines.Add($"metric {metric.Name} {count} {string.Concat(tags)}");
        }

        return lines;
    }
}
