using NomadNodes.Filtering;
using NomadNodes.Model;
using NomadNodes.Scheduling;

namespace NomadNodes.Jobs;

/// <summary>Constraints, affinities and spreads of a job, a group, a task or a device.</summary>
internal static class PlacementValidation
{
    private const long LargestWeight = 100;

    public static void AddConstraints(ValidationErrors errors, IReadOnlyList<Constraint>? constraints, bool isOfTask = false)
    {
        var number = 0;
        foreach (var constraint in constraints ?? [])
        {
            errors.AddFrame($"Constraint {++number} validation failed", Validate(constraint));
            errors.AddIf(
                isOfTask && constraint.Operand is (Operators.DistinctHosts or Operators.DistinctProperty),
                $"Constraint {number} has disallowed Operand at task level: {constraint.Operand}");
        }
    }

    /// <summary>Nomad: system jobs run everywhere, so they cannot prefer nodes; sysbatch jobs can say it all the same.</summary>
    public static void AddAffinities(ValidationErrors errors, IReadOnlyList<Affinity>? affinities, string type)
    {
        if (type == JobType.System)
        {
            errors.AddIf(affinities is not null, "System jobs may not have an affinity block");
            return;
        }

        AddEachAffinity(errors, affinities);
    }

    public static void AddDeviceRules(ValidationErrors errors, RequestedDevice device)
    {
        var number = 0;
        foreach (var constraint in device.Constraints ?? [])
        {
            var title = $"Constraint {++number} validation failed";
            if (constraint.Operand is Operators.DistinctHosts or Operators.DistinctProperty)
            {
                errors.Add($"{title}: using unsupported operand {GoText.Quote(constraint.Operand)}");
            }
            else
            {
                errors.AddFrame(title, Validate(constraint));
            }
        }

        AddEachAffinity(errors, device.Affinities);
    }

    /// <inheritdoc cref="AddAffinities"/>
    public static void AddSpreads(ValidationErrors errors, IReadOnlyList<Spread>? spreads, string type)
    {
        if (type == JobType.System)
        {
            errors.AddIf(spreads is not null, "System jobs may not have a spread block");
            return;
        }

        var number = 0;
        foreach (var spread in spreads ?? [])
        {
            errors.AddFrame($"Spread {++number} validation failed", Validate(spread));
        }
    }

    private static void AddEachAffinity(ValidationErrors errors, IReadOnlyList<Affinity>? affinities)
    {
        var number = 0;
        foreach (var affinity in affinities ?? [])
        {
            errors.AddFrame($"Affinity {++number} validation failed", Validate(affinity));
        }
    }

    private static ValidationErrors Validate(Constraint constraint)
    {
        var errors = new ValidationErrors();
        var operand = constraint.Operand;
        errors.AddIf(operand.Length == 0, "Missing constraint operand");
        if (operand == Operators.DistinctProperty)
        {
            AddAllowedCount(errors, constraint.RTarget);
        }
        else if (operand is "is_set" or "is_not_set")
        {
            errors.AddIf(constraint.RTarget.Length > 0, $"Operator {GoText.Quote(operand)} does not support an RTarget");
        }
        else if (operand != Operators.DistinctHosts && !AddOperand(errors, operand, constraint.RTarget, isAffinity: false))
        {
            errors.Add($"Unknown constraint type {GoText.Quote(operand)}");
        }

        if (operand != Operators.DistinctHosts && AttributeError(constraint.LTarget) is { } error)
        {
            errors.Add(error);
        }

        return errors;
    }

    private static ValidationErrors Validate(Affinity affinity)
    {
        var errors = new ValidationErrors();
        errors.AddIf(affinity.Operand.Length == 0, "Missing affinity operand");
        errors.AddIf(
            !AddOperand(errors, affinity.Operand, affinity.RTarget, isAffinity: true),
            $"Unknown affinity operator {GoText.Quote(affinity.Operand)}");
        errors.AddIf(affinity.LTarget.Length == 0, "No LTarget provided but is required");
        errors.AddIf(affinity.Weight == 0, "Affinity weight cannot be zero");
        errors.AddIf(
            Math.Abs(affinity.Weight) > LargestWeight,
            $"Affinity weight must be within the range [-{LargestWeight},{LargestWeight}]");
        return errors;
    }

