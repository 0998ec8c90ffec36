using FluentValidation;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Replacements;

/// <summary>The endpoints that stop the server and start it again on the same address.</summary>
internal static class RestartControlEndpoints
{
    public static readonly ApiError InMemory =
        new(409, "This cluster is in memory, so a restart would lose its state. Start the server with a Data:Directory.");

    private static readonly ApiError Busy = new(409, "The server is starting or stopping. Try again when it responds.");

    public static void MapRestart(this RouteGroupBuilder control)
    {
        control.MapGet("/restart", Show).Describe(() => RestartDocs.Show);
        control.MapPost("/restart", Restart).Describe(() => RestartDocs.Restart);
    }

    private static ControlResult<RestartCount> Show(ServerRestarts restarts) => new RestartCount(restarts.Count);

    private static ControlResult<RestartCount> Restart(ControlBody<RestartRequest> body, ServerRestarts restarts, ServerSettings settings)
    {
        var next = new RestartCount(restarts.Count + 1);
        return settings.Data.Directory.Length == 0 ? InMemory
            : restarts.TryBegin?.Invoke(DurationText.Parse(body.Value.Downtime) ?? TimeSpan.Zero) is true ? next
            : Busy;
    }
}

/// <summary>Connects the control API with what owns the host. It outlives the hosts of a server.</summary>
internal sealed class ServerRestarts
{
    public int Count { get; set; }

    /// <summary>Gets or sets what begins a restart with a downtime. It returns false if the server is restarting or stopping.</summary>
    public Func<TimeSpan, bool>? TryBegin { get; set; }
}

/// <param name="Restarts">The number of restarts since the process has started the server.</param>
internal sealed record RestartCount(int Restarts);

/// <summary>The body of POST /_emulator/restart.</summary>
internal sealed class RestartRequest : IControlRequest<RestartRequest>
{
    public static IValidator<RestartRequest> Rules { get; } = new Validator();

    /// <summary>The real time for which the port is closed.</summary>
    [Duration]
    public string? Downtime { get; set; }

    public static RestartRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) => ControlBody.ParseObject(body, errors, Rules);

    private sealed class Validator : AbstractValidator<RestartRequest>
    {
        public Validator() => RuleFor(request => request.Downtime)
            .Must(time => time is null || DurationText.Parse(time) <= TimeSpan.FromHours(1))
            .WithMessage("Downtime: '{PropertyValue}' is not a valid duration. Use 0s to 1h, such as 500ms.");
    }
}
