using System.Net;
using NomadNodes.Testing;

namespace RollingDrain;

/// <summary>Five deliberately wrong workers. Each fails one of the <see cref="RollingDrainTests"/>, and the message says why.</summary>
public sealed class WrongWorkerTests
{
    [Fact]
    public async Task DrainingAllAtOnceIsCaught() => Assert.Matches(
        "Expected at most 1 node.* to drain at a time, but [2-5] drained at once",
        await FailureAsync((client, end) => new DrainsAllAtOnce(client, end), tests => tests.OneNodeDrainsAtATime()));

    [Fact]
    public async Task PurgingBeforeTheDrainEndsIsCaught() => Assert.Contains(
        "The service turned off the busy machine",
        await FailureAsync((client, end) => new PurgesTooEarly(client, end), tests => tests.NodesAreDrainedBeforeTheyArePurged()));

    [Fact]
    public async Task PollingWithoutIndexIsCaught() => Assert.Contains(
        "Expected 0 request(s) GET /v1/node/* without the parameter index, but found",
        await FailureAsync((client, end) => new PollsWithoutIndex(client, end), tests => tests.DrainsAreWatchedWithBlockingQueries()));

    [Fact]
    public async Task LosingTheSecondPageIsCaught() => Assert.Contains(
        "(no parameter next_token)",
        await FailureAsync((client, end) => new LosesTheSecondPage(client, end), tests => tests.AllPagesAreRead()));

    [Fact]
    public async Task GivingUpOnTheFirst500IsCaught() => Assert.Matches(
        "request 3: POST /v1/node/.*/drain: 500",
        await FailureAsync((client, end) => new GivesUp(client, end), tests => tests.AServerErrorIsRetried()));

    private static async Task<string> FailureAsync(Func<HttpClient, Func<string, Task>, Worker> worker, Func<RollingDrainTests, Task> test)
    {
        var tests = new RollingDrainTests { CreateWorker = worker };
        await tests.InitializeAsync();
        try
        {
            return (await Assert.ThrowsAsync<NomadAssertionException>(() => test(tests))).Message;
        }
        finally
        {
            await tests.DisposeAsync();
        }
    }

    private sealed class DrainsAllAtOnce(HttpClient nomad, Func<string, Task> endMachine) : Worker(nomad, endMachine)
    {
        public override async Task RunAsync() => await Task.WhenAll((await ListAsync()).Select(RetireAsync));
    }

    private sealed class PurgesTooEarly(HttpClient nomad, Func<string, Task> endMachine) : Worker(nomad, endMachine)
    {
        protected override Task WaitForDrainAsync(string id) => Task.CompletedTask;
    }

    private sealed class PollsWithoutIndex(HttpClient nomad, Func<string, Task> endMachine) : Worker(nomad, endMachine)
    {
        protected override string BlockUntilAfter(ulong index) => "";
    }

    private sealed class LosesTheSecondPage(HttpClient nomad, Func<string, Task> endMachine) : Worker(nomad, endMachine)
    {
        protected override string? NextPageOf(HttpResponseMessage page) => null;
    }

    private sealed class GivesUp(HttpClient nomad, Func<string, Task> endMachine) : Worker(nomad, endMachine)
    {
        protected override bool IsWorthRetrying(HttpStatusCode status) => false;
    }
}
