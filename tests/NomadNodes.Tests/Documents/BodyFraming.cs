using System.Text.RegularExpressions;

namespace NomadNodes.Tests.Documents;

/// <summary>Sends each body with a <c>Content-Length</c> or in chunks, and keeps the responses to these requests.</summary>
internal sealed partial class BodyFraming(bool isChunked) : DelegatingHandler(new SocketsHttpHandler())
{
    public List<Write> Writes { get; } = [];

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        if (request.Content is null)
        {
            return await base.SendAsync(request, cancellationToken);
        }

        request.Headers.TransferEncodingChunked = isChunked;
        var response = await base.SendAsync(request, cancellationToken);
        var body = Signature().Replace(await response.Content.ReadAsStringAsync(cancellationToken), "");
        Writes.Add(new Write(request.Method.Method, request.RequestUri!.AbsolutePath, (int)response.StatusCode, body));
        return response;
    }

    // Each server signs tokens with a random key.
    [GeneratedRegex(@"(?<=eyJ[\w-]+\.eyJ[\w-]+\.)[\w-]+")]
    private static partial Regex Signature();

    internal sealed record Write(string Method, string Path, int Status, string Response);
}
