using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>A request to start, change or cancel a drain.</summary>
/// <param name="Spec">The settings of the drain, or null to cancel it.</param>
/// <param name="MarkEligible">Whether a node without a drain becomes eligible again.</param>
/// <param name="Meta">The metadata for the node's LastDrain.</param>
/// <param name="AccessorId">The caller for the node's LastDrain. If it is empty, a drain in progress keeps its caller.</param>
internal sealed record DrainChange(DrainSpec? Spec, bool MarkEligible, IReadOnlyDictionary<string, string>? Meta, string AccessorId);
