using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace NomadNodes.Emulator.Faults;

/// <summary>Keeps what an endpoint writes from the client, until it is either sent or discarded.</summary>
internal sealed class WithheldResponse
{
    private readonly HttpContext _context;
    private readonly IHttpResponseBodyFeature _toClient;

    public WithheldResponse(HttpContext context)
    {
        _context = context;
        _toClient = context.Features.GetRequiredFeature<IHttpResponseBodyFeature>();
        context.Features.Set<IHttpResponseBodyFeature>(new StreamResponseBodyFeature(new MemoryStream()));
    }

    public async Task SendAsync()
    {
        var body = await EndAsync();
        // With status 204, Kestrel rejects even an empty write.
        if (_context.Response.StatusCode != StatusCodes.Status204NoContent)
        {
            await _context.Response.Body.WriteAsync(body.GetBuffer().AsMemory(0, (int)body.Length));
        }
    }

    /// <summary>Removes the status, the headers and the body, so that another response can be written.</summary>
    public async Task DiscardAsync()
    {
        await EndAsync();
        _context.Response.Clear();
    }

    private async Task<MemoryStream> EndAsync()
    {
        var withheld = _context.Features.GetRequiredFeature<IHttpResponseBodyFeature>();
        await withheld.CompleteAsync();
        _context.Features.Set(_toClient);
        return (MemoryStream)withheld.Stream;
    }
}
