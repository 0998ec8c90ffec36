namespace NomadNodes.Errors;

/// <summary>The errors that the API returns before a service handles the request.</summary>
internal static class RequestErrors
{
    public static ApiError InvalidMethod { get; } = new(405, "Invalid method");

    /// <summary>The error for a feature of Nomad that this server lacks.</summary>
    internal static ApiError NotImplemented(string feature) => new(501, "NomadNodes does not implement " + feature);

    public static ApiError EmptyBody { get; } = new(400, "Request body is empty");

    public static ApiError InvalidWaitTime { get; } = new(400, "Invalid wait time");

    public static ApiError InvalidIndex { get; } = new(400, "Invalid index");

    public static ApiError InvalidPerPage { get; } = new(400, "Expect a number for `per_page` query string parameter");

    public static ApiError InvalidStale { get; } = new(400, "Expect `true` or `false` for `stale` query string parameter");

    /// <summary>A percent sign in the path is not followed by two hexadecimal digits.</summary>
    public static ApiError BadEscape { get; } = new(400, "400 Bad Request");

    /// <summary>A websocket handshake without version 13 on a route that does not support websockets.</summary>
    public static ApiError BadWebSocketVersion { get; } = new(400,
        "Bad Request\nfailed to upgrade connection: websocket: unsupported version: 13 not found in 'Sec-Websocket-Version' header");

    /// <summary>Nomad: the request needs the leader, and there is none.</summary>
    public static ApiError NoLeader { get; } = new(500, "No cluster leader");

    /// <summary>Nomad: the setting is limits.http_max_conns_per_client. The newline is part of the text.</summary>
    public static ApiError TooManyConnections { get; } =
        new(429, "Your IP is issuing too many concurrent connections, please rate limit your calls\n");

    /// <summary>Nomad: the handler has panicked, and Go closes the connection without a response.</summary>
    internal static ApiError NoResponse { get; } = new(0, "");

    /// <param name="text">The text of Go's decoder.</param>
    public static ApiError UnreadableBody(string text) => new(400, text);

    /// <summary>The write could not be saved, and nothing has changed. A real server does not have this text.</summary>
    public static ApiError NotSaved { get; } =
        new(500, "the write could not be saved, and nothing has changed; see the server's log for the reason");

    /// <summary>The disk failed while it stored the write. A real server does not have this text.</summary>
    internal static ApiError PerhapsSaved { get; } = new(
        500,
        "the write failed at the disk, and its result is unknown until the server is restarted; see the server's log for the reason");

    /// <summary>An earlier write failed at the disk. A real server does not have this text.</summary>
    internal static ApiError WritesStopped { get; } = new(
        500,
        "the write was not saved: an earlier write failed at the disk, and the server accepts no more writes until it is restarted");

    /// <summary>The server's files are gone. A real server does not have this text.</summary>
    internal static ApiError DataMoved { get; } =
        new(500, "the write was not saved: the server's data directory was deleted, moved or replaced; put it back, or restart the server");

    /// <summary>The process cannot get the memory that the request needs. A real server does not have this text.</summary>
    internal static ApiError OutOfMemory { get; } =
        new(500, "the server ran out of memory; give its process more memory, or use a smaller cluster or request");

    /// <summary>An unexpected error, with its details in the log. A real server does not have this text.</summary>
    public static ApiError Unexpected { get; } = new(500, "internal server error");
}
