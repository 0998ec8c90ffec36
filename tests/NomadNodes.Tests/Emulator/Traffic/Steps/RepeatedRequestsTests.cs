using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;
using NomadNodes.Emulator.Requests;

namespace NomadNodes.Tests.Emulator;

public sealed class RepeatedRequestsTests
{
    private static readonly TimeSpan PollingAfter = TimeSpan.FromSeconds(10);
    private static readonly Moment First = new(Index: 7, Timestamp: 0, Replacements: 0);
    private static readonly Moment Second = First with { Timestamp = 1 };
    private static readonly Endpoint Node = new(null, null, "node");
    private static readonly Endpoint Pool = new(null, null, "pool");

    private readonly FakeTimeProvider _time = new();
    private readonly RepeatedRequests _requests;

    public RepeatedRequestsTests()
    {
        _requests = new RepeatedRequests(_time);
        _requests.SetPollingAfter(PollingAfter);
    }

    [Fact]
    public void Read_IsAPoll_OnlyAfterItHasRepeatedForTheTime()
    {
        Assert.Equal(Repetition.None, _requests.Add("a", Node, First));
        _time.Advance(PollingAfter - TimeSpan.FromTicks(1));
        Assert.Equal(Repetition.Repeated, _requests.Add("a", Node, First));
        _time.Advance(TimeSpan.FromTicks(1));
        Assert.Equal(Repetition.Poll, _requests.Add("a", Node, First));
    }

    [Fact]
    public void Repetitions_OfSeveralTicks_DoNotAddUp()
    {
        _requests.Add("a", Node, First);
        _time.Advance(PollingAfter);
        _requests.Add("a", Node, Second);

        Assert.Equal(Repetition.Repeated, _requests.Add("a", Node, Second));
    }

    [Fact]
    public void Poll_IsRemembered_ForItsEndpointAlone_UntilItIsForgotten()
    {
        _requests.Add("a", Node, First);
        _time.Advance(PollingAfter);
        _requests.Add("a", Node, First);

        // The first read after a change can bring news.
        Assert.Equal([Repetition.None, Repetition.Poll], [_requests.Add("b", Node, Second), _requests.Add("b", Node, Second)]);
        Assert.Equal([Repetition.None, Repetition.Repeated], [_requests.Add("c", Pool, Second), _requests.Add("c", Pool, Second)]);
        _requests.ForgetPolls();
        Assert.Equal(Repetition.Repeated, _requests.Add("b", Node, Second));
    }
}
