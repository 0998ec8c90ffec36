using FluentValidation;
using NomadNodes.Model;
using NomadNodes.NodePools;
using NomadNodes.Nodes;

namespace NomadNodes.Emulator.Seeding;

/// <summary>Validates an exported state, which must be complete except for secrets.</summary>
internal static class ExportedStateValidation
{
    private static readonly DocumentValidator Document = new();

    public static IReadOnlyList<string> Validate(StateDocument document)
    {
        var nodes = document.Nodes ?? [];
        var pools = document.NodePools ?? [];
        return
        [
            .. document.Fill is null
                ? Array.Empty<string>()
                : ["Fill: is only valid in a seed. Leave it out of an exported state, which has an Index."],
            .. document.Fleet is null
                ? Array.Empty<string>()
                : ["Fleet: is only valid in a seed. Leave it out of an exported state, which has an Index."],
            .. Document.Validate(document).Errors.Select(error => error.ErrorMessage),
            .. DocumentPoolValidation.ValidateStored(pools),
            .. NodeValidation.ValidateStored(nodes),
            .. ValidatePoolsOfNodes(nodes, pools),
            .. ExportedTableValidation.Validate(document),
        ];
    }

    private static IEnumerable<string> ValidatePoolsOfNodes(IReadOnlyList<Node> nodes, IReadOnlyList<NodePool> pools)
    {
        var names = pools.Select(pool => pool.Name).ToHashSet(StringComparer.Ordinal);
        for (var i = 0; i < nodes.Count; i++)
        {
            var name = nodes[i].NodePool;
            if (name.Length > 0 && !names.Contains(name))
            {
                yield return $"Nodes[{i}].NodePool: '{name}' is not among the NodePools.";
            }
        }
    }

    /// <summary>Validates the indexes and the members that exist once.</summary>
    private sealed class DocumentValidator : AbstractValidator<StateDocument>
    {
        // The largest number that every JSON parser can represent exactly.
        private const ulong MaxIndex = (1ul << 53) - 1;

        public DocumentValidator()
        {
            RuleFor(document => document.Index)
                .Must(index => index is > 0 and <= MaxIndex)
                .WithMessage($"Index: {{PropertyValue}} is not between 1 and {MaxIndex}.");
            RuleFor(document => document.Identity).Must(identity => UuidKey.IsCanonical(identity?.ServerID ?? ""))
                .WithMessage("Identity.ServerID: is missing or not a valid UUID.");
            RuleFor(document => document.Identity).Must(identity => UuidKey.IsCanonical(identity?.SigningKeyID ?? ""))
                .WithMessage("Identity.SigningKeyID: is missing or not a valid UUID.");
            RequireIndex(indexes => indexes.Nodes, nameof(StateTableIndexes.Nodes));
            RequireIndex(indexes => indexes.NodePools, nameof(StateTableIndexes.NodePools));
            RequireIndex(indexes => indexes.Allocs, nameof(StateTableIndexes.Allocs));
            RequireIndex(indexes => indexes.Jobs, nameof(StateTableIndexes.Jobs));
            LimitIndex(indexes => indexes.JobSummaries, nameof(StateTableIndexes.JobSummaries));
            LimitIndex(indexes => indexes.Evals, nameof(StateTableIndexes.Evals));
            LimitIndex(indexes => indexes.Deployments, nameof(StateTableIndexes.Deployments));
            LimitIndex(indexes => indexes.Namespaces, nameof(StateTableIndexes.Namespaces));
            LimitIndex(indexes => indexes.Variables, nameof(StateTableIndexes.Variables));
            LimitIndex(indexes => indexes.ScalingPolicies, nameof(StateTableIndexes.ScalingPolicies));
            LimitIndex(indexes => indexes.Services, nameof(StateTableIndexes.Services));
            LimitIndex(indexes => indexes.Plugins, nameof(StateTableIndexes.Plugins));
            RuleFor(document => document.SchedulerConfiguration)
                .Must((document, one) => IsStored(one?.CreateIndex, one?.ModifyIndex, document.Index))
                .WithMessage("SchedulerConfiguration: its indexes are not between 1 and the Index, the CreateIndex first.");
            RuleFor(document => document.SchedulerConfiguration)
                .Must(one =>
                    one?.SchedulerAlgorithm is null or OperatorSchedulerConfiguration.Binpack or OperatorSchedulerConfiguration.Spread)
                .WithMessage("SchedulerConfiguration.SchedulerAlgorithm: is not one of binpack, spread.");
            RuleFor(document => document.AutopilotConfiguration)
                .Must((document, one) => IsStored(one?.CreateIndex, one?.ModifyIndex, document.Index))
                .WithMessage("AutopilotConfiguration: its indexes are not between 1 and the Index, the CreateIndex first.");
            RuleForEach(document => document.Nodes).Must((document, node) => node.ModifyIndex <= (document.TableIndexes?.Nodes ?? MaxIndex))
                .WithMessage("Nodes[{CollectionIndex}].ModifyIndex: is above TableIndexes.Nodes.");
            RuleForEach(document => document.NodePools).Must((document, pool) => pool.ModifyIndex <= document.Index)
                .WithMessage("NodePools[{CollectionIndex}].ModifyIndex: is above the Index.");
        }

        private static bool IsStored(ulong? create, ulong? modify, ulong? last) =>
            create is null || (create > 0 && create <= modify && modify <= last);

        private void RequireIndex(Func<StateTableIndexes, ulong?> member, string name) => RuleFor(document => document.TableIndexes)
            .Must((document, indexes) => indexes is not null && member(indexes) is { } index && index <= document.Index)
            .WithMessage($"TableIndexes.{name}: is missing, or above the Index.");

        private void LimitIndex(Func<StateTableIndexes, ulong?> member, string name) => RuleFor(document => document.TableIndexes)
            .Must((document, indexes) => indexes is null || (member(indexes) ?? 0) <= document.Index)
            .WithMessage($"TableIndexes.{name}: is above the Index.");
    }
}
