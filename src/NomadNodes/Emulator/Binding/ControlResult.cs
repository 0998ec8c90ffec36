using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using NomadNodes.Errors;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Binding;

/// <summary>The result of a control call: an object with the warnings about the request's body, or errors.</summary>
internal sealed class ControlResult<T> : IResult
{
    private T? _value;
    private ControlError? _error;

    public static implicit operator ControlResult<T>(T value) => new() { _value = value };

    public static implicit operator ControlResult<T>(ControlError error) => new() { _error = error };

    public static implicit operator ControlResult<T>(ApiError error) => new ControlError(error);

    public Task ExecuteAsync(HttpContext httpContext) =>
        _error is not null ? _error.ExecuteAsync(httpContext)
        : httpContext.Features.Get<DocumentErrors>() is { Warnings.Count: > 0 } errors
            ? ControlResult.WriteAsync(httpContext, ControlResult.WithWarnings(httpContext, _value, errors.Warnings))
            : ControlResult.WriteAsync(httpContext, _value);
}

/// <summary>The result of a control call that cannot be fulfilled: <c>{"Errors": ["…"]}</c>.</summary>
internal sealed class ControlError(IReadOnlyList<string> errors, int status = StatusCodes.Status400BadRequest) : IResult
{
    public ControlError(ApiError error)
        : this([error.Text], error.Status)
    {
    }

    private string? Explanation { get; init; }

    /// <summary>Creates the response to a check that has failed. Its lines have names from users, and reach a terminal.</summary>
    /// <param name="explanation">Printable lines about the run, or an empty text.</param>
    public static ControlError Unmet(IReadOnlyList<string> lines, string explanation) =>
        new([.. lines.Select(PrintableText.Escape)], StatusCodes.Status417ExpectationFailed)
        {
            Explanation = explanation.Length == 0 ? null : explanation,
        };

    public Task ExecuteAsync(HttpContext httpContext)
    {
        httpContext.Response.StatusCode = status;
        return ControlResult.WriteAsync(httpContext, new ErrorsResponse(errors) { Explanation = Explanation });
    }
}

internal static partial class ControlResult
{
    public static ControlResult<TResponse> ToResult<T, TResponse>(this Outcome<T> outcome, Func<T, TResponse> respond) =>
        outcome.Succeeded(out var value, out var error) ? respond(value) : error;

    public static ControlResult<IndexResponse> ToResult(this Outcome<ulong> outcome) => outcome.ToResult(index => new IndexResponse(index));

    internal static Task WriteAsync<T>(HttpContext context, T value) =>
        context.Response.WriteAsJsonAsync(value, ControlJson.Options, "application/json", context.RequestAborted);

    internal static JsonObject WithWarnings<T>(HttpContext context, T value, IReadOnlyList<string> warnings)
    {
        var log = context.RequestServices.GetRequiredService<ILogger<ControlEndpoint>>();
        foreach (var warning in warnings)
        {
            LogWarning(log, context.Request.Method, context.Request.Path, warning);
        }

        var response = JsonSerializer.SerializeToNode(value, ControlJson.Options)!.AsObject();
        response["Warnings"] = JsonSerializer.SerializeToNode(warnings, ControlJson.Options);
        return response;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Method} {Path}: {Warning}")]
    private static partial void LogWarning(ILogger logger, string method, PathString path, string warning);
}

/// <summary>The response to a write.</summary>
/// <param name="Index">The index of the write.</param>
internal sealed record IndexResponse(ulong Index);

/// <summary>The response to a request that cannot be fulfilled.</summary>
/// <param name="Errors">All validation errors.</param>
internal sealed record ErrorsResponse(IReadOnlyList<string> Errors)
{
    /// <summary>
    /// For a check that has failed: the applied faults and conditions, the failed requests, the watches that were not opened again, and
    /// the warnings and hints, as lines for a person. It is left out if there are none.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Explanation { get; init; }
}
