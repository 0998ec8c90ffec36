using System.Net.Sockets;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Logging;
using NomadNodes.Cli.Logging;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Settings;
using Serilog.Core;
using Serilog.Events;
using Serilog.Extensions.Logging;
using Serilog.Formatting;
using Serilog.Formatting.Display;

namespace NomadNodes.Tests.Hosting;

/// <summary>The library's log lines, against those that Serilog writes for the same entries.</summary>
public sealed partial class LineLoggerProviderTests
{
    private const string Forged = "a\r\nforged\u001b[2J\u009b\u007f\u2028";

    public static TheoryData<bool, LogForm> Forms() =>
        new() { { false, LogForm.Plain }, { false, LogForm.Nomad }, { true, LogForm.Plain } };

    [Theory]
    [MemberData(nameof(Forms))]
    public void Lines_AreThoseOfSerilog(bool json, LogForm form)
    {
        var sink = new FormattedLines(json ? new JsonLogFormatter() : form is LogForm.Nomad
            ? new NomadLogFormatter()
            : new MessageTemplateTextFormatter(SerilogOutput.LineTemplate));
        var logger = new Serilog.LoggerConfiguration().MinimumLevel.Verbose().WriteTo.Sink(sink);
        using var serilog =
            new SerilogLoggerProvider((json ? logger : logger.Enrich.With<EscapingEnricher>()).CreateLogger(), dispose: true);
        var expected = sink.Lines;
        LogSomeOfEverything(serilog);

        var lines = new List<string>();
        using var provider = new LineLoggerProvider(new LogSettings { Json = json, Form = form }, lines.Add);
        LogSomeOfEverything(provider);

        Assert.NotEmpty(expected);
        Assert.Equal(expected.Select(line => WithoutTime(line, json)), lines.Select(line => WithoutTime(line, json)));
    }

    [Theory]
    [MemberData(nameof(Forms))]
    public void TextOfUsers_IsEscaped_InMessagesAndExceptions(bool json, LogForm form)
    {
        var lines = new List<string>();
        using var provider = new LineLoggerProvider(new LogSettings { Json = json, Form = form }, lines.Add);

        LogFailure(provider.CreateLogger("nomad"), Forged, new AggregateException(new IOException(Forged), new FormatException(Forged)));

        var entry = Assert.Single(lines);
        Assert.Contains(@"a\r\nforged\u001b[2J\u009b\u007f\u2028", entry, StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotMatch(@"\nforged|[\u001b\u009b\u007f\u2028]", entry);
    }

    [Fact]
    public void ResponseThatAFaultRuleCutsOff_IsNotLogged()
    {
        var lines = new List<string>();
        using var provider = new LineLoggerProvider(new LogSettings(), lines.Add);
        LogFailure(provider.CreateLogger("Microsoft.AspNetCore.Server.Kestrel"), "connection", new CutOffException());

        Assert.Empty(lines);
    }

    [Theory]
    [InlineData(SocketError.TimedOut, false)]
    [InlineData(SocketError.HostUnreachable, false)]
    [InlineData(SocketError.TooManyOpenSockets, true)]
    public void ErrorOfASocket_IsLogged_UnlessTheClientHasVanished(SocketError error, bool isLogged)
    {
        var lines = new List<string>();
        using var provider = new LineLoggerProvider(new LogSettings(), lines.Add);

        LogFailure(provider.CreateLogger("Microsoft.AspNetCore.Server.Kestrel"), "connection", new SocketException((int)error));

        Assert.Equal(isLogged, lines.Count > 0);
    }

    private static void LogSomeOfEverything(ILoggerProvider provider)
    {
        using var factory = LoggerFactory.Create(logging => logging.SetMinimumLevel(LogLevel.Trace).AddProvider(provider));
        var log = factory.CreateLogger("NomadNodes.Http.RequestLog");
        using var scope = log.BeginScope(new Dictionary<string, object?> { ["ConnectionId"] = "0HN" });
        LogRequest(log, "GET", "/v1/node/\"ü\"", 200, 1.2345, 42);
        LogFailure(log, "drainer", new IOException("the disk is full"));
        LogFailure(log, Forged, new IOException(Forged, new FormatException(Forged)));
        foreach (var level in new[] { LogLevel.Trace, LogLevel.Information, LogLevel.Warning, LogLevel.Critical })
        {
            LogLeadership(log, level);
        }
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "{Method} {Path} {Status} {Milliseconds:0.00} ms index {Index}")]
    private static partial void LogRequest(ILogger log, string method, string path, int status, double milliseconds, ulong index);

    [LoggerMessage(Level = LogLevel.Error, Message = "A step ({Part}) failed")]
    private static partial void LogFailure(ILogger log, string part, Exception error);

    [LoggerMessage(Message = "cluster leadership acquired")]
    private static partial void LogLeadership(ILogger log, LogLevel level);

    private static string WithoutTime(string line, bool json)
    {
        if (!json)
        {
            return line[line.IndexOf('[', StringComparison.Ordinal)..];
        }

        var members = JsonNode.Parse(line)!.AsObject();
        Assert.True(members.Remove("Timestamp"));
        return members.ToJsonString();
    }

    private sealed class FormattedLines(ITextFormatter formatter) : ILogEventSink
    {
        public List<string> Lines { get; } = [];

        public void Emit(LogEvent logEvent)
        {
            using var line = new StringWriter();
            formatter.Format(logEvent, line);
            Lines.Add(line.ToString().TrimEnd('\r', '\n'));
        }
    }
}
