using System.Collections.Concurrent;
using System.Data.Common;
using System.Diagnostics;
using System.Diagnostics.Metrics;

namespace NomadNodes.Testing.Control;

/// <summary>Hears the commands of Npgsql, and their waits for a connection: for a new one, or for one of a full pool.</summary>
internal static class NpgsqlCalls
{
    // The begin of an opening does not name its server, and a failed one has no end. So openings have their own limits.
    public const string Openings = "the new connections of Npgsql";

    private const string OpenedHistogram = "db.client.connection.npgsql.create_time";

    // The second name of each pair is that of Npgsql 8 and 9.
    private static readonly string[] Counters =
    [
        "db.client.operation.npgsql.executing", "db.client.commands.executing",
        "db.client.connection.npgsql.pending_requests", "db.client.connections.pending_requests",
    ];

    private static readonly ConcurrentDictionary<string, string> Servers = [];

    /// <summary>Listens for the begin of each opening, which only Npgsql's request for a span shows. That span is declined.</summary>
    public static ActivityListener ListenToSpans()
    {
        var listener = new ActivityListener
        {
            ShouldListenTo = static source => source.Name == "Npgsql",
            Sample = static (ref span) =>
            {
                if (span.Name.StartsWith("CONNECT ", StringComparison.Ordinal))
                {
                    ServiceThreads.CallsOfThisFlow?.Count(Openings, 1);
                }

                return ActivitySamplingResult.None;
            },
        };
        ActivitySource.AddActivityListener(listener);
        return listener;
    }

    public static MeterListener ListenToMeter()
    {
        var listener = new MeterListener
        {
            InstrumentPublished = static (instrument, listener) =>
            {
                if (instrument.Meter.Name == "Npgsql" && (instrument.Name == OpenedHistogram || Counters.Contains(instrument.Name)))
                {
                    listener.EnableMeasurementEvents(instrument);
                }
            },
        };
        listener.SetMeasurementEventCallback<double>(static (_, _, _, _) => ServiceThreads.CallsOfThisFlow?.Count(Openings, -1));
        listener.SetMeasurementEventCallback<int>(static (_, change, tags, _) => HearCounter(change, tags));
        listener.Start();
        return listener;
    }

    private static void HearCounter(int change, ReadOnlySpan<KeyValuePair<string, object?>> tags)
    {
        if (ServiceThreads.CallsOfThisFlow is not { } calls)
        {
            return;
        }

        calls.Count(ServerOf(tags), change);
        if (change > 0)
        {
            // Without a pool, only the first command shows that a connection is open.
            calls.Count(Openings, -1);
        }
    }

    private static string ServerOf(ReadOnlySpan<KeyValuePair<string, object?>> tags)
    {
        foreach (var (name, value) in tags)
        {
            if (name is "db.client.connection.pool.name" or "pool.name" && value is string pool)
            {
                return Servers.GetOrAdd(pool, ServerOf);
            }
        }

        return "PostgreSQL";
    }

    // Unless the service names a pool, its name is the connection string, whose other parts do not belong into a message.
    private static string ServerOf(string pool)
    {
        try
        {
            var settings = new DbConnectionStringBuilder { ConnectionString = pool };
            if (settings.TryGetValue("Host", out var host))
            {
                return settings.TryGetValue("Port", out var port) ? $"PostgreSQL at {host}:{port}" : $"PostgreSQL at {host}";
            }
        }
        catch (ArgumentException)
        {
            // The service has named the pool.
        }

        return $"the data source {pool} of Npgsql";
    }
}
