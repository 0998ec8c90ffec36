using System.Globalization;
using System.Net.Http.Headers;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace NomadNodes.Tests.Documents;

/// <summary>Sends the examples of a <c>.http</c> file as an editor does: with its variables, and with parts of earlier responses.</summary>
/// <param name="overrides">The values that replace those of the file's variables.</param>
internal sealed partial class RequestFile(string text, IReadOnlyDictionary<string, string> overrides)
{
    private readonly Dictionary<string, string> _variables =
        Definition().Matches(text).ToDictionary(line => line.Groups["name"].Value, line => line.Groups["value"].Value);

    private readonly Dictionary<string, JsonNode> _responses = [];

    /// <summary>Sends the examples in their order, and returns the title and the status of each.</summary>
    public async IAsyncEnumerable<(string Title, int Status)> SendAsync(HttpClient client)
    {
        foreach (var example in text.Split("\n###").Skip(1))
        {
            var lines = example.Split('\n');
            var message = string.Join('\n', lines.Skip(1).Where(line => line is not ['#' or '@', ..])).Trim();
            using var request = Parse(Reference().Replace(message, reference => Resolve(reference.Groups[1].Value)));
            // The body of a stream has no end.
            using var response = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
            if (response.IsSuccessStatusCode && Label().Match(example) is { Success: true } label)
            {
                _responses[label.Groups[1].Value] = JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
            }

            yield return (lines[0].Trim(), (int)response.StatusCode);
        }
    }

    private static HttpRequestMessage Parse(string message)
    {
        var parts = message.Split("\n\n", 2);
        var head = parts[0].Split('\n');
        var target = head[0].Split(' ', 2);
        var request = new HttpRequestMessage(new HttpMethod(target[0]), target[1]);
        request.Content = parts is [_, var body] ? new StringContent(body, mediaType: null) : null;
        foreach (var header in head.Skip(1).Select(line => line.Split(": ", 2)))
        {
            if (header[0] == "Content-Type")
            {
                request.Content!.Headers.ContentType = new MediaTypeHeaderValue(header[1]);
            }
            else
            {
                request.Headers.Add(header[0], header[1]);
            }
        }

        return request;
    }

    private string Resolve(string reference)
    {
        if (reference.Split(".response.body.$") is not [var label, var path])
        {
            return overrides.GetValueOrDefault(reference) ?? _variables[reference];
        }

        var value = _responses[label];
        foreach (var step in path.Split(['.', '[', ']'], StringSplitOptions.RemoveEmptyEntries))
        {
            value = value is JsonArray list ? list[int.Parse(step, CultureInfo.InvariantCulture)]! : value[step]!;
        }

        return value.ToString();
    }

    [GeneratedRegex(@"^@(?<name>\w+) = (?<value>.*)$", RegexOptions.Multiline)]
    private static partial Regex Definition();

    [GeneratedRegex(@"^# @name (\w+)$", RegexOptions.Multiline)]
    private static partial Regex Label();

    [GeneratedRegex(@"\{\{(\w[^}]*)\}\}")]
    private static partial Regex Reference();
}
