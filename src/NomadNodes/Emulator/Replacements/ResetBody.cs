using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using NomadNodes.Emulator.Binding;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Replacements;

/// <summary>
/// The body of a reset. If it has a document, the size limit applies to that document without its escapes, so that a reset takes each
/// document that an import takes.
/// </summary>
internal sealed class ResetBody : IBoundArgument
{
    // An escape turns one byte into at most six. The rest is room for the other fields.
    private const int MaxGrowth = 8;

    /// <summary>Gets the request, whose fields can have errors.</summary>
    public ResetRequest Request { get; private init; } = new();

    /// <summary>Gets the validation errors. A successful response shows their warnings.</summary>
    public DocumentErrors Errors { get; private init; } = [];

    public IResult? Rejection { get; private init; }

    public static async ValueTask<ResetBody> BindAsync(HttpContext context)
    {
        var size = context.Features.Get<IHttpMaxRequestBodySizeFeature>();
        var limit = size?.MaxRequestBodySize;
        if (size is { IsReadOnly: false, MaxRequestBodySize: < long.MaxValue / MaxGrowth })
        {
            size.MaxRequestBodySize *= MaxGrowth;
        }

        var body = await ControlBody.BindAsync(context);
        var request = ControlBody.ParseObject(body.Bytes, body.Errors, ResetRequest.Rules);
        var length = request?.Document is { } document ? Encoding.UTF8.GetByteCount(document) : body.Bytes.Length;
        if (body.Rejection is not null || length > limit)
        {
            return new ResetBody { Rejection = ControlBody.TooLarge(limit) };
        }

        return request is null
            ? new ResetBody { Rejection = new ControlError(body.Errors) }
            : new ResetBody { Request = request, Errors = body.Errors };
    }
}
