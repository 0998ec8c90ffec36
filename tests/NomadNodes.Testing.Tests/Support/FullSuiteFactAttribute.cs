using NomadNodes.Tests.Support;

namespace NomadNodes.Testing.Tests;

/// <summary>A test that takes real minutes.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class FullSuiteFactAttribute : FactAttribute
{
    public FullSuiteFactAttribute() => Skip = FullSuite.IsOn ? null : "It runs with FULL_SUITE=true.";
}
