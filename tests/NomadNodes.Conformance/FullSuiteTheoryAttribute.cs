using NomadNodes.Tests.Support;

namespace NomadNodes.Conformance;

/// <summary>A test that runs only in the <see cref="FullSuite"/>. .ci/run fails if a test is skipped.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class FullSuiteTheoryAttribute : TheoryAttribute
{
    public FullSuiteTheoryAttribute() => Skip = FullSuite.IsOn ? null : "It runs with FULL_SUITE=true.";
}
