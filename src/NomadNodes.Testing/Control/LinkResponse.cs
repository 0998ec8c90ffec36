using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json;

namespace NomadNodes.Testing.Control;

/// <summary>The server's response to one request.</summary>
internal sealed class LinkResponse
{
    private readonly HttpMethod _method;
    private readonly string _path;
    private readonly byte[] _body;

    private LinkResponse(HttpRequestMessage request, HttpResponseMessage response, byte[] body)
    {
        _method = request.Method;
        _path = request.RequestUri!.IsAbsoluteUri ? request.RequestUri.PathAndQuery : request.RequestUri.OriginalString;
        _body = body;
        Status = response.StatusCode;
        Index =
            response.Headers.TryGetValues("X-Nomad-Index", out var values)
                && ulong.TryParse(values.First(), CultureInfo.InvariantCulture, out var index)
                ? index
                : null;
    }

    public HttpStatusCode Status { get; }

    /// <summary>Gets the value of the X-Nomad-Index header, if the response has it.</summary>
    public ulong? Index { get; }

    /// <summary>Gets whether the object that a path under /v1 names does not exist.</summary>
    public bool IsMissing => Status == HttpStatusCode.NotFound && !IsControl;

    public string Text => Encoding.UTF8.GetString(_body);

    /// <summary>Gets the errors as one text, in which all but the first are indented.</summary>
    public string ErrorLines => string.Join(Environment.NewLine + "  ", Errors());

    /// <summary>Gets why a check has failed: the errors, and what has gone wrong in the run before.</summary>
    public string FailureText =>
        ErrorsOrNull()?.Explanation is { } explanation ? ErrorLines + Environment.NewLine + explanation.ReplaceLineEndings() : ErrorLines;

    private bool IsControl => _path.StartsWith("/_emulator", StringComparison.Ordinal);

    public static async Task<LinkResponse> ReadAsync(
        HttpRequestMessage request, HttpResponseMessage response, CancellationToken cancellationToken) =>
        new(request, response, await response.Content.ReadAsByteArrayAsync(cancellationToken));

    /// <summary>Returns this response if it is successful.</summary>
    /// <exception cref="NomadControlException">The server rejected the request.</exception>
    public LinkResponse Checked() =>
        Status is >= HttpStatusCode.OK and < HttpStatusCode.MultipleChoices
            ? this
            : throw new NomadControlException(_method, _path, Status, Errors());

    public T Read<T>()
    {
        try
        {
            return JsonSerializer.Deserialize<T>(_body, LinkJson.Options) ?? throw new JsonException("The body is null.");
        }
        catch (JsonException error)
        {
            throw NomadControlException.Unreadable(_method, _path, Status, error);
        }
    }

    // The control API lists errors as {"Errors": […]}. Nomad's API returns one error as plain text.
    public IReadOnlyList<string> Errors()
    {
        if (ErrorsOrNull()?.Errors is { } errors)
        {
            return errors;
        }

        if (!IsControl)
        {
            return Text.Length == 0 ? [$"The response has no body."] : [Text];
        }

        return
        [
            $"This is not a response of NomadNodes. Check the address: a real Nomad server does not have {_path}, "
                + "and an older version of NomadNodes may not have it.",
        ];
    }

    private ErrorList? ErrorsOrNull()
    {
        if (_body is not [(byte)'{', ..])
        {
            return null;
        }

        try
        {
            return JsonSerializer.Deserialize<ErrorList>(_body, LinkJson.Options);
        }
        catch (JsonException)
        {
            // The body does not have the form of the control API: the caller reports the text.
            return null;
        }
    }

    private sealed record ErrorList(IReadOnlyList<string>? Errors, string? Explanation);
}
