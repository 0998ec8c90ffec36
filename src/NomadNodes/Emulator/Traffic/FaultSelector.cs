using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Conditions;
using NomadNodes.Emulator.Faults;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Requests;
using NomadNodes.Emulator.Sweeps;

namespace NomadNodes.Emulator.Traffic;

/// <summary>Selects the fault that decides the response to a request: a sweep's planned failure, or a rule of the test.</summary>
internal sealed class FaultSelector(FaultRules faults, ClusterPoints points, ConditionChanges condition, RequestRecorder recorder)
{
    /// <summary>Returns the fault or null, after it has started the condition or the election that either of the two asks for.</summary>
    public async ValueTask<AppliedFault?> SelectAsync(HttpContext context, ClassifiedRequest request)
    {
        var planned = points.Arrive(context, request);
        if (planned is null && faults.IsEmpty)
        {
            return null;
        }

        var fault = await ChooseAsync(context, request, planned);
        await StartTroubleAsync(context, planned);
        await StartTroubleAsync(context, fault);
        return fault;
    }

    private async ValueTask<AppliedFault?> ChooseAsync(HttpContext context, ClassifiedRequest request, AppliedFault? planned)
    {
        if (planned is null or { Rule.StartsTrouble: true })
        {
            return await MatchRuleAsync(context, request);
        }

        // A match uses up a rule, so the rules are asked only if the planned failure could let a refused request take effect.
        if (planned.Rule.RefusesRequest || !faults.List().Any(count => count.Rule.RefusesRequest))
        {
            return planned;
        }

        var own = await MatchRuleAsync(context, request);
        if (own is not { Rule.RefusesRequest: true })
        {
            own?.Withdraw();
            return planned;
        }

        points.Postpone();
        return own;
    }

    private async ValueTask<AppliedFault?> MatchRuleAsync(HttpContext context, ClassifiedRequest request)
    {
        var token = recorder.TokenOf(context.Request);
        var sent = new ArrivedRequest(0, context.Request.Method, request.Target, [.. context.Request.Headers], token)
        {
            Route = request.Route,
        };
        if (!faults.NeedsBody(sent))
        {
            return faults.Match(request, sent);
        }

        var body = new SentBody(context, entry: null, detectors: null);
        await UnreadBody.TakeAsync(context, body);
        return faults.Match(request, sent, JournalBody.Of(body.Bytes));
    }

    private async ValueTask StartTroubleAsync(HttpContext context, AppliedFault? fault)
    {
        if (fault is not { Rule.StartsTrouble: true })
        {
            return;
        }

        // The start fails if the cluster was reset or is stopping. The request then gets the usual error for that.
        var start = condition.TryStartAsync(fault.Rule);
        await ((Task)start).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (start is { IsCompletedSuccessfully: true, Result: true })
        {
            fault.Confirm();
            if (fault.Rule.Election)
            {
                context.Features.Set(new ElectionAtRequest());
            }
        }
    }
}
