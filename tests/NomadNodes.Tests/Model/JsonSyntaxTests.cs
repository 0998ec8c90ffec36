using System.Text;
using System.Text.Json;
using NomadNodes.Model;

namespace NomadNodes.Tests.Model;

public sealed class JsonSyntaxTests
{
    private const string Valid = """{"a": [1, -2.5e3, true, null, {"b\n": "c\u00e9\\"}], "d": {}}""";

    [Theory]
    [InlineData("", "is empty.")]
    [InlineData("\uFEFF\r\n", "is empty.")]
    [InlineData("// hush\n", "has only comments.")]
    [InlineData("hush@box:~$ nomad node status -json\n[]\n", "such as a prompt with a command. Remove everything before line 2.")]
    [InlineData("\n[hush@box ~]$ nomad node status -json\r\n[\r\n]", "Remove everything before line 3.")]
    [InlineData("# curl \"http://hush\"\n{}", "Remove everything before line 2.")]
    [InlineData("```json\n{}\n```", "is a code block of Markdown.")]
    [InlineData("Permission denied", "is the error message 'Permission denied', not JSON.")]
    [InlineData("Error querying hush: Unexpected response code: 403 (ACL token not found)", "with a token that may read the data.")]
    [InlineData("rpc error: hush", "is the error message 'rpc error …'")]
    [InlineData("404 page not found", "is the error message '404 page not found'")]
    [InlineData("hush", "It must begin with { or [ (line 1, byte 1).")]
    [InlineData("{}node not found", "The error message 'node not found' follows the JSON. Remove it (line 1, byte 3).")]
    [InlineData("{}\nhush@box:~$ ", "Other text follows the JSON. Remove it (line 2, byte 1).")]
    [InlineData("// Permission denied\n{\"a\": 1 /* c */\n\"hush\": 2}", "A comma or } is missing (line 3, byte 1).")]
    [InlineData("[\n{\"a\": [1}]", "A comma or ] is missing (line 2, byte 9).")]
    [InlineData("{hush: 1}", "A name in double quotes is missing (line 1, byte 2).")]
    [InlineData("{\"a\": 'hush'}", "need straight double quotes")]
    [InlineData("{“hush”: 1}", "need straight double quotes")]
    [InlineData("{\n# hush\n}", "A comment begins with //")]
    [InlineData("{\"a\": hush}", "A value is not valid.")]
    [InlineData("{\"a\": 1h}", "A number is not valid.")]
    [InlineData("{\"a\": \"C:\\users\"}", "Write \\\\ for the backslash itself (line 1, byte 10).")]
    [InlineData("{\"a\": \"hush\n}", "A string has no closing quote in its line.")]
    [InlineData("{\"a\": \"\thush\"}", "A string contains a tab")]
    public void Mistake_IsNamed_WithoutTheContent(string text, string part)
    {
        var error = Assert.Single(ErrorsOf(text));

        Assert.Contains(part, error, StringComparison.Ordinal);
        Assert.DoesNotMatch("hush|\n", error);
    }

    [Fact]
    public void EveryBeginningOfADocument_IsCalledIncomplete()
    {
        for (var length = 1; length < Valid.Length; length++)
        {
            Assert.Contains("Check that it is complete", Assert.Single(ErrorsOf(Valid[..length])), StringComparison.Ordinal);
        }
    }

    [Fact]
    public void EveryWrongCharacter_GetsAPosition()
    {
        var errors = Enumerable.Range(1, Valid.Length - 1)
            .SelectMany(at => "\"\\,:{}[]x0\n".SelectMany(sign => ErrorsOf(Valid[..at] + sign + Valid[(at + 1)..])))
            .ToList();

        Assert.NotEmpty(errors);
        Assert.All(errors, error => Assert.Matches(@"\AThe body is not valid JSON: .* \(line \d, byte \d+\)\.\z", error));
        Assert.DoesNotContain(errors, error => error.Contains("too deeply", StringComparison.Ordinal));
    }

    private static DocumentErrors ErrorsOf(string text)
    {
        DocumentErrors errors = [];
        CheckedJson.Parse(Encoding.UTF8.GetBytes(text), errors, (JsonElement root, DocumentErrors _) => root.GetRawText());
        return errors;
    }
}
