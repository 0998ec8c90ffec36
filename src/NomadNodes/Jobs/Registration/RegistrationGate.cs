using NomadNodes.Errors;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Checks whether operators have disabled the registration of jobs.</summary>
internal static class RegistrationGate
{
    /// <summary>Nomad: a management token can still register, dispatch and scale jobs.</summary>
    public static ApiError? Check(WriteTransaction write, bool isOfManagement) =>
        !isOfManagement && write.Scheduling.RejectJobRegistration ? JobErrors.RegistrationDisabled : null;
}
