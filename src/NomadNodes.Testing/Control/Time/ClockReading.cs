using System.Diagnostics;
using System.Text.Json.Nodes;

namespace NomadNodes.Testing.Control;

/// <summary>The cluster's clock, as the server has reported it. A reset or a restore changes its date, but not its elapsed time.</summary>
internal sealed record ClockReading(string Mode, double Scale, DateTimeOffset Now, DateTimeOffset? Next, TimeSpan Elapsed, string Waits)
{
    public const string Path = "/_emulator/clock";

    public const string Virtual = "virtual";

    /// <summary>Gets the Unix time that a reset would set.</summary>
    public long ResetUnixMs { get; init; }

    public DateTimeOffset AfterReset => DateTimeOffset.FromUnixTimeMilliseconds(ResetUnixMs);

    /// <summary>Gets how many times faster than real time the clock runs.</summary>
    public double Speed => Mode switch { "real" => 1, "scaled" => Scale, _ => 0 };

    /// <summary>Gets the real timestamp of the request.</summary>
    public long Asked { get; private init; }

    /// <summary>Gets the time that has passed on the clock since the response.</summary>
    public TimeSpan Age => Stopwatch.GetElapsedTime(Received) * Speed;

    private long Received { get; init; }

    public static async Task<ClockReading> TakeAsync(ServerLink link, CancellationToken cancellationToken)
    {
        var asked = Stopwatch.GetTimestamp();
        var reading = await link.GetForFixtureAsync<ClockReading>(Path, cancellationToken);
        return reading with { Asked = asked, Received = Stopwatch.GetTimestamp() };
    }

    /// <summary>
    /// Also lets blocking queries wait on the cluster's clock. Otherwise, the service's timeouts would end before them.
    /// </summary>
    public static async Task<ClockReading> TakeForServiceAsync(ServerLink link)
    {
        var reading = await TakeAsync(link, CancellationToken.None);
        if (reading.Waits != Virtual)
        {
            await link.SendAsync(HttpMethod.Put, Path, new JsonObject { [nameof(Waits)] = Virtual }, CancellationToken.None);
        }

        return reading;
    }
}
