using System.Linq.Expressions;
using FluentValidation;
using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>Validates nodes. Each error contains the position of the node.</summary>
internal static class NodeValidation
{
    private static readonly NodeValidator Sent = new();
    private static readonly StoredNodeValidator Stored = new();

    /// <summary>Validates nodes that agents send.</summary>
    /// <param name="isAlone">Whether the request contains one node and not a list. The errors then have no position.</param>
    public static IReadOnlyList<string> ValidateSent(IReadOnlyList<Node> nodes, bool isAlone = false) => Validate(nodes, Sent, isAlone);

    /// <summary>Validates the nodes of an exported state.</summary>
    public static IReadOnlyList<string> ValidateStored(IReadOnlyList<Node> nodes) => Validate(nodes, Stored, isAlone: false);

    private static List<string> Validate(IReadOnlyList<Node> nodes, IValidator<Node> rules, bool isAlone)
    {
        var errors = new List<string>();
        var first = new Dictionary<UuidKey, int>();
        for (var i = 0; i < nodes.Count; i++)
        {
            var place = isAlone ? "" : $"Nodes[{i}].";
            errors.AddRange(rules.Validate(nodes[i]).Errors.Select(error => place + error.ErrorMessage));
            if (UuidKey.IsCanonical(nodes[i].ID) && !first.TryAdd(UuidKey.Of(nodes[i].ID), i))
            {
                errors.Add($"{place}ID: '{nodes[i].ID}' is also the ID of Nodes[{first[UuidKey.Of(nodes[i].ID)]}].");
            }
        }

        return errors;
    }
}

/// <summary>Validates a node before its registration. Values that are missing are generated.</summary>
internal sealed class NodeValidator : AbstractValidator<Node>
{
    public NodeValidator()
    {
        RuleFor(node => node.ID).Must(id => id.Length == 0 || UuidKey.IsCanonical(id))
            .WithMessage("ID: '{PropertyValue}' is not a valid UUID. Use 36 characters, as in f7476465-4d6e-c0de-26d0-e383c49be941.");
        RuleFor(node => node.Status).Must(status => status.Length == 0 || NodeStatus.IsValid(status))
            .WithMessage((_, status) => Suggestion.NotOneOf("Status", status, NodeStatus.All));
        RuleFor(node => node.SchedulingEligibility).Must(value => value.Length == 0 || NodeEligibility.IsValid(value))
            .WithMessage((_, value) =>
                Suggestion.NotOneOf("SchedulingEligibility", value, [NodeEligibility.Eligible, NodeEligibility.Ineligible]));
        RuleFor(node => node.NodePool).Must(name => name.Length == 0 || NodePoolName.IsValid(name))
            .WithMessage("NodePool: '{PropertyValue}' is not a valid node pool name. Use 1 to 128 letters, digits, - and _.");
        RuleFor(node => node.NodePool).NotEqual(NodePool.All)
            .WithMessage("NodePool: 'all' contains every node already. Use another node pool or leave it out.");
    }
}

/// <summary>Validates a node of an exported state. Unlike a node that registers, it must be complete except for its secret.</summary>
internal sealed class StoredNodeValidator : AbstractValidator<Node>
{
    public StoredNodeValidator()
    {
        Include(new NodeValidator());
        RequireText(node => node.ID, nameof(Node.ID));
        RequireText(node => node.Name, nameof(Node.Name));
        RequireText(node => node.Datacenter, nameof(Node.Datacenter));
        RequireText(node => node.NodePool, nameof(Node.NodePool));
        RequireText(node => node.Status, nameof(Node.Status));
        RequireText(node => node.SchedulingEligibility, nameof(Node.SchedulingEligibility));
        RuleFor(node => node.CreateIndex).Must((node, create) => create > 0 && create <= node.ModifyIndex)
            .WithMessage("CreateIndex: {PropertyValue} is not between 1 and the ModifyIndex.");
        RuleFor(node => node.Events).Must(events => events is null || events.Count <= NodeEvents.Max)
            .WithMessage($"Events: a node can have at most {NodeEvents.Max} events.");
    }

    // NotEmpty would also reject a name of blanks, with which a node can register.
    private void RequireText(Expression<Func<Node, string>> member, string name) =>
        RuleFor(member).Must(text => !string.IsNullOrEmpty(text))
            .WithMessage($"{name}: is missing. A document with an Index must be a complete exported state.");
}
