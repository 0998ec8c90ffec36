using Microsoft.Extensions.Logging;
using NomadNodes.Testing.Control;

namespace NomadNodes.Testing.Tests.Hosts;

/// <summary>The lines of a service's log in a timeout or in the report of a sweep.</summary>
public sealed partial class HostLogTests
{
    [Fact]
    public void TextsOfOneStatement_AreCountedSeparately_AlsoInSeveralHosts()
    {
        using HostLog first = new(), second = new();
        LogFailure(first.CreateLogger("Retirer"), LogLevel.Warning, "connection lost");
        LogFailure(first.CreateLogger("Retirer"), LogLevel.Warning, "node not found");
        LogFailure(second.CreateLogger("Retirer"), LogLevel.Warning, "node not found");

        Assert.Equal(
            ["2 times: Warning of Retirer: Nomad failed: node not found", "Warning of Retirer: Nomad failed: connection lost"],
            LinesOf(first, second));
    }

    [Fact]
    public void ExceptionsWithDifferentMessages_AreCountedSeparately()
    {
        using var log = new HostLog();
        LogFailure(log.CreateLogger("Retirer"), LogLevel.Error, "purge", new IOException("reset"));
        LogFailure(log.CreateLogger("Retirer"), LogLevel.Error, "purge", new IOException("refused"));

        Assert.Equal(
            ["Error of Retirer: Nomad failed: purge (IOException: reset)", "Error of Retirer: Nomad failed: purge (IOException: refused)"],
            LinesOf(log));
    }

    [Fact]
    public void StatementWithManyTexts_HidesNoOther()
    {
        using var log = new HostLog();
        LogFailure(log.CreateLogger("Cloud"), LogLevel.Warning, "no machine");
        for (var pass = 0; pass < 200; pass++)
        {
            LogFailure(log.CreateLogger("Retirer"), LogLevel.Error, $"pass {pass}");
        }

        var lines = LinesOf(log);

        Assert.All(lines[..4], line => Assert.StartsWith("Error of Retirer: Nomad failed: pass ", line, StringComparison.Ordinal));
        Assert.Equal(["Warning of Cloud: Nomad failed: no machine", "and others"], lines[4..]);
    }

    private static string[] LinesOf(params HostLog[] logs) => HostLog.Describe(logs).Split($"{Environment.NewLine}  ")[1..];

    [LoggerMessage(Message = "Nomad failed: {Reason}")]
    private static partial void LogFailure(ILogger logger, LogLevel level, string reason, Exception? error = null);
}
