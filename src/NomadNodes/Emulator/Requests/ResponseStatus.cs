using Microsoft.AspNetCore.Http;

namespace NomadNodes.Emulator.Requests;

internal static class ResponseStatus
{
    /// <summary>Gets whether a status is that of a successful write. The deletion of a variable has 204, and not 200.</summary>
    public static bool IsSuccess(int? status) => status is >= StatusCodes.Status200OK and < StatusCodes.Status300MultipleChoices;
}
