using System.Runtime.CompilerServices;

namespace NomadNodes.Tests.Support;

/// <summary>A test that takes real minutes, or downloads a tool.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class FullSuiteFactAttribute : FactAttribute
{
    public FullSuiteFactAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line) =>
        Skip = FullSuite.IsOn ? null : "It runs with FULL_SUITE=true.";
}
