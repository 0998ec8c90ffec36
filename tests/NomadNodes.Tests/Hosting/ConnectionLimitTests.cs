using System.Collections.Concurrent;
using NomadNodes.Hosting;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Hosting;

public sealed class ConnectionLimitTests
{
    [Theory]
    [InlineData("Max open files            1024                 524288               files     ", 1024L)]
    [InlineData("Max open files            unlimited            unlimited            files     ", null)]
    [InlineData("Max processes             95876                95876                processes ", null)]
    public void FileLimit_IsReadFromTheProcess(string line, long? expected) =>
        Assert.Equal(
            expected,
            ConnectionLimit.FileLimitIn(["Limit                     Soft Limit           Hard Limit           Units     ", line]));

    [Theory]
    [InlineData(1024, 150, 618)]
    [InlineData(100, 150, 1)]
    public void Connections_LeaveRoomForOtherFiles(long files, int open, long expected) =>
        Assert.Equal(expected, ConnectionLimit.Within(files, open));

    [Fact]
    public async Task ConnectionBeyondTheSetting_IsClosed_AndLogged()
    {
        var lines = new ConcurrentQueue<string>();
        var settings = new ServerSettings { Http = new() { Port = 0, MaxConnections = 1 }, Data = new() { Directory = "" } };
        await using var server = await TestServer.StartAsync(_ => settings, log: lines.Enqueue);
        using var first = new HttpClient { BaseAddress = server.Address };
        using var second = new HttpClient { BaseAddress = server.Address };
        var regions = await first.GetStringAsync("/v1/regions");

        await Assert.ThrowsAsync<HttpRequestException>(() => second.GetStringAsync("/v1/regions"));

        Assert.Equal(regions, await first.GetStringAsync("/v1/regions"));
        Assert.Contains(lines, line => line.Contains("Raise Http:Limits:MaxConnections", StringComparison.Ordinal));
    }

    [SystemFact(Needs.ProcFiles)]
    public void LowerLimitOfTheProcess_IsUsed_AndLogged()
    {
        using var log = new ListLogger();

        ConnectionLimit.Update(long.MaxValue, log);

        Assert.InRange(ConnectionLimit.Process.Possible, 1, int.MaxValue);
        Assert.Matches($@"accepts \d+ connections at the same time instead of {long.MaxValue} ", Assert.Single(log.Entries).Text);
    }
}
