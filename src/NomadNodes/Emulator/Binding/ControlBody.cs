using System.Text.Json;
using FluentValidation;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Binding;

/// <summary>A type of request body that can be read and validated without the state of the cluster.</summary>
internal interface IControlRequest<TSelf>
    where TSelf : class
{
    /// <returns>The request. If there are errors, it can be null and must not be used.</returns>
    static abstract TSelf? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors);
}

/// <summary>The valid body of a control call. For any other body, the response lists the errors, and the handler does not run.</summary>
internal sealed class ControlBody<T>(T? value, IResult? rejection) : IBoundArgument
    where T : class, IControlRequest<T>
{
    public T Value => value ?? throw new InvalidOperationException("The body is not valid.");

    public IResult? Rejection => rejection;

    public static async ValueTask<ControlBody<T>> BindAsync(HttpContext context)
    {
        var body = await ControlBody.BindAsync(context);
        if (body.Rejection is not null)
        {
            return new(null, body.Rejection);
        }

        var request = T.Parse(body.Bytes, body.Errors);
        return request is null || body.Errors.Count > 0 ? new(null, new ControlError(body.Errors)) : new(request, null);
    }
}

/// <summary>The body of a control call, for handlers that need the cluster to read it.</summary>
internal sealed class ControlBody : IBoundArgument
{
    public ReadOnlyMemory<byte> Bytes { get; private init; }

    /// <summary>Gets the validation errors. A successful response shows their warnings.</summary>
    public DocumentErrors Errors { get; } = [];

    public IResult? Rejection { get; private init; }

    public static async ValueTask<ControlBody> BindAsync(HttpContext context)
    {
        try
        {
            using var received = new MemoryStream();
            await context.Request.Body.CopyToAsync(received);
            var body = new ControlBody { Bytes = received.GetBuffer().AsMemory(0, (int)received.Length) };
            context.Features.Set(body.Errors);
            return body;
        }
        catch (BadHttpRequestException error) when (error.StatusCode == StatusCodes.Status413PayloadTooLarge)
        {
            return new ControlBody { Rejection = TooLarge(context.Features.Get<IHttpMaxRequestBodySizeFeature>()?.MaxRequestBodySize) };
        }
    }

    public static ControlError TooLarge(long? limit) => new(
        [$"The body is larger than {limit} bytes. Send a smaller one, or raise the setting Http:Limits:MaxBodyBytes."],
        StatusCodes.Status413PayloadTooLarge);

    /// <summary>Reads and validates a JSON object. A missing body counts as an empty object.</summary>
    public static T? ParseObject<T>(ReadOnlyMemory<byte> body, DocumentErrors errors, IValidator<T>? rules = null)
        where T : class, new()
    {
        var request = body.IsEmpty ? new T() : CheckedJson.Parse(body, errors, ReadObject<T>);
        if (request is not null && rules is not null)
        {
            errors.AddRange(rules.Validate(request).Errors.Select(error => error.ErrorMessage));
        }

        return request;
    }

    /// <summary>Gets the names of the fields that a JSON object of this type can have.</summary>
    public static string[] FieldsOf(Type type) =>
        [.. ControlJson.Options.GetTypeInfo(type).Properties.Where(member => member.Set is not null).Select(member => member.Name)];

    private static T? ReadObject<T>(JsonElement root, DocumentErrors errors)
        where T : class
    {
        if (root.ValueKind != JsonValueKind.Object)
        {
            errors.Add("The body is not a JSON object.");
            return null;
        }

        CheckedJson.RejectOthers(root, FieldsOf(typeof(T)), errors);
        return CheckedJson.Read(root, ControlJson.Options.GetTypeInfo<T>(), "", errors);
    }
}

/// <summary>The body of calls without parameters, which can be missing or an empty object.</summary>
internal sealed class NoRequest : IControlRequest<NoRequest>
{
    public static NoRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) => ControlBody.ParseObject<NoRequest>(body, errors);
}
