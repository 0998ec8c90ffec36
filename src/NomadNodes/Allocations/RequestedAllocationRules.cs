using System.Linq.Expressions;
using FluentValidation;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Allocations;

/// <summary>Validates requests to create allocations. Each error contains the position of the request.</summary>
internal static class RequestedAllocationRules
{
    private static readonly RequestedAllocationValidator Own = new();

    /// <param name="requests">The requests. Each can refer to the job of an earlier one.</param>
    /// <param name="existing">The existing jobs, nodes and allocations.</param>
    /// <param name="place">The name of the list in error messages, or an empty string for a single allocation.</param>
    public static IReadOnlyList<string> Validate(IReadOnlyList<RequestedAllocation> requests, ExistingRecords existing, string place)
    {
        var errors = new List<string>();
        var jobs = new Dictionary<JobKey, Job>();
        var ids = new HashSet<UuidKey>();
        for (var i = 0; i < requests.Count; i++)
        {
            var at = place.Length == 0 ? "" : $"{place}[{i}].";
            var own = Own.Validate(requests[i]).Errors;
            errors.AddRange(
                own.Count > 0
                    ? own.Select(error => at + error.ErrorMessage)
                    : ErrorsBetween(requests[i], existing, jobs, ids).Select(error => at + error));
        }

        return errors;
    }

    private static IEnumerable<string> ErrorsBetween(
        RequestedAllocation request, ExistingRecords existing, Dictionary<JobKey, Job> jobs, HashSet<UuidKey> ids)
    {
        var key = request.Key;
        if (request.Job is { } sent && (existing.FindJob(key) is not null || !jobs.TryAdd(key, sent)) && !request.JobMayExist)
        {
            yield return $"Job: '{key.ID}' exists already. Leave out Job and send only its JobID.";
        }

        if ((jobs.GetValueOrDefault(key) ?? existing.FindJob(key)) is not { } job)
        {
            yield return $"JobID: the job '{key.ID}' does not exist in the namespace '{key.Namespace}'.";
        }
        else if (GroupError(request, job) is { } error)
        {
            yield return error;
        }

        if (!existing.HasNode(UuidKey.Of(request.Given.NodeID)))
        {
            yield return $"NodeID: the node '{request.Given.NodeID}' does not exist.";
        }

        if (request.Given.ID.Length == 0)
        {
            yield break;
        }

        var id = UuidKey.Of(request.Given.ID);
        if (existing.HasAllocation(id))
        {
            yield return $"ID: '{request.Given.ID}' exists already.";
        }
        else if (!ids.Add(id))
        {
            yield return $"ID: '{request.Given.ID}' is a duplicate.";
        }
    }

    private static string? GroupError(RequestedAllocation request, Job job)
    {
        if (request.GroupOf(request.VersionOf(job)) is not null)
        {
            return null;
        }

        var groups = string.Join(", ", (job.TaskGroups ?? []).Select(group => group.Name));
        return request.Given.TaskGroup.Length == 0
            ? $"TaskGroup: is missing. Use one of {groups}."
            : $"TaskGroup: '{request.Given.TaskGroup}' is not a group of the job '{job.ID}'. Use one of {groups}.";
    }
}

/// <summary>Validates a request without looking at the state.</summary>
internal sealed class RequestedAllocationValidator : AbstractValidator<RequestedAllocation>
{
    private static readonly string[] ClientStatuses =
    [
        AllocClientStatus.Pending, AllocClientStatus.Running, AllocClientStatus.Complete,
        AllocClientStatus.Failed, AllocClientStatus.Lost, AllocClientStatus.Unknown,
    ];

    private static readonly string[] DesiredStatuses = [AllocDesiredStatus.Run, AllocDesiredStatus.Stop, AllocDesiredStatus.Evict];

    public RequestedAllocationValidator()
    {
        RuleFor(request => request.Given.NodeID)
            .Must(static id => UuidKey.IsCanonical(id))
            .WithMessage("NodeID: is missing or not a valid UUID.");
        RuleFor(request => request.Given.JobID)
            .NotEmpty()
            .When(request => request.Job is null)
            .WithMessage("JobID: is missing. Send the ID of a job.");
        RuleFor(request => request.Given.JobID)
            .Must((request, id) => id.Length == 0 || id == request.Job!.ID)
            .When(request => request.Job is not null)
            .WithMessage("JobID: '{PropertyValue}' is not the ID of the Job.");
        RuleForId(request => request.Given.ID, nameof(Allocation.ID));
        RuleForId(request => request.Given.EvalID, nameof(Allocation.EvalID));
        RuleForId(request => request.Given.DeploymentID, nameof(Allocation.DeploymentID));
        RuleForId(request => request.Given.PreviousAllocation, nameof(Allocation.PreviousAllocation));
        RuleForStatus(request => request.Given.ClientStatus, nameof(Allocation.ClientStatus), ClientStatuses);
        RuleForStatus(request => request.Given.DesiredStatus, nameof(Allocation.DesiredStatus), DesiredStatuses);
    }

    private void RuleForId(Expression<Func<RequestedAllocation, string>> member, string name) =>
        RuleFor(member)
            .Must(id => id.Length == 0 || UuidKey.IsCanonical(id))
            .WithMessage($"{name}: '{{PropertyValue}}' is not a valid UUID.");

    private void RuleForStatus(Expression<Func<RequestedAllocation, string>> member, string name, string[] known) =>
        RuleFor(member)
            .Must(status => status.Length == 0 || known.Contains(status))
            .WithMessage((_, status) => Suggestion.NotOneOf(name, status, known));
}

/// <summary>Finds the records that a request to create an allocation refers to.</summary>
internal sealed record ExistingRecords(Func<JobKey, Job?> FindJob, Func<UuidKey, bool> HasNode, Func<UuidKey, bool> HasAllocation)
{
    public static ExistingRecords Of(WriteTransaction write) =>
        new(write.Jobs.Find, key => write.Nodes.Find(key) is not null, key => write.Allocs.Find(key) is not null);
}
