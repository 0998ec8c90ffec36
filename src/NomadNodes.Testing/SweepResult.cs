using NomadNodes.Emulator.Sweeps;

namespace NomadNodes.Testing;

/// <summary>The result of a sweep that has passed.</summary>
public sealed class SweepResult
{
    private readonly string _text;

    internal SweepResult(SweepReport report)
    {
        Passed = report.Passed;
        NotTested = report.NotTested;
        NotReached = report.NotReached;
        _text = report.ToString();
    }

    /// <summary>Gets the names of the runs that have got their failure, and have passed.</summary>
    public IReadOnlyList<string> Passed { get; }

    /// <summary>Gets the names of the runs that have tested nothing: no request reached the point, or the failure had no effect.</summary>
    public IReadOnlyList<string> NotReached { get; }

    /// <summary>
    /// Gets the names of the runs that have got their failure, but do not show how the service reacts. The report has the reasons.
    /// </summary>
    public IReadOnlyList<string> NotTested { get; }

    /// <summary>Returns the report.</summary>
    public override string ToString() => _text;
}
