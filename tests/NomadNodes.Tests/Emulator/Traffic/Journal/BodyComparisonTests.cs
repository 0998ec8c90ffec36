using System.Text;
using NomadNodes.Emulator.Journal;

namespace NomadNodes.Tests.Emulator;

public sealed class BodyComparisonTests
{
    private const string Body = """
        {"Spec": {"Deadline": -1, "Tags": ["a", 1.0]}, "Text": "{\"a\": 1}", "Auth": {"User": "u", "Password": "p"}, "Secrets": {"a": "b"}
        """;

    [Theory]
    [InlineData("/Spec", """{"Tags":["\u0061",1],"Deadline":-1}""", true)]
    [InlineData("/Spec", """{"Deadline":-1}""", false)]
    [InlineData("/Spec", """{"Tags":["a",1],"Deadline":-1,"More":0}""", false)]
    [InlineData("/spec", """{"tags":["a",1],"DEADLINE":-1}""", true)]
    [InlineData("/Spec", """{"tags":["A",1],"deadline":-1}""", false)]
    [InlineData("/Spec", """{"deadline":-1,"Deadline":-1}""", false)]
    [InlineData("/Auth", """{"user":"u","password":"p"}""", null)]
    [InlineData("/Spec", "no JSON", false)]
    [InlineData("/Spec/Tags", """["a",1]""", true)]
    [InlineData("/Spec/Tags", """[1,"a"]""", false)]
    [InlineData("/Spec/Tags", """["a"]""", false)]
    [InlineData("/Spec/Tags", """["a",1e99999999999]""", false)]
    [InlineData("/Text", """{"a": 1}""", true)]
    [InlineData("/Text", """{"a":1}""", false)]
    [InlineData("/Auth", """{"User":"u","Password":"p"}""", null)]
    [InlineData("/Auth", """{"User":"u","Password":"redacted"}""", true)]
    [InlineData("/Auth", """{"User":"other","Password":"p"}""", false)]
    [InlineData("/Auth/Other", null, false)]
    [InlineData("/Secrets/a", null, null)]
    [InlineData("/Secrets/a/b", "c", null)]
    public void Value_IsComparedAsJson_UnlessItIsAStringOrRedacted(string place, string? wanted, bool? expected)
    {
        var padding = $$""", "Padding": "{{new string('x', JournalBody.Limit)}}"}""";

        Assert.Equal(expected, Find(Body + "}", place).Matches(wanted));
        Assert.Equal(expected, Find(Body + padding, place).Matches(wanted));
    }

    [Theory]
    [InlineData("""{"a": [{"b": 1}]}""", """{"A": [{"B": 1}]}""", true)]
    [InlineData("""{"a": 1, "A": 2}""", """{"A": 2, "a": 1}""", true)]
    [InlineData("""{"a": 1, "A": 2}""", """{"A": 1, "a": 2}""", false)]
    [InlineData("""{"a": 1, "A": 1}""", """{"a": 1}""", false)]
    public void Names_AreCaseInsensitiveAtEachDepth_ButTheExactNameComesFirst(string recorded, string wanted, bool expected) =>
        Assert.Equal(expected, Find(recorded, "").Matches(wanted));

    [Fact]
    public void WhiteSpace_DoesNotMakeACutValueDiffer()
    {
        var body = $$"""{"Spec": {"a": 1,{{new string(' ', JournalBody.Limit - 19)}}"b": 2} }""";

        Assert.Null(Find(body, "/Spec").Matches("""{"a":1,"b":2}"""));
    }

    private static BodyValue Find(string body, string place) =>
        JournalBody.Of(Encoding.UTF8.GetBytes(body)).Find(JsonPointer.Parse(place)!);
}
