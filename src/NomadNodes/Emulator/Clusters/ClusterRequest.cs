using FluentValidation;
using NomadNodes.Emulator.Clock;
using NomadNodes.Emulator.Replacements;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Clusters;

/// <summary>The body of POST /_emulator/clusters/:name. Missing members have the values of the server's settings.</summary>
internal sealed class ClusterRequest : ModeRequest
{
    public static IValidator<ClusterRequest> Rules { get; } = new Validator();

    public ClockRequest? Clock { get; set; }

    [Takes("a whole number, such as 0 for any free port")]
    public int? Port { get; set; }

    [Takes("a whole number, such as 100, or 0 for no limit")]
    public long? MaxConnectionsPerClient { get; set; }

    /// <summary>Creates the options. The request must be valid.</summary>
    public NewClusterOptions ToOptions() => new(ToOverrides(), Clock?.ParsedMode, Clock?.Scale, Clock?.ParsedNow, Port, Clock?.ParsedWaits)
    {
        MaxConnectionsPerClient = MaxConnectionsPerClient,
    };

    private sealed class Validator : ModeValidator<ClusterRequest>
    {
        public Validator()
        {
            RuleFor(request => request.Port)
                .Must(port => port is null or (>= 0 and <= 65535))
                .WithMessage("Port: {PropertyValue} is not between 0 (any free port) and 65535.");
            RuleFor(request => request.MaxConnectionsPerClient)
                .Must(limit => limit is null or >= 0)
                .WithMessage("MaxConnectionsPerClient: {PropertyValue} is negative. Use 1 or more, or 0 for no limit.");
            When(request => request.Clock is not null, () =>
            {
                RuleFor(request => request.Clock!).SetValidator(ClockRequest.Rules).OverridePropertyName("Clock");
                RuleFor(request => request.Clock!.Now).Null().When(request => request.Clock!.ParsedMode is not ClockMode.Manual)
                    .WithMessage("Now: is only valid with the Mode manual. Other clocks start at the real time.");
            });
        }
    }
}
