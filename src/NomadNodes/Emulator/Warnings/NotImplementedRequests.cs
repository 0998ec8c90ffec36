namespace NomadNodes.Emulator.Warnings;

/// <summary>
/// The methods and routes that got status 501 where a real cluster has a response. It is plain data, so it can outlive its cluster. This
/// type is thread-safe.
/// </summary>
internal sealed class NotImplementedRequests
{
    // The limit prevents clients from filling the memory with random methods.
    private const int MaxNames = 200;

    private readonly Lock _lock = new();
    private readonly List<string> _names = [];

    /// <summary>Gets each name once, oldest first.</summary>
    public IReadOnlyList<string> Read()
    {
        lock (_lock)
        {
            return [.. _names];
        }
    }

    public void Add(string name)
    {
        lock (_lock)
        {
            if (_names.Count < MaxNames && !_names.Contains(name))
            {
                _names.Add(name);
            }
        }
    }
}
