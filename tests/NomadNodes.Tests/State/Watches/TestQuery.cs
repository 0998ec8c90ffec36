using NomadNodes.State;

namespace NomadNodes.Tests.State;

/// <summary>Returns an index.</summary>
internal sealed class TestQuery(Func<WatchKey> key, Func<ulong> run) : IBlockingQuery<ulong>
{
    public int Runs { get; private set; }

    public void Watch(ref WatchSet keys) => keys.Add(key());

    public ulong Run()
    {
        Runs++;
        return run();
    }

    public ulong IndexOf(ulong response) => response;
}
