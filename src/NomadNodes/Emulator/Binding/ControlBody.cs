using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using FluentValidation;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator;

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
    // The Content-Length header can be wrong, so the buffer is at most this large, or a multiple of the bytes that have arrived.
    private const int MaxInitialBuffer = 1024 * 1024;
    private const int MaxGrowth = 8;

    private const int InitialBufferWithoutLength = 4096;

    public ReadOnlyMemory<byte> Bytes { get; private init; }

    /// <summary>Gets the validation errors. A successful response shows their warnings.</summary>
    public DocumentErrors Errors { get; } = [];

    public IResult? Rejection { get; private init; }

    public static async ValueTask<ControlBody> BindAsync(HttpContext context)
    {
        try
        {
            var body = new ControlBody { Bytes = await ReadAsync(context.Request) };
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

    private static async Task<ReadOnlyMemory<byte>> ReadAsync(HttpRequest request)
    {
        // The additional byte lets the last read find the end without a larger buffer.
        var expected = Math.Min(request.ContentLength ?? 0, Array.MaxLength) + 1;
        var buffer = new byte[request.ContentLength is null ? InitialBufferWithoutLength : Math.Min(expected, MaxInitialBuffer)];
        var length = 0;
        while (await request.Body.ReadAsync(buffer.AsMemory(length)) is > 0 and var read)
        {
            length += read;
            if (length == buffer.Length)
            {
                var size = length < expected ? Math.Min(expected, (long)length * MaxGrowth) : 2L * length;
                var larger = GC.AllocateUninitializedArray<byte>(checked((int)size));
                buffer.CopyTo(larger, 0);
                buffer = larger;
            }
        }

        return buffer.AsMemory(0, length);
    }

    private static T? ReadObject<T>(JsonElement root, DocumentErrors errors)
        where T : class
    {
        if (root.ValueKind != JsonValueKind.Object)
        {
            errors.Add("The body is not a JSON object.");
            return null;
        }

        CheckedJson.RejectOthers(root, FieldsOf(typeof(T)), errors);
        return CheckedJson.Read(root, (JsonTypeInfo<T>)ControlJson.Options.GetTypeInfo(typeof(T)), "", errors);
    }
}

/// <summary>The body of calls without parameters, which can be missing or an empty object.</summary>
internal sealed class NoRequest : IControlRequest<NoRequest>
{
    public static NoRequest? Parse(ReadOnlyMemory<byte> body, DocumentErrors errors) => ControlBody.ParseObject<NoRequest>(body, errors);
}
