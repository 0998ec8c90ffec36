using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using System.Text.RegularExpressions;
using FluentValidation;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Emulator;

/// <summary>Reads request bodies, and responds if they are not valid.</summary>
internal static class ControlBody
{
    // The limit for the initial buffer, because the Content-Length header can be wrong.
    private const int MaxInitialBuffer = 1024 * 1024;

    /// <summary>Reads the whole body. Returns null after an error response if the body is too large.</summary>
    public static async Task<ReadOnlyMemory<byte>?> ReadOrRejectAsync(HttpContext context)
    {
        try
        {
            var buffer = new MemoryStream((int)Math.Min(context.Request.ContentLength ?? 0, MaxInitialBuffer));
            await context.Request.Body.CopyToAsync(buffer);
            return buffer.GetBuffer().AsMemory(0, (int)buffer.Length);
        }
        catch (BadHttpRequestException error) when (error.StatusCode == StatusCodes.Status413PayloadTooLarge)
        {
            await ControlJson.RejectAsync(
                context,
                [$"The body is larger than {LimitOf(context)} bytes. Send a smaller one, or raise the setting Http:Limits:MaxBodyBytes."],
                StatusCodes.Status413PayloadTooLarge);
            return null;
        }
    }

    /// <summary>
    /// Reads a JSON object. Returns null after an error response if it is not valid. A missing body counts as an empty object.
    /// </summary>
    /// <param name="rules">The validation rules that do not depend on the state of the cluster.</param>
    /// <param name="validateState">Adds the validation errors that depend on the state.</param>
    public static async Task<T?> ReadOrRejectAsync<T>(
        HttpContext context, IValidator<T>? rules = null, Action<T, DocumentErrors>? validateState = null)
        where T : class, new()
    {
        if (await ReadOrRejectAsync(context) is not { } body)
        {
            return null;
        }

        var errors = ErrorsOf(context);
        var request = body.IsEmpty ? new T() : CheckedJson.Parse(body, errors, ReadObject<T>);
        if (request is not null && rules is not null)
        {
            errors.AddRange(rules.Validate(request).Errors.Select(error => error.ErrorMessage));
        }

        if (request is not null)
        {
            validateState?.Invoke(request, errors);
        }

        if (errors.Count == 0)
        {
            return request;
        }

        await ControlJson.RejectAsync(context, errors);
        return null;
    }

    /// <summary>The validation errors of what a request sends. The response shows their warnings.</summary>
    public static DocumentErrors ErrorsOf(HttpContext context)
    {
        if (context.Features.Get<DocumentErrors>() is not { } errors)
        {
            errors = [];
            context.Features.Set(errors);
        }

        return errors;
    }

    private static T? ReadObject<T>(JsonElement root, DocumentErrors errors)
        where T : class
    {
        if (root.ValueKind != JsonValueKind.Object)
        {
            errors.Add("The body is not a JSON object.");
            return null;
        }

        var type = (JsonTypeInfo<T>)ControlJson.Options.GetTypeInfo(typeof(T));
        CheckedJson.RejectOthers(root, [.. type.Properties.Where(member => member.Set is not null).Select(member => member.Name)], errors);
        return CheckedJson.Read(root, type, "", errors);
    }

    private static long? LimitOf(HttpContext context) => context.Features.Get<IHttpMaxRequestBodySizeFeature>()?.MaxRequestBodySize;
}

/// <summary>The response to a write.</summary>
/// <param name="Index">The index of the write.</param>
internal sealed record IndexResponse(ulong Index);

/// <summary>The response to a request that cannot be fulfilled.</summary>
/// <param name="Errors">All validation errors.</param>
internal sealed record ErrorsResponse(IReadOnlyList<string> Errors);

