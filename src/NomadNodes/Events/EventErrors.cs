using NomadNodes.Errors;

namespace NomadNodes.Events;

/// <summary>The errors of an event stream.</summary>
internal static class EventErrors
{
    /// <summary>The last text of a stream that has lost its permission, in the versions that end it.</summary>
    public const string Closed = "subscription closed by server, client should resubscribe";

    /// <param name="reason">The reason why the text is not an integer.</param>
    public static ApiError InvalidIndex(string reason) => new(400, "Unable to parse index: " + reason);

    /// <param name="topic">The topic, which has more than one colon.</param>
    public static ApiError InvalidTopic(string topic) =>
        new(400, "Invalid topic query: error parsing topics: Invalid key value pair for topic, topic: " + topic);
}
