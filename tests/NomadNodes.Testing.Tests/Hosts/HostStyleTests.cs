using System.Collections.Concurrent;
using Microsoft.Extensions.Hosting;
using static NomadNodes.Testing.Tests.Hosts.HostKit;

namespace NomadNodes.Testing.Tests.Hosts;

/// <summary>Compares the fixture with the framework's <c>RunAsync</c>, for hosts that combine each place, token and end.</summary>
public sealed class HostStyleTests
{
    private const string Passed = "passed";
    private const string Cancelled = "cancelled";
    private const string Bug = "the bug of the service";

    private enum Token
    {
        OfTheMethod,
        ApplicationStopping,
        None,
    }

    private enum End
    {
        Returns,
        Throws,
        StopsTheApplication,
        StopsTheApplicationAndGoesOn,
    }

    /// <summary>The stride shares no factor with a dimension, so the quick row has each value of each.</summary>
    [Theory]
    [InlineData(5)]
    [InlineData(1, Traits = ["Level", "Release"])]
    public async Task WritesAndOutcome_AreThoseOfTheFramework(int stride)
    {
        var styles =
            from place in Enum.GetValues<Place>().Except([Place.Disposal])
            from token in Enum.GetValues<Token>()
            from end in Enum.GetValues<End>()
            select new Style(place, token, end);
        ConcurrentQueue<string> differences = [];

        // The runs mostly wait.
        await Parallel.ForEachAsync(
            styles.Where((_, index) => index % stride == 0),
            new ParallelOptions { MaxDegreeOfParallelism = 8 },
            async (style, _) =>
            {
                var reference = await ObserveAsync(style, Way.Framework);
                foreach (var way in new[] { Way.Clock, Way.StartService })
                {
                    var expected = WithListedDifferences(reference, style, way).ToString();
                    var seen = (await ObserveAsync(style, way)).ToString();
                    if (seen != expected)
                    {
                        differences.Enqueue($"{style} under {way}\n  expected: {expected}\n  seen:     {seen}");
                    }
                }
            });

        Assert.True(differences.IsEmpty, string.Join('\n', differences));
    }

    // The XML documentation of Clock.RunAsync(IHost) lists each of these differences.
    private static Result WithListedDifferences(Result reference, Style style, Way way)
    {
        if (style is { Place: Place.Execute, End: End.Throws })
        {
            // The exception of a worker fails the run at once.
            return new Result(Bug, [.. reference.Writes.Take(1)]);
        }

        var stopsInItsStart = style is { Place: <= Place.Started, End: End.StopsTheApplication or End.StopsTheApplicationAndGoesOn };
        if (way is Way.Clock && stopsInItsStart && reference.Outcome is Passed)
        {
            // A worker that the stop has cancelled has ended before the fixture got the host.
            return new Result(Cancelled, [.. reference.Writes.Where(write => write.Contains("work", StringComparison.Ordinal))]);
        }

        return reference;
    }

    private static async Task<Result> ObserveAsync(Style style, Way way)
    {
        using var over = new CancellationTokenSource();
        ConcurrentQueue<string> writes = [];

        var error = await RunAsync(way, nomad => new Service(style, nomad, writes, over.Token).Build(), over.Cancel);

        return new Result(error is OperationCanceledException ? Cancelled : error?.Message ?? Passed, [.. writes]);
    }

    private sealed record Style(Place Place, Token Token, End End);

    private sealed record Result(string Outcome, string[] Writes)
    {
        public override string ToString() => $"{Outcome}; {string.Join(", ", Writes)}";
    }

    /// <summary>A host with the work of the style, a worker that stops it, a worker that the stop interrupts, and a last write.</summary>
    private sealed class Service(Style style, NomadServer nomad, ConcurrentQueue<string> writes, CancellationToken over)
    {
        private readonly TimeProvider _time = nomad.Clock.Provider;
        private readonly DateTimeOffset _start = nomad.Clock.Provider.GetUtcNow();
        private BackgroundService? _job;

        public IHost Build() => HostKit.Build(
            _ => WorkIn(Place.Stop, token => WriteAsync("sign-off", Seconds(3), token)),
            life => WorkIn(Place.Execute, token => WriteAsync("late", Seconds(100), Obeyed(life, token))),
            life => _job = (BackgroundService)WorkIn(Place.Execute, async token =>
            {
                await WriteAsync("job", Seconds(45), token);
                life.StopApplication();
            }),
            life => WorkIn(style.Place, token => WorkAsync(life, Obeyed(life, token))));

        private CancellationToken Obeyed(IHostApplicationLifetime life, CancellationToken ofTheMethod) => style.Token switch
        {
            Token.OfTheMethod => ofTheMethod,
            Token.ApplicationStopping => life.ApplicationStopping,
            _ => CancellationToken.None,
        };

        private async Task WorkAsync(IHostApplicationLifetime life, CancellationToken token)
        {
            await WriteAsync("work", Seconds(10), token);
            switch (style.End)
            {
                case End.Throws:
                    throw new InvalidOperationException(Bug);
                case End.StopsTheApplication:
                    await StopApplicationAsync(life);
                    break;
                case End.StopsTheApplicationAndGoesOn:
                    await StopApplicationAsync(life);
                    await WriteAsync("more-work", Seconds(7), token);
                    break;
            }
        }

        // A stop during the start cancels the worker, which ends on the thread pool. Under Clock, the outcome depends on whether it has.
        private Task StopApplicationAsync(IHostApplicationLifetime life)
        {
            life.StopApplication();
            return style.Place is Place.Start or Place.Started ? Task.WhenAny(_job!.ExecuteTask!) : Task.CompletedTask;
        }

        // No time passes after the run, so its cleanup writes nothing.
        private async Task WriteAsync(string pool, TimeSpan after, CancellationToken token)
        {
            await Task.Delay(after, _time, token).WaitAsync(over);
            using var hold = nomad.Clock.Hold();
            using var http = nomad.CreateClient();
            (await http.PutAsJsonAsync("/v1/node/pools", new { Name = pool }, token)).EnsureSuccessStatusCode();
            writes.Enqueue($"{pool} at {(_time.GetUtcNow() - _start).TotalSeconds} s");
        }
    }
}