/// <summary>Writes the responses of the control API as JSON. The names of members are the same as in Nomad's objects.</summary>
internal static partial class ControlJson
{
    /// <summary>The names of members are written unchanged, and are not case-sensitive when they are read.</summary>
    public static readonly JsonSerializerOptions Options = new()
    {
        PropertyNameCaseInsensitive = true,
        // People read these responses, and no web page includes them, so only necessary characters are escaped.
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        // The resolver must be set, because types are looked up before the first response is written.
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
    };

    public static Task WriteAsync<T>(HttpContext context, T value, int status = StatusCodes.Status200OK)
    {
        context.Response.StatusCode = status;
        if (status == StatusCodes.Status200OK && context.Features.Get<DocumentErrors>() is { Warnings.Count: > 0 } errors)
        {
            return WriteWithWarningsAsync(context, value, errors.Warnings);
        }

        return context.Response.WriteAsJsonAsync(value, Options, "application/json", context.RequestAborted);
    }

    private static Task WriteWithWarningsAsync<T>(HttpContext context, T value, IReadOnlyList<string> warnings)
    {
        var log = context.RequestServices.GetRequiredService<ILoggerFactory>().CreateLogger<ControlEndpoint>();
        foreach (var warning in warnings)
        {
            LogWarning(log, context.Request.Method, context.Request.Path, warning);
        }

        var response = JsonSerializer.SerializeToNode(value, Options)!.AsObject();
        response["Warnings"] = JsonSerializer.SerializeToNode(warnings, Options);
        return context.Response.WriteAsJsonAsync(response, Options, "application/json", context.RequestAborted);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Method} {Path}: {Warning}")]
    private static partial void LogWarning(ILogger logger, string method, PathString path, string warning);

    public static Task WriteIndexAsync(HttpContext context, ulong index) => WriteAsync(context, new IndexResponse(index));

    /// <summary>Responds with all errors as <c>{"Errors": ["…"]}</c>, with status 400 or another one.</summary>
    public static Task RejectAsync(HttpContext context, IReadOnlyList<string> errors, int status = StatusCodes.Status400BadRequest) =>
        WriteAsync(context, new ErrorsResponse(errors), status);

    public static Task RejectAsync(HttpContext context, ApiError error) => RejectAsync(context, [error.Text], error.Status);
}

/// <summary>Validates the names in paths that the caller chooses.</summary>
internal static partial class ControlName
{
    public static async Task<string?> OrRejectAsync(HttpContext context)
    {
        var name = Of(context);
        if (Snapshot().IsMatch(name))
        {
            return name;
        }

        await ControlJson.RejectAsync(
            context,
            [$"'{name}' is not a valid snapshot name. Use up to 128 letters, digits, dots, hyphens and underscores."]);
        return null;
    }

    /// <summary>Returns null after an error response if the name cannot be the first part of a host name.</summary>
    public static async Task<string?> ForHostOrRejectAsync(HttpContext context)
    {
        var name = Of(context);
        if (HostLabel().IsMatch(name))
        {
            return name.ToLowerInvariant();
        }

        await ControlJson.RejectAsync(
            context,
            [
                $"'{name}' is not a valid cluster name. Use up to 63 letters, digits and hyphens, as in a host name, "
                    + "with no hyphen at the start or end.",
            ]);
        return null;
    }

    private static string Of(HttpContext context) => (string)context.Request.RouteValues["name"]!;

    [GeneratedRegex(@"\A[A-Za-z0-9._-]{1,128}\z")]
    private static partial Regex Snapshot();

    [GeneratedRegex(@"\A[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?\z")]
    private static partial Regex HostLabel();
}

internal static class ChoiceRule
{
    /// <summary>The text must be null or the name of an enum value. Letter case is ignored.</summary>
    public static void MustBeChoice<T>(this IRuleBuilder<T, string?> rule, Type type, string member) =>
        rule.Must(text => text is null || ChoiceNames.Parse(type, text) is not null)
            .WithMessage((_, text) => ChoiceNames.ErrorFor(type, member, text!));
}
