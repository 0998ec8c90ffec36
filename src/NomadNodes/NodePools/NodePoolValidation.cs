using System.Text;
using FluentValidation;
using NomadNodes.Model;

namespace NomadNodes.NodePools;

/// <summary>Validates the node pools of a document. Each error contains the position of the node pool.</summary>
internal static class NodePoolValidation
{
    private static readonly SentValidator Sent = new();
    private static readonly StoredValidator Stored = new();

    /// <summary>Validates the node pools of a seed.</summary>
    public static IReadOnlyList<string> ValidateSent(IReadOnlyList<NodePool> pools) => Validate(pools, Sent);

    /// <summary>Validates the node pools of an exported state, which must contain the built-in ones.</summary>
    public static IReadOnlyList<string> ValidateStored(IReadOnlyList<NodePool> pools)
    {
        var missing = NodePool.BuiltIn.Where(one => pools.All(pool => pool.Name != one.Name));
        return
        [
            .. Validate(pools, Stored),
            .. missing.Select(one => $"NodePools: '{one.Name}' is missing. Every exported state contains it."),
        ];
    }

    private static List<string> Validate(IReadOnlyList<NodePool> pools, IValidator<NodePool> rules)
    {
        var errors = new List<string>();
        var names = new HashSet<string>(StringComparer.Ordinal);
        for (var i = 0; i < pools.Count; i++)
        {
            errors.AddRange(rules.Validate(pools[i]).Errors.Select(error => $"NodePools[{i}].{error.ErrorMessage}"));
            if (!names.Add(pools[i].Name))
            {
                errors.Add($"NodePools[{i}].Name: '{pools[i].Name}' is a duplicate.");
            }
        }

        return errors;
    }

    private class PoolValidator : AbstractValidator<NodePool>
    {
        private const int MaxDescriptionBytes = 256;

        protected PoolValidator()
        {
            RuleFor(pool => pool.Name).Must(NodePoolName.IsValid)
                .WithMessage("Name: '{PropertyValue}' is not a valid node pool name. Use 1 to 128 letters, digits, - and _.");
            RuleFor(pool => pool.Description).Must(text => Encoding.UTF8.GetByteCount(text) <= MaxDescriptionBytes)
                .WithMessage($"Description: is longer than {MaxDescriptionBytes} bytes.");
        }
    }

    private sealed class SentValidator : PoolValidator
    {
        public SentValidator() => RuleFor(pool => pool.IsBuiltIn).Equal(false)
            .WithMessage(pool => $"Name: '{pool.Name}' is built in and cannot be changed.");
    }

    private sealed class StoredValidator : PoolValidator
    {
        public StoredValidator() => RuleFor(pool => pool.CreateIndex).Must((pool, create) => create > 0 && create <= pool.ModifyIndex)
            .WithMessage("CreateIndex: {PropertyValue} is not between 1 and the ModifyIndex.");
    }
}
