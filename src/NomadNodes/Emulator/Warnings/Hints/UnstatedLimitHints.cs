using System.Net;
using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Requests;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Warnings;

/// <summary>Finds clients with more open blocking queries than Nomad allows by default, if the test has not stated its limit.</summary>
internal sealed class UnstatedLimitHints(ClusterWarnings warnings, ServerSettings settings, UrlSecrets secrets) : IDetector
{
    // Nomad: the default of http_max_conns_per_client.
    private const int UsualLimit = 100;

    private readonly Lock _lock = new();
    private readonly Dictionary<Peers, int> _open = [];

    public void OnArrived(HttpContext context, ClassifiedRequest request)
    {
        // Nomad: event streams do not count.
        if (request is not { IsWatch: true, IsStream: false } || settings.Http.GivenMaxConnectionsPerClient is not null)
        {
            return;
        }

        var peers = new Peers(context.Connection.RemoteIpAddress, request.Machine);
        var count = Add(peers, 1);
        var query = new OpenQuery(this, peers);
        context.Features.Set(query);
        // The end of the request is too late: the client can send its next query before it.
        context.Response.OnStarting(query.CloseAtResponse);
        if (count > UsualLimit)
        {
            warnings.Report(HintKind.UnstatedSetting, subject: "limit", (context, secrets), static seen => new Mistake(
                $"One address has more than {UsualLimit} blocking queries open, and the test does not state the limit of connections. "
                    + $"By default, Nomad responds with 429 to each connection beyond {UsualLimit}.",
                RequestText.Of(seen.context, seen.secrets),
                $"Set MaxConnectionsPerClient to the http_max_conns_per_client of your production cluster: {UsualLimit} by default, or 0 "
                    + "for no limit. Set it in the options of your fixture or cluster, or pass --Http:Limits:MaxConnectionsPerClient "
                    + "to nomadnodes."));
        }
    }

    public void OnEnded(ClientExchange exchange)
    {
        if (exchange.Request.IsWatch)
        {
            exchange.Context.Features.Get<OpenQuery>()?.Close();
        }
    }

    /// <summary>Returns the number of open queries after the change.</summary>
    private int Add(Peers peers, int change)
    {
        lock (_lock)
        {
            var count = _open[peers] = _open.GetValueOrDefault(peers) + change;
            if (count == 0)
            {
                _open.Remove(peers);
            }

            return count;
        }
    }

    /// <param name="Machine">The node whose agent is asked, or null for the server. Each agent has its own limit.</param>
    private readonly record struct Peers(IPAddress? Client, UuidKey? Machine);

    /// <summary>The feature of a blocking query that is counted until its response starts, or until it ends without one.</summary>
    private sealed class OpenQuery(UnstatedLimitHints hints, Peers peers)
    {
        private bool _isClosed;

        public Task CloseAtResponse()
        {
            Close();
            return Task.CompletedTask;
        }

        public void Close()
        {
            if (!_isClosed)
            {
                _isClosed = true;
                hints.Add(peers, -1);
            }
        }
    }
}
