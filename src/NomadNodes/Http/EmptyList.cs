using NomadNodes.State;

namespace NomadNodes.Http;

/// <summary>Responds with a list that no write can fill. Nomad: the read is a blocking query all the same.</summary>
internal static class EmptyList
{
    public static async Task<Response> ReadAsync(ReadRequest request, BlockingQuery blocking, Func<ulong> readIndex)
    {
        var index = await blocking.RunAsync(new UnwatchedIndexQuery(readIndex), request.Options, request.Aborted);
        return Response.Read(index, "[]"u8.ToArray());
    }
}
