using System.Collections.Concurrent;
using System.Data.Common;
using System.Diagnostics.Metrics;

namespace NomadNodes.Testing.Control;

/// <summary>Hears the commands of Npgsql, and its waits for a connection of a full pool, through the counters of its meter.</summary>
internal static class NpgsqlCalls
{
    // The second name of each pair is that of Npgsql 8 and 9.
    private static readonly string[] Counters =
    [
        "db.client.operation.npgsql.executing", "db.client.commands.executing",
        "db.client.connection.npgsql.pending_requests", "db.client.connections.pending_requests",
    ];

    private static readonly ConcurrentDictionary<string, string> Servers = [];

    public static MeterListener Listen()
    {
        var listener = new MeterListener
        {
            InstrumentPublished = static (instrument, listener) =>
            {
                if (instrument.Meter.Name == "Npgsql" && Counters.Contains(instrument.Name))
                {
                    listener.EnableMeasurementEvents(instrument);
                }
            },
        };
        listener.SetMeasurementEventCallback<int>(static (_, change, tags, _) =>
            ServiceThreads.CallsOfThisFlow?.Count(ServerOf(tags), change));
        listener.Start();
        return listener;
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
