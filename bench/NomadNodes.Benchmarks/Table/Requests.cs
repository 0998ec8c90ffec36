using System.Text;

namespace NomadNodes.Benchmarks.Table;

/// <summary>Requests as bytes.</summary>
internal static class Requests
{
    internal const string Gzip = "Accept-Encoding: gzip\r\n";

    internal static byte[] Get(string target, string headers = "") =>
        Encoding.ASCII.GetBytes($"GET {target} HTTP/1.1\r\nHost: 127.0.0.1:4646\r\nUser-Agent: bench\r\n{headers}\r\n");

    /// <summary>Gets two writes that each change the node if they are sent in turns.</summary>
    internal static byte[][] ToggleEligibility(string node) => [Eligibility(node, isEligible: false), Eligibility(node, isEligible: true)];

    /// <summary>Changes whether a node accepts new allocations, which is a small write.</summary>
    internal static byte[] Eligibility(string node, bool isEligible)
    {
        var body = $$"""{"Eligibility":"{{(isEligible ? "eligible" : "ineligible")}}"}""";
        return Encoding.ASCII.GetBytes(
            $"PUT /v1/node/{node}/eligibility HTTP/1.1\r\nHost: 127.0.0.1:4646\r\nUser-Agent: bench\r\nContent-Length: "
                + $"{body.Length}\r\n\r\n{body}");
    }
}
