using System.Text;
using FluentValidation;
using NomadNodes.Model;

namespace NomadNodes.NodePools;

/// <summary>
/// The rules for a node pool, in Nomad's order. Nomad's endpoint (<see cref="RequestedNodePool"/>) and documents
/// (<see cref="DocumentPoolValidation"/>) each have texts for the violations that concern them.
/// </summary>
internal sealed class NodePoolValidator : AbstractValidator<NodePool>
{
    /// <summary>The maximum length of a description in UTF-8.</summary>
    public const int MaxDescriptionBytes = 256;

    private static readonly NodePoolValidator Instance = new();

    private NodePoolValidator()
    {
        RuleFor(pool => pool.Name).Must(NodePoolName.IsValid)
            .WithState(_ => NodePoolViolation.InvalidName);
        RuleFor(pool => pool.Description).Must(text => Encoding.UTF8.GetByteCount(text) <= MaxDescriptionBytes)
            .WithState(_ => NodePoolViolation.LongDescription);
        RuleFor(pool => pool.SchedulerConfiguration).Must(value => value is null or { SchedulerAlgorithm: "" or "binpack" or "spread" })
            .WithState(_ => NodePoolViolation.InvalidAlgorithm);
        RuleFor(pool => pool.IsBuiltIn).Equal(false)
            .WithState(_ => NodePoolViolation.BuiltIn);
    }

    public static List<NodePoolViolation> ViolationsOf(NodePool pool) =>
        Instance.Validate(pool).Errors.ConvertAll(failure => (NodePoolViolation)failure.CustomState);
}

/// <summary>A rule that a node pool violates.</summary>
internal enum NodePoolViolation
{
    InvalidName,
    LongDescription,
    InvalidAlgorithm,

    /// <summary>The name is that of a built-in node pool, which cannot be changed.</summary>
    BuiltIn,
}
