using NomadNodes.Acl;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator.Seeding;

/// <summary>Validates the records of an exported state with their indexes. Nodes and node pools have separate rules.</summary>
internal static class ExportedTableValidation
{
    // Missing table indexes are reported as a separate error.
    private static readonly StateTableIndexes Unlimited = new()
    {
        Jobs = ulong.MaxValue,
        JobSummaries = ulong.MaxValue,
        Allocs = ulong.MaxValue,
        Evals = ulong.MaxValue,
        Deployments = ulong.MaxValue,
        Namespaces = ulong.MaxValue,
        Variables = ulong.MaxValue,
        ScalingPolicies = ulong.MaxValue,
        Services = ulong.MaxValue,
    };

    public static IEnumerable<string> Validate(StateDocument document)
    {
        var indexes = document.TableIndexes ?? Unlimited;
        var jobs = document.Jobs ?? [];
        var known = jobs.Select(job => new JobKey(job.Namespace, job.ID)).ToHashSet();
        return
        [
            .. Validate(
                "Jobs",
                jobs,
                Schemas.Jobs.IndexesOf,
                indexes.Jobs,
                job => DocumentRules.JobError(job.Namespace, job.ID),
                job => (job.Namespace, job.ID)),
            .. Validate(
                "JobSummaries",
                document.JobSummaries,
                Schemas.JobSummaries.IndexesOf,
                indexes.JobSummaries,
                one => MissingJobError(one.JobID, one.Namespace, known),
                one => (one.Namespace, one.JobID)),
            .. Validate(
                "JobHistories",
                document.JobHistories,
                Schemas.JobHistories.IndexesOf,
                indexes.Jobs,
                one => MissingJobError(one.JobID, one.Namespace, known),
                one => (one.Namespace, one.JobID)),
            .. Validate(
                "JobSubmissions",
                document.JobSubmissions,
                Schemas.JobSubmissions.IndexesOf,
                document.Index,
                one => MissingJobError(one.JobID, one.Namespace, known),
                one => (one.Namespace, one.JobID)),
            .. Validate(
                "ScalingPolicies",
                document.ScalingPolicies,
                Schemas.ScalingPolicies.IndexesOf,
                indexes.ScalingPolicies,
                one => IdError(one.ID) ?? TargetError(one, known),
                one => one.ID),
            .. Validate(
                "ScalingEvents",
                document.ScalingEvents,
                Schemas.ScalingEvents.IndexesOf,
                document.Index,
                one => MissingJobError(one.JobID, one.Namespace, known),
                one => (one.Namespace, one.JobID)),
            .. Validate("Services", document.Services, Schemas.Services.IndexesOf, indexes.Services, ServiceError, one => one.ID),
            .. Validate("Allocs", document.Allocs, Schemas.Allocs.IndexesOf, indexes.Allocs, AllocError, alloc => UuidKey.Of(alloc.ID)),
            .. Validate(
                "Evals",
                document.Evals,
                Schemas.Evals.IndexesOf,
                indexes.Evals,
                one => IdError(one.ID) ?? DocumentRules.JobError(one.Namespace, one.JobID),
                one => UuidKey.Of(one.ID)),
            .. Validate(
                "Deployments",
                document.Deployments,
                Schemas.Deployments.IndexesOf,
                indexes.Deployments,
                one => IdError(one.ID) ?? DocumentRules.JobError(one.Namespace, one.JobID),
                one => UuidKey.Of(one.ID)),
            .. Validate(
                "Namespaces",
                document.Namespaces,
                Schemas.Namespaces.IndexesOf,
                indexes.Namespaces,
                DocumentRules.NamespaceError,
                ns => ns.Name),
            .. document.Namespaces?.Any(ns => ns.Name == Namespace.Default) == false
                ? [$"Namespaces: '{Namespace.Default}' is missing. Every exported state contains it."]
                : Array.Empty<string>(),
            .. Validate(
                "Variables",
                document.Variables,
                Schemas.Variables.IndexesOf,
                indexes.Variables,
                DocumentRules.VariableError,
                Schemas.Variables.KeyOf),
            .. document.ACL is { } acl ? ExportedAclValidation.Validate(acl, document.Index!.Value) : [],
        ];
    }

