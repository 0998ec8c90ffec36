namespace NomadNodes.State;

/// <summary>
/// The blocking query for objects that no write changes, such as the volumes that this server never has. Its result is their index.
/// </summary>
internal sealed class UnwatchedIndexQuery(Func<ulong> readIndex) : IBlockingQuery<ulong>
{
    // A query needs a key, and no namespace has an empty name.
    public void Watch(ref WatchSet keys) => keys.Add(WatchKey.Exact(StateTable.Namespaces, ""));

    public ulong Run() => readIndex();

    public ulong IndexOf(ulong response) => response;
}
