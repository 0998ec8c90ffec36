namespace NomadNodes.State;

/// <summary>Statistics of durations since the start. One caller at a time adds values, and others read the statistics.</summary>
internal sealed class DurationStats
{
    private readonly Lock _lock = new();
    private DurationSummary _summary;

    public DurationSummary Summary
    {
        get
        {
            lock (_lock)
            {
                return _summary;
            }
        }
    }

    public void Add(TimeSpan duration)
    {
        var value = duration.TotalMilliseconds;
        lock (_lock)
        {
            _summary = _summary.Count == 0
                ? new DurationSummary(1, value, value * value, value, value)
                : new DurationSummary(
                    _summary.Count + 1,
                    _summary.Sum + value,
                    _summary.SumOfSquares + (value * value),
                    Math.Min(_summary.Min, value),
                    Math.Max(_summary.Max, value));
        }
    }
}

/// <summary>A summary of durations in milliseconds.</summary>
internal readonly record struct DurationSummary(long Count, double Sum, double SumOfSquares, double Min, double Max)
{
    public double Mean => Count == 0 ? 0 : Sum / Count;

    /// <summary>Gets the standard deviation of the sample. It is 0 for a single value.</summary>
    public double Deviation => Count < 2 ? 0 : Math.Sqrt(Math.Max(0, (SumOfSquares - (Sum * Sum / Count)) / (Count - 1)));
}
