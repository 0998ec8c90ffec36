using System.Runtime.CompilerServices;
using NomadNodes.Tests.Support;

namespace NomadNodes.Conformance;

/// <summary>A test that runs only in the <see cref="FullSuite"/>. .ci/run fails if a test is skipped.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class FullSuiteTheoryAttribute : TheoryAttribute
{
    public FullSuiteTheoryAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line) =>
        Skip = FullSuite.IsOn ? null : "It runs with FULL_SUITE=true.";
}
