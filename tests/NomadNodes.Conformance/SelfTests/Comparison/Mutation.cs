using NomadNodes.Conformance.Scenarios;

namespace NomadNodes.Conformance.SelfTests.Comparison;

/// <summary>A change of a recorded response that the comparison must find.</summary>
internal sealed record Mutation(string What, Func<ResponseData> Apply);
