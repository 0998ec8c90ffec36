using Microsoft.Extensions.Time.Testing;
using NomadNodes.Settings;
using NomadNodes.Testing.Control;

namespace NomadNodes.Testing.Tests.Time;

/// <summary>A run without atMost ends when nothing happens to nodes and jobs. The test turns the real time by hand.</summary>
public sealed class EndlessRunTests
{
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(1);

    [Theory]
    [InlineData("nothing", false, true)]
    [InlineData("pool", false, true)]
    [InlineData("node", false, false)]
    [InlineData("job", false, false)]
    [InlineData("nothing", true, false)]
    public async Task Run_TimesOut_OnlyWithoutChanges_AndWithoutAtMost(string change, bool hasAtMost, bool timesOut)
    {
        await using var server = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        // A pause ends only if some real time passes between two looks.
        var real = new FakeTimeProvider { AutoAdvanceAmount = TimeSpan.FromMilliseconds(5) };
        await using var nomad = new NomadServer(new ServerLink(new LinkTarget(server.Address)) { RealTime = real });
        var time = nomad.Clock.Provider;
        await using var timer = time.CreateTimer(_ => { }, null, Tick, Tick);
        HashSet<DateTimeOffset> steps = [];

        var error = await Record.ExceptionAsync(() => nomad.Clock.RunUntilAsync(IsMetAsync, hasAtMost ? TimeSpan.FromDays(1) : null));

        if (timesOut)
        {
            Assert.StartsWith("Waited 240 s for the condition. No node or job has changed in this time", error?.Message);
            Assert.Contains("To run for longer, pass atMost.", error?.Message);
            Assert.IsType<NomadTimeoutException>(error);
        }
        else
        {
            Assert.Null(error);
        }

        // Each step takes 25 s of real time, so the limit of four minutes is over at the tenth.
        async Task<bool> IsMetAsync()
        {
            if (steps.Add(time.GetUtcNow()))
            {
                real.Advance(TimeSpan.FromSeconds(25));
                await (steps.Count == 5 ? ChangeAsync() : Task.CompletedTask);
            }

            return steps.Count == 13;
        }

        Task ChangeAsync() => change switch
        {
            "node" => nomad.Nodes.AddAsync(),
            "job" => nomad.Jobs.RegisterAsync("web"),
            "pool" => nomad.Pools.AddAsync("gpu"),
            _ => Task.CompletedTask,
        };
    }
}
