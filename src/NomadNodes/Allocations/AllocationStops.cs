using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Allocations;

/// <summary>Stops single allocations. The scheduler handles them as during a drain.</summary>
internal sealed class AllocationStops(StateStore store, Func<Guid> newId, CurrentMode mode)
{
    /// <summary>Gets the namespace of an allocation, or null if it does not exist.</summary>
    public string? NamespaceOf(string id) => UuidKey.OfOrNull(id) is { } key ? store.Current.Allocs.Find(key)?.Record.Namespace : null;

    /// <param name="id">The full ID.</param>
    /// <param name="noShutdownDelay">Whether the tasks are stopped without their shutdown delay.</param>
    /// <param name="reschedule">Whether the reschedule policy decides about the replacement of a batch allocation.</param>
    public Task<Outcome<AllocationStopResponse>> StopAsync(string id, bool noShutdownDelay, bool reschedule = false) =>
        store.WriteAsync<Outcome<AllocationStopResponse>>(write =>
        {
            if (!UuidKey.TryParse(id, out var key, out var reason))
            {
                return AllocationErrors.LookupFailed(reason);
            }

            if (key is not { } known || write.Allocs.Find(known) is not { Job: { } job } alloc)
            {
                return AllocationErrors.NotFoundOnStop;
            }

            var index = write.NextIndex();
            var stopped = alloc with
            {
                DesiredTransition = alloc.DesiredTransition with
                {
                    Migrate = true,
                    Reschedule = mode.ApiVersion.Has(VersionRules.StopDoesNotSetReschedule) && !reschedule
                        ? alloc.DesiredTransition.Reschedule
                        : reschedule,
                    NoShutdownDelay = noShutdownDelay,
                },
                ModifyIndex = index,
                AllocModifyIndex = index,
                // Nomad: the delay of a rescheduling counts from the last change before the stop.
                ModifyTime = reschedule ? alloc.ModifyTime : write.Now.ToUnixNanoseconds(),
            };
            write.Allocs.Put(stopped, index);
            write.Events.Allocation(EventType.AllocationUpdateDesiredStatus, stopped);
            var eval = NewEvaluation.Of(newId().ToString(), job, EvalTrigger.AllocStop, index, write.Now) with
            {
                JobModifyIndex = job.ModifyIndex,
            };
            NewEvaluation.Store(write, eval, EventType.AllocationUpdateDesiredStatus);
            return new AllocationStopResponse(eval.ID, index);
        });
}

/// <summary>The response of a request to stop an allocation.</summary>
/// <param name="EvalID">The ID of the job's evaluation.</param>
/// <param name="Index">The index of the write.</param>
internal sealed record AllocationStopResponse(string EvalID, ulong Index) : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("EvalID"u8, EvalID);
        w.Member("Index"u8, Index);
        w.EndObject();
    }
}