    private static ValidationErrors Validate(Spread spread)
    {
        var errors = new ValidationErrors();
        errors.AddIf(spread.Attribute.Length == 0, "Missing spread attribute");
        errors.AddIf(spread.Weight is <= 0 or > LargestWeight, $"Spread block must have a positive weight from 0 to {LargestWeight}");
        var known = new HashSet<string>(StringComparer.Ordinal);
        foreach (var target in spread.SpreadTarget ?? [])
        {
            errors.AddIf(!known.Add(target.Value), $"Spread target value {GoText.Quote(target.Value)} already defined");
        }

        var sum = (spread.SpreadTarget ?? []).Sum(target => target.Percent);
        errors.AddIf(sum > 100, $"Sum of spread target percentages must not be greater than 100%; got {sum}%");
        return errors;
    }

    /// <summary>Adds what is wrong with the value that an operator compares with.</summary>
    /// <returns>False: the operator is not known.</returns>
    private static bool AddOperand(ValidationErrors errors, string operand, string value, bool isAffinity)
    {
        var block = isAffinity ? "affinity" : "constraint";
        switch (operand)
        {
            case "=" or "==" or "is" or "!=" or "not" or "<" or "<=" or ">" or ">=":
                errors.AddIf(value.Length == 0, $"Operator {GoText.Quote(operand)} requires an RTarget");
                return true;
            case "set_contains" or "set_contains_all" or "set_contains_any":
                errors.AddIf(
                    value.Length == 0,
                    isAffinity ? "Set contains operators require an RTarget" : "Set contains constraint requires an RTarget");
                return true;
            case "regexp":
                errors.AddIf(
                    RegularExpression.ErrorOf(value) is not null,
                    $"Regular expression failed to compile: {RegularExpression.ErrorOf(value)}");
                return true;
            case "version":
                errors.AddIf(
                    VersionConstraint.FirstMalformed(value, strict: false) is not null,
                    $"Version {block} is invalid: malformed constraint: {VersionConstraint.FirstMalformed(value, strict: false)}");
                return true;
            case "semver":
                errors.AddIf(
                    VersionConstraint.FirstMalformed(value, strict: true) is not null,
                    $"Semver {block} is invalid: Malformed constraint: {VersionConstraint.FirstMalformed(value, strict: true)}");
                return true;
            default:
                return false;
        }
    }

    /// <summary>Adds what is wrong with the number of instances that can share a value. Nomad: without one it is 1.</summary>
    private static void AddAllowedCount(ValidationErrors errors, string value)
    {
        if (value.Length == 0)
        {
            return;
        }

        if (GoInt.TryParseUint(value, out var count, out var reason))
        {
            errors.AddIf(count == 0, "Distinct Property must have an allowed count of 1 or greater: 0 < 1");
        }
        else
        {
            errors.Add($"Failed to convert RTarget {GoText.Quote(value)} to uint64: {reason}");
        }
    }

    /// <summary>Null for an attribute that nodes can have, and for a literal, which does not begin with a dollar sign.</summary>
    private static string? AttributeError(string target)
    {
        if (target.Length == 0)
        {
            return "no attribute provided but is required by operator";
        }

        if (!target.StartsWith('$'))
        {
            return null;
        }

        if (!target.StartsWith("${", StringComparison.Ordinal))
        {
            return $"attribute {GoText.Quote(target)} is missing an opening brace";
        }

        if (!target.EndsWith('}'))
        {
            return $"attribute {GoText.Quote(target)} is missing a closing brace";
        }

        return target[2..^1] is "node.unique.id" or "node.unique.name" or "node.datacenter" or "node.class" or "node.pool"
            || HasOpenNames(target[2..^1])
            ? null
            : $"unsupported attribute {GoText.Quote(target)}";
    }

    private static bool HasOpenNames(string name) =>
        name.StartsWith("attr.", StringComparison.Ordinal)
        || name.StartsWith("meta.", StringComparison.Ordinal)
        || name.StartsWith("device.", StringComparison.Ordinal);
}
