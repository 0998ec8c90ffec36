using NomadNodes.Emulator.Warnings;

namespace NomadNodes.Tests.Emulator;

public sealed class RepeatCounterTests
{
    [Fact]
    public void TwoLoopsInOneBucket_AreBothReported_AtTheRealTimeZero()
    {
        var counter = new RepeatCounter();
        var rule = new LoopRule(Repeats: 3, ShortestPause: TimeSpan.FromMilliseconds(3));
        int[] hashesOfOneBucket = [1024, 2048];
        HashSet<int> reported = [];

        for (var round = 0; round < 2 * rule.Repeats; round++)
        {
            foreach (var hash in hashesOfOneBucket)
            {
                if (counter.Count(new EndedRequest(hash, State: default, Begun: default, Ended: default), rule) > 0)
                {
                    reported.Add(hash);
                }
            }
        }

        Assert.Equal(hashesOfOneBucket, reported.Order());
    }
}
