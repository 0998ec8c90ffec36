using FluentValidation;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>The endpoints of the cluster's clock under /_emulator/clock.</summary>
internal static class ClockControl
{
    public static void MapClock(this IEndpointRouteBuilder control, ClusterServices cluster, ClockDriver driver)
    {
        var clock = control.MapGroup("/clock");
        clock.MapGet("/", context => ControlJson.WriteAsync(context, Describe(driver))).Describe(() => ClockDocs.Show);
        clock.MapPut("/", context => ChangeAsync(context, cluster.Store, driver)).Describe(() => ClockDocs.Change);
        clock.MapPost("/advance", context => AdvanceAsync(context, cluster.Store, driver)).Describe(() => ClockDocs.Advance);
    }

    /// <summary>Gets the clock in the form of the responses.</summary>
    public static object Describe(ClockDriver driver) =>
        new { Mode = ModeOf(driver), driver.Clock.Scale, Now = driver.Clock.GetUtcNow(), Next = driver.Clock.NextDue };

    private static async Task ChangeAsync(HttpContext context, StateStore store, ClockDriver driver)
    {
        if (await ControlBody.ReadOrRejectAsync(context, ClockRequest.Rules) is not { } request)
        {
            return;
        }

        await store.WaitForWritesAsync();
        await RespondAsync(
            context, store, driver, await driver.ChangeAsync(request.ParsedMode, request.Scale, request.ParsedNow, context.RequestAborted));
    }

    private static async Task AdvanceAsync(HttpContext context, StateStore store, ClockDriver driver)
    {
        if (await ControlBody.ReadOrRejectAsync(context, AdvanceRequest.Rules) is not { } request)
        {
            return;
        }

        await store.WaitForWritesAsync();
        // Without a limit, and with nothing due, the clock stays where it is.
        var by = request.By is not null ? request.ParsedBy
            : driver.Clock.NextDue is { } next ? next - driver.Clock.GetUtcNow() : TimeSpan.Zero;
        await RespondAsync(context, store, driver, await driver.AdvanceAsync(by, context.RequestAborted, toNext: request.To is not null));
    }

    private static Task RespondAsync(HttpContext context, StateStore store, ClockDriver driver, Outcome<DateTimeOffset> outcome) =>
        outcome.Succeeded(out var now, out var error)
            ? ControlJson.WriteAsync(context, new { store.Current.Index, Mode = ModeOf(driver), driver.Clock.Scale, Now = now })
            : ControlJson.RejectAsync(context, error);

    private static string ModeOf(ClockDriver driver) =>
        driver.Clock.IsFollowing ? "provider" : driver.Clock.Mode.ToString().ToLowerInvariant();
}

/// <summary>The body of PUT /_emulator/clock. Missing members do not change.</summary>
internal sealed class ClockRequest
{
    public static IValidator<ClockRequest> Rules { get; } = new Validator();

    public string? Mode { get; set; }

    public double? Scale { get; set; }

    public string? Now { get; set; }

    public ClockMode? ParsedMode => Mode is null ? null : (ClockMode?)ChoiceNames.Parse(typeof(ClockMode), Mode);

    public DateTimeOffset? ParsedNow => Now is not null && Timestamp.TryParse(Now, out var time) ? time.ToDateTimeOffset() : null;

    private sealed class Validator : AbstractValidator<ClockRequest>
    {
        public Validator()
        {
            RuleFor(request => request.Mode).MustBeChoice(typeof(ClockMode), nameof(Mode));
            RuleFor(request => request.Scale).Must(scale => scale is null || SettingsCheck.IsScale(scale.Value))
                .WithMessage($"Scale: {{PropertyValue}} is not {SettingsCheck.ScaleRange}.");
            RuleFor(request => request.Now).Must(now => now is null || Timestamp.TryParse(now, out _))
                .WithMessage("Now: '{PropertyValue}' is not a valid time. Write it as 2026-01-01T00:00:00Z.");
        }
    }
}

/// <summary>The body of POST /_emulator/clock/advance.</summary>
internal sealed class AdvanceRequest
{
    private const string Next = "next";

    public static IValidator<AdvanceRequest> Rules { get; } = new Validator();

    public string? By { get; set; }

    /// <summary>"next": the time at which something happens next.</summary>
    public string? To { get; set; }

    /// <summary>Gets the duration. The request must be valid.</summary>
    public TimeSpan ParsedBy => DurationText.Parse(By) ?? TimeSpan.Zero;

    private sealed class Validator : AbstractValidator<AdvanceRequest>
    {
        public Validator()
        {
            RuleFor(request => request.By)
                .Must(by => DurationText.Parse(by) is not null)
                .When(request => request.To is null || request.By is not null)
                .WithMessage((_, by) => ErrorFor(by));
            RuleFor(request => request.To)
                .Must(to => to is null or Next)
                .WithMessage("To: '{PropertyValue}' is not known. Use next, or By with a duration.");
        }

        private static string ErrorFor(string? by)
        {
            if (by is null)
            {
                return "By: is missing. Use 500ms, 90s or 1h30m.";
            }

            return GoDuration.TryParse(by, out _, out _)
                ? $"By: '{by}' is negative. Use 0s or more."
                : $"By: '{by}' is not a valid duration. Use 500ms, 90s or 1h30m.";
        }
    }
}

/// <summary>The API document of the endpoints of the clock.</summary>
internal static class ClockDocs
{
    private const string Changed = """{"Index": 22, "Mode": "manual", "Scale": 1, "Now": "2026-01-01T00:01:30+00:00"}""";

    public static readonly EndpointDoc Show = ControlDocs.Call(
        "Show the cluster's clock",
        "Mode is real, scaled or manual, or provider if the clock follows the TimeProvider of a .NET test.",
        null,
        ControlDocs.Response("The clock.", """{"Mode": "manual", "Scale": 1, "Now": "2026-01-01T00:00:00+00:00"}"""));

    public static readonly EndpointDoc Change = ControlDocs.Call(
        "Set the clock",
        "Members that are left out do not change. The clock advances to a later Now. An earlier Now is rejected with 400. "
            + "A reset restores the server's settings.",
        new BodyDoc(
            "How time passes: real, scaled (Scale times faster) or manual.",
            new Example("""{"Mode": "scaled", "Scale": 60}""", typeof(ClockRequest))),
        ControlDocs.Response("The clock, and the cluster's index.", Changed),
        "Mode: 'fast' is not one of real, scaled, manual.");

    public static readonly EndpointDoc Advance = ControlDocs.Call(
        "Advance the clock",
        "Everything that is due until then happens in order and is complete when the call returns. 0s completes what is due now.",
        new BodyDoc("A duration, such as 500ms, 90s or 1h30m.", new Example("""{"By": "90s"}""", typeof(AdvanceRequest))),
        ControlDocs.Response("The clock, and the cluster's index.", Changed),
        "By: 'soon' is not a valid duration. Use 500ms, 90s or 1h30m.");
}
