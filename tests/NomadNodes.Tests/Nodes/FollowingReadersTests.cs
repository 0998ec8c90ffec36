using System.Text;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.State;
using NomadNodes.Storage;
using NomadNodes.Tests.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Nodes;

/// <summary>
/// Hundreds of writers and thousands of readers. Each reader follows the index of its responses until it has seen the last state. Deadlines
/// are longer than the test, so one lost wake-up makes it fail.
/// </summary>
public sealed class FollowingReadersTests : IDisposable
{
    private const string Last = "the last";

    private readonly CurrentMode _mode = new(new ServerSettings());
    private readonly StateStore _store = StateWrites.Open(new MemoryStorage());
    private readonly BlockedReaders _readers;
    private readonly NodeRegistrar _registrar;
    private readonly NodeAgents _agents;
    private readonly NodeReadService _reads;

    public FollowingReadersTests()
    {
        (_registrar, _agents) = AgentServices.Of(_store, _mode);
        _readers = new BlockedReaders(_store.Watches);
        var blocking = new BlockingQuery(_store.Watches, _readers, TimeProvider.System, new Random(1));
        _reads = new NodeReadService(_store, blocking, new CurrentMode(new()));
    }

    [Theory]
    [InlineData(1, 200, 20, 3_000)]
    [InlineData(2, 400, 5, 4_000)]
    [InlineData(3, 1, 300, 1_000)]
    public async Task EveryReader_SeesTheLastState(int seed, int nodes, int writes, int readers)
    {
        var random = new Random(seed);
        foreach (var node in Enumerable.Range(0, nodes).Where(node => node % 2 == 0 || IsRemoved(node)))
        {
            await _registrar.RegisterAsync([StateWrites.Node(node)]);
        }

        var all = Enumerable.Range(0, readers).Select(i => Task.Run(() => FollowAsync(i, nodes))).ToList();
        var plans = Enumerable.Range(0, nodes).Select(i => (Node: i, Seed: random.Next())).ToList();
        all.AddRange(plans.Select(plan => Task.Run(() => WriteAsync(plan.Node, new Random(plan.Seed), writes))));

        await Task.WhenAll(all).WaitAsync(Timeouts.Long);
        Assert.Equal(0, _readers.Count);
    }

    public void Dispose() => _store.Dispose();

    /// <summary>
    /// Every fourth node is removed only at the end. The others are removed and added repeatedly, and end with their last name.
    /// </summary>
    private static bool IsRemoved(int node) => node % 4 == 3;

    private static T Value<T>(Outcome<T> outcome) =>
        outcome.Succeeded(out var value, out var error) ? value : throw new InvalidOperationException(error.Text);

    private static int Count(ListPage page, string text) =>
        page.Pieces.Sum(piece => Encoding.UTF8.GetString(piece.Span).Split(text).Length - 1);

    private async Task WriteAsync(int node, Random random, int writes)
    {
        for (var i = 0; i < writes; i++)
        {
            switch (random.Next(5))
            {
                case 0 when !IsRemoved(node): await _agents.RemoveAsync(StateWrites.Key(node)); break;
                case 1: await _agents.AddEventsAsync(StateWrites.Key(node), [new NodeEvent { Message = $"{i}" }]); break;
                case 2: await _agents.ReportStatusAsync(StateWrites.Key(node), NodeStatus.All[random.Next(4)]); break;
                default: Value(await _registrar.RegisterAsync([StateWrites.Node(node, $"number {i}")])); break;
            }
        }

        Value(await _registrar.RegisterAsync([StateWrites.Node(node, Last)]));
        if (IsRemoved(node))
        {
            Value(await _agents.RemoveAsync(StateWrites.Key(node)));
        }
    }

    private Task FollowAsync(int reader, int nodes) => (reader % 16) switch
    {
        0 when reader % 64 == 0 => FollowListAsync("", Enumerable.Range(0, nodes)),
        0 => FollowListAsync(StateWrites.Id(reader % nodes)[..8], [reader % nodes]),
        _ => FollowNodeAsync(reader % nodes),
    };

    private async Task FollowNodeAsync(int node)
    {
        for (var index = 1UL; ;)
        {
            var response = await _reads.FindAsync(UuidKey.Of(StateWrites.Id(node)), new ReadOptions(index, default), default);
            var isLast = response.Body is { } body
                ? Encoding.UTF8.GetString(body.Span).Contains(Last, StringComparison.Ordinal) && !IsRemoved(node)
                : IsRemoved(node);
            if (isLast)
            {
                return;
            }

            Assert.True(response.Index > index);
            index = response.Index;
        }
    }

    private async Task FollowListAsync(string prefix, IEnumerable<int> expected)
    {
        var last = expected.Count(node => !IsRemoved(node));
        for (var index = 1UL; ;)
        {
            var request = new NodeListRequest(prefix, "", NodeListFields.None, new ListOptions(0, "", false));
            var response = Value(await _reads.ListAsync(request, new ReadOptions(index, default), default));
            if (Count(response.Page, Last) == last && Count(response.Page, "\"ID\":") == last)
            {
                return;
            }

            Assert.True(response.Index > index);
            index = response.Index;
        }
    }
}
