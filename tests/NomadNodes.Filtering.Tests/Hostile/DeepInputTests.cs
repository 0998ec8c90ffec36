using NomadNodes.Filtering.Description;
using NomadNodes.Filtering.Patterns;

namespace NomadNodes.Filtering.Tests.Hostile;

/// <summary>The tests run on a small stack, so that recursion over the depth of the input overflows it on every system.</summary>
public sealed class DeepInputTests
{
    private const int StackSize = 256 * 1024;

    private static readonly FilterType<string> Type = FilterTypes.Struct<string>("t", type => type.String("A", text => text));

    [Theory]
    [InlineData("(", ") and A==b or A==c", 1_404, true)]
    [InlineData("not (", ") and A!=\"\" or A==\"\"", 3_401, false)]
    [InlineData("not ", "", 49_988, true)]
    [InlineData("not ", "", 250_001, false)]
    public Task Filter_IsParsedEvaluatedAndWritten_IfItIsDeep(string before, string after, int depth, bool expected) => OnSmallStack(() =>
    {
        var expression = Filter.Parse(Repeat(before, depth) + "A==b" + Repeat(after, depth));
        var predicate = expression.Compile(Type);
        var matches = new bool[2];

        Assert.Equal(new FilterResult(expected), predicate.Evaluate("b"));
        Assert.Equal(2, predicate.Match(["b", "b"], matches, out _));
        Assert.Equal([expected, expected], matches);
        Assert.Contains("A == \"b\"", expression.ToString(), StringComparison.Ordinal);
    });

    [Fact]
    public Task Filter_GivesTreeOrError_IfRandomPiecesAreRepeated() => OnSmallStack(() =>
    {
        string[] openings = ["(", "not (", "not ", "A==b and (", "A==b or (", "any A as x {", "(any A as x { ", "A[", "\""];
        string[] closings = [")", ") and A==b or A==c", ") or A==b", " }", " })", "", ") and"];
        foreach (var filter in Nestings(new Random(31), openings, "A==b", closings))
        {
            var isValid = Filter.TryParse(filter, out var expression, out var error);

            Assert.NotEmpty(isValid ? expression!.ToString() + expression.Compile(Type).Evaluate("b").Error : error!);
        }
    });

    [Fact]
    public Task Pattern_GivesTreeOrError_IfRandomPiecesAreRepeated() => OnSmallStack(() =>
    {
        string[] openings = ["(", "(?:", "(?i:", "(?:a|", "(?P<n>a", "[", "[[:a]", "\\Q", "a{1"];
        string[] closings = [")", ")*", "){2}", "|b)", "]", "", "(?i)*"];
        foreach (var pattern in Nestings(new Random(32), openings, "a", closings))
        {
            var tree = PatternParser.Parse(pattern, out var error);

            Assert.True(tree is null ? error!.StartsWith("error parsing regexp: ", StringComparison.Ordinal) : tree.Height <= 1_000);
        }
    });

    [Fact]
    public Task Pattern_Matches_IfPlainGroupsAreDeep() => OnSmallStack(() =>
        Assert.True(RegularExpression.Parse(Repeat("(?:", 20_000) + "a" + Repeat(")", 20_000))!.IsMatch("a")));

    private static IEnumerable<string> Nestings(Random random, string[] openings, string middle, string[] closings)
    {
        for (var i = 0; i < 60; i++)
        {
            var depth = random.Next(6_000);
            var (opening, closing) = (openings[random.Next(openings.Length)], closings[random.Next(closings.Length)]);
            yield return Repeat(opening, depth) + middle + Repeat(closing, random.Next(4) == 0 ? random.Next(6_000) : depth);
        }
    }

    private static Task OnSmallStack(Action test)
    {
        var task = new Task(test);
        var thread = new Thread(task.RunSynchronously, StackSize);
        thread.Start();
        thread.Join();
        return task;
    }

    private static string Repeat(string text, int count) => string.Concat(Enumerable.Repeat(text, count));
}