    /// <summary>Validates the records of a table.</summary>
    /// <param name="place">The name of the list in the document.</param>
    /// <param name="records">The records, or null if there are none.</param>
    /// <param name="indexesOf">Gets the indexes of a record.</param>
    /// <param name="tableIndex">The index of the table, or null if it is missing.</param>
    /// <param name="errorOf">Gets the first error of a record, which begins with the name of a member, or null.</param>
    /// <param name="keyOf">Gets the key of a record that has no such error.</param>
    private static IEnumerable<string> Validate<T, TKey>(
        string place,
        IReadOnlyList<T>? records,
        Func<T, (ulong Create, ulong Modify)> indexesOf,
        ulong? tableIndex,
        Func<T, string?> errorOf,
        Func<T, TKey> keyOf)
        where TKey : notnull
    {
        var first = new Dictionary<TKey, int>();
        for (var i = 0; i < (records?.Count ?? 0); i++)
        {
            var record = records![i];
            var (create, modify) = indexesOf(record);
            if (errorOf(record) is { } error)
            {
                yield return $"{place}[{i}].{error}";
            }
            else if (!first.TryAdd(keyOf(record), i))
            {
                yield return $"{place}[{i}]: has the same ID as {place}[{first[keyOf(record)]}].";
            }

            if (create == 0 || create > modify)
            {
                yield return $"{place}[{i}].CreateIndex: {create} is not between 1 and the ModifyIndex.";
            }

            if (modify > (tableIndex ?? 0))
            {
                yield return $"{place}[{i}].ModifyIndex: is above TableIndexes.{place}.";
            }
        }
    }

    private static string? MissingJobError(string id, string ns, HashSet<JobKey> jobs) =>
        jobs.Contains(new(ns, id)) ? null : $"JobID: '{id}' of the namespace '{ns}' is not among the Jobs.";

    private static string? TargetError(ScalingPolicy policy, HashSet<JobKey> jobs) =>
        MissingJobError(policy.JobID, policy.Namespace, jobs) is null ? null : "Target: does not name one of the Jobs.";

    private static string? ServiceError(ServiceRegistration service) =>
        service.ID.Length == 0 ? "ID: is missing."
        : UuidKey.IsCanonical(service.AllocID) ? DocumentRules.JobError(service.Namespace, service.JobID)
        : "AllocID: is missing or not a valid UUID.";

    private static string? AllocError(Allocation alloc) =>
        IdError(alloc.ID)
        ?? (UuidKey.IsCanonical(alloc.NodeID) ? null : "NodeID: is missing or not a valid UUID.")
        ?? DocumentRules.JobError(alloc.Namespace, alloc.JobID)
        ?? (alloc.Job is null
            ? "Job: is missing. In an exported state, every allocation contains the job version that was scheduled."
            : null);

    private static string? IdError(string id) => UuidKey.IsCanonical(id) ? null : "ID: is missing or not a valid UUID.";
}

/// <summary>Validates the ACL objects of an exported state.</summary>
internal static class ExportedAclValidation
{
    /// <param name="acl">The ACL objects.</param>
    /// <param name="index">The index of the state.</param>
    public static IReadOnlyList<string> Validate(StateAcl acl, ulong index) =>
    [
        .. ValidateIndexes(acl, index),
        .. DocumentRules.DuplicatesIn(acl),
        .. (acl.Policies ?? []).SelectMany((policy, i) => AclPolicyRules.Validate(policy).Select(error => $"ACL.Policies[{i}]: {error}.")),
        .. (acl.Roles ?? []).SelectMany((role, i) => AclPolicyRules.Validate(role).Select(error => $"ACL.Roles[{i}]: {error}.")),
        .. DocumentRules.ValidateLogins(acl),
        .. (acl.Tokens ?? []).SelectMany((token, i) => Validate(token).Select(error => $"ACL.Tokens[{i}].{error}")),
    ];

    private static IEnumerable<string> ValidateIndexes(StateAcl acl, ulong index)
    {
        (string Name, ulong Value)[] indexes =
        [
            (nameof(acl.BootstrapIndex), acl.BootstrapIndex),
            (nameof(acl.PoliciesIndex), acl.PoliciesIndex),
            (nameof(acl.TokensIndex), acl.TokensIndex),
            (nameof(acl.RolesIndex), acl.RolesIndex),
            (nameof(acl.AuthMethodsIndex), acl.AuthMethodsIndex),
            (nameof(acl.BindingRulesIndex), acl.BindingRulesIndex),
        ];
        return indexes.Where(one => one.Value > index).Select(one => $"ACL.{one.Name}: is above the Index.");
    }

    private static IEnumerable<string> Validate(ACLToken token)
    {
        if (!UuidKey.IsCanonical(token.AccessorID))
        {
            yield return "AccessorID: is not a valid UUID.";
        }

        if (token.SecretID.Length > 0 && !UuidKey.IsCanonical(token.SecretID))
        {
            yield return "SecretID: is not a valid UUID.";
        }

        if (token.Type is not (ACLToken.Client or ACLToken.Management))
        {
            yield return "Type: is not one of client, management.";
        }
    }
}
