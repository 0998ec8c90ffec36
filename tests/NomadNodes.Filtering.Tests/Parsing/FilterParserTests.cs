using NomadNodes.Filtering.Tests.Cases;

namespace NomadNodes.Filtering.Tests.Parsing;

public sealed class FilterParserTests
{
    private const string TooCostly = ": max number of expressions parsed";

    [Theory]
    [InlineData("not == x", "not == \"x\"")]
    [InlineData("not in a", "a contains \"not\"")]
    [InlineData("not not in a", "not a contains \"not\"")]
    [InlineData("not in in a", "not a contains \"in\"")]
    [InlineData("not is empty", "not is empty")]
    [InlineData("any in a", "a contains \"any\"")]
    [InlineData("any is as x {x==y}", "any is as x { x == \"y\" }")]
    [InlineData("not (not a==b)", "a == \"b\"")]
    public void Parse_ReadsAKeywordAsAName_IfItIsNoKeywordThere(string filter, string expected) =>
        Assert.Equal(expected, Filter.Parse(filter).ToString());

    [Theory]
    [InlineData("a[\"1x\"] is empty")]
    [InlineData("a[\"x-1\"] is empty")]
    public void ToString_KeepsTheBrackets_OfAPartThatIsNoName(string filter) => Assert.Equal(filter, Filter.Parse(filter).ToString());

    [Theory]
    [InlineData(
        "a == \"\\d\" and b == 1x",
        "1:6 (5): rule \"string\": invalid syntax␊1:21 (20): rule \"number\": Invalid number literal")]
    [InlineData("(a == \"\\d\" x", "1:7 (6): rule \"string\": invalid syntax␊1:12 (11): rule \"grouping\": Unmatched parentheses")]
    [InlineData("(a==b or c)", "1:7 (6): rule \"grouping\": Unmatched parentheses")]
    [InlineData(
        "a==b or (c==d and (e==f",
        "1:24 (23): rule \"grouping\": Unmatched parentheses␊1:15 (14): rule \"grouping\": Unmatched parentheses")]
    [InlineData("((a==1x))", "1:7 (6): rule \"number\": Invalid number literal")]
    [InlineData("not in[\"\\d\"]", "1:8 (7): rule \"string\": invalid syntax")]
    [InlineData("any in as x {x==y}", "1:11 (10): no match found, expected: \"and\", \"or\", [ \\t\\r\\n] or EOF")]
    [InlineData("any \"/a$\" as", "1:8 (7): no match found, expected: \"/\", \"\\\"\" or [\\pL\\pN-_.~:|]")]
    [InlineData("a==`é␊`x", "2:2 (8): no match found, expected: [ \\t\\r\\n] or EOF")]
    [InlineData("a==`⟨FF⟩`", "1:5 (4): rule \"string\": invalid encoding")]
    [InlineData("a==\"é⟨80⟩\"", "1:6 (6): rule \"string\": invalid encoding")]
    [InlineData("a==\"x\"⟨FF⟩", "1:7 (6): invalid encoding")]
    [InlineData("a. == \"⟨FF⟩\"", "1:3 (2): no match found, expected: [0-9] or [a-zA-Z]")]
    public void Parse_ListsTheErrors_IfFilterIsMistyped(string filter, string expected) =>
        Assert.Equal(CaseFile.Text(expected), Assert.Throws<FilterSyntaxException>(() => Filter.Parse(CaseFile.Bytes(filter))).Message);

    [Fact]
    public void Parse_ReportsTheFirstThousandErrors()
    {
        var error = Assert.Throws<FilterSyntaxException>(() => Filter.Parse("a" + Repeat("[\"\\d\"]", 1_500) + "==b"));

        var lines = error.Message.Split('\n');
        Assert.Equal((1_000, "1:5997 (5996): rule \"string\": invalid syntax"), (lines.Length, lines[^1]));
    }

    /// <summary>Each filter is <c>before</c> × n, the middle, and <c>after</c> × n.</summary>
    [Theory]
    [InlineData("(", "Name == \"node-0\"", ")", 6)]
    [InlineData("(", "a==b", ")", 7)]
    [InlineData("not (", "a==b", ")", 6)]
    [InlineData("a==b or ", "a==b", "", 8_926)]
    [InlineData("a==b and ", "a==b", "", 8_926)]
    [InlineData("a==`é` or ", "a==b", "", 7_934)]
    [InlineData("a==\"/x\" or ", "a==b", "", 10_098)]
    [InlineData("(any a as b{c==d}) or ", "a==b", "", 689)]
    [InlineData("(", "a==b", ") and a==b or a==b", 1_487)]
    public void Parse_Refuses_IfCostIsAboveTheLimit(string before, string middle, string after, int most)
    {
        Assert.True(Filter.TryParse(Repeat(before, most) + middle + Repeat(after, most), out _, out _));
        Assert.False(Filter.TryParse(Repeat(before, most + 1) + middle + Repeat(after, most + 1), out _, out var error));
        Assert.EndsWith(TooCostly, error, StringComparison.Ordinal);
    }

    [Fact]
    public void Parse_Refuses_IfDeepBracketsHaveOnlyEmptyKeys()
    {
        Assert.False(Filter.TryParse(Repeat("(", 40) + "a" + Repeat("[\"\"]", 20) + "==b" + Repeat(")", 40), out _, out var error));
        Assert.EndsWith(TooCostly, error, StringComparison.Ordinal);
    }

    private static string Repeat(string text, int count) => string.Concat(Enumerable.Repeat(text, count));
}
