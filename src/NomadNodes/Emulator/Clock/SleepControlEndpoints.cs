using FluentValidation;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Clock;

/// <summary>The endpoint with which a service in any language sleeps on the cluster's clock.</summary>
internal static class SleepControlEndpoints
{
    public static void MapSleep(this RouteGroupBuilder control) =>
        control.MapPost("/clock/sleep", SleepAsync).Describe(() => ClockDocs.Sleep);

    private static async Task<ControlResult<SleepResponse>> SleepAsync(
        ControlBody<SleepRequest> body, Sleepers sleepers, SimulatedClock clock, ClusterLifetime lifetime, CancellationToken aborted)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(aborted, lifetime.Stopping);
        try
        {
            var hasPassed = await sleepers.SleepAsync(body.Value.ParsedBy, ended.Token);
            return new SleepResponse(clock.GetUtcNow(), Interrupted: !hasPassed);
        }
        catch (OperationCanceledException) when (!aborted.IsCancellationRequested)
        {
            return ClockErrors.Stopping;
        }
    }
}

/// <summary>The body of POST /_emulator/clock/sleep.</summary>
internal sealed class SleepRequest : IControlRequest<SleepRequest>
{
    private static readonly Validator Rules = new();

    [Duration]
    public string? By { get; set; }

    /// <summary>Gets the duration. The request must be valid.</summary>
    public TimeSpan ParsedBy => DurationText.Parse(By) ?? TimeSpan.Zero;

    public static SleepRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) => ControlBody.ParseObject(body, errors, Rules);

    private sealed class Validator : AbstractValidator<SleepRequest>
    {
        public Validator() => RuleFor(request => request.By)
            .Must(by => DurationText.Parse(by) <= ClockDriver.Longest)
            .WithMessage((_, by) => by is null
                ? "By: is missing. Use 500ms, 90s or 1h30m."
                : $"By: '{by}' is not a valid duration. Use 0s to {ClockDriver.Longest.TotalHours}h, such as 5m.");
    }
}

/// <param name="Now">The cluster's time.</param>
/// <param name="Interrupted">Whether a reset has ended the sleep before its time.</param>
internal sealed record SleepResponse(DateTimeOffset Now, bool Interrupted);
