using NomadNodes.Testing.Control;

namespace NomadNodes.Testing.Tests.Calls;

public sealed class CalledServerTests
{
    private readonly CalledServer _server = new();

    [Fact]
    public void Calls_ReachALimit_After5SecondsInARow()
    {
        Call(seconds: 3);
        Assert.Null(_server.ReachedLimit);

        Call(seconds: 2);

        Assert.Equal("5 s in a row", _server.ReachedLimit);
        Assert.False(_server.HasOnlyWaited);
    }

    [Fact]
    public void Calls_ReachALimit_After30SecondsInAll_IfTheServiceWaitsBetweenThem()
    {
        for (var round = 0; round < 10; round++)
        {
            Assert.Null(_server.ReachedLimit);
            Call(seconds: 3);
            _server.EndRow();
        }

        Assert.Equal("30 s in all", _server.ReachedLimit);
    }

    [Fact]
    public void OpenCall_ContinuesItsRow_AcrossATimer_AndKeepsTheClockAgainAfterAReset()
    {
        _server.Count(1);
        _server.Charge(TimeSpan.FromSeconds(3), TimeSpan.Zero);
        _server.EndRow();
        _server.Charge(TimeSpan.FromSeconds(2), TimeSpan.Zero);
        Assert.True(_server is { KeepsTheClock: false, HasOnlyWaited: true });

        _server.BeginNextTest();

        Assert.True(_server.KeepsTheClock);
    }

    [Fact]
    public void Pause_Counts_OnlyIfACallBeginsItAgain()
    {
        var (look, pause) = (TimeSpan.FromMilliseconds(50), TimeSpan.FromSeconds(10));
        Call(seconds: 1);

        Assert.Equal(TimeSpan.Zero, _server.Charge(look, pause));
        _server.Count(1);
        Assert.Equal(look + pause, _server.Charge(look, pause));
    }

    [Fact]
    public void EndWithoutABegin_HidesNoLaterCall()
    {
        var calls = new ServiceCalls();

        calls.Count("database", -1);
        calls.Count("database", 1);

        Assert.True(calls.KeepTheClock);
    }

    [Theory]
    [InlineData("http://127.0.0.1:8443", "http://localhost:8443", true)]
    [InlineData("http://127.0.0.1:8443", "http://127.0.0.9:8443", true)]
    [InlineData("http://127.0.0.1:8443", "http://127.0.0.1:8444", false)]
    [InlineData("https://nomad.example", "https://nomad.example", true)]
    [InlineData("https://nomad.example", "https://cloud.nomad.example", false)]
    public void Address_IsThatOfTheCluster_OrOfAnotherServer(string cluster, string address, bool isCluster) =>
        Assert.Equal(isCluster, new LinkTarget(new Uri(cluster)).IsCluster(Endpoint.Of(new Uri(address))));

    private void Call(int seconds)
    {
        _server.Count(1);
        _server.Charge(TimeSpan.FromSeconds(seconds), TimeSpan.Zero);
        _server.Count(-1);
        _server.Charge(TimeSpan.Zero, TimeSpan.Zero);
    }
}
