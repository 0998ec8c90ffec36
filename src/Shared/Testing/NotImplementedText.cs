namespace NomadNodes.Model;

/// <summary>Names the requests that NomadNodes does not implement. A service that catches their 501 takes an unreal path.</summary>
internal static class NotImplementedText
{
    private const string Heading = "NomadNodes does not implement these requests, so it responded with 501 where a real cluster would not. "
        + "A fault rule can supply the response:";

    /// <summary>Returns no line if there is no such request.</summary>
    public static string[] LinesOf(IEnumerable<string> requests) =>
        requests.Distinct().Select(request => $"  {request}").ToArray() is [_, ..] lines ? [Heading, .. lines] : [];
}
