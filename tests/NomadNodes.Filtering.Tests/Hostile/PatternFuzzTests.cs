using System.Text;
using NomadNodes.Filtering.Patterns;

namespace NomadNodes.Filtering.Tests.Hostile;

public sealed class PatternFuzzTests
{
    private static readonly string[] Pieces =
    [
        "a", "b", "ö", "😀", ".", "^", "$", "*", "+", "?", "{2}", "{0,2}", "{1,}", "(", ")", "(?:", "(?i)", "(?s:", "|", "[ab]", "[^a]",
        "[", "]", "-", "\\b", "\\B", "\\w", "\\d",
        "\\pL", "\\p{Greek}", "\\", "\\Q", "\\E", "\\A", "\\z", "(?m)", "[[:alpha:]]", "\\x41", "(?P<n>", "k", "\n",
    ];

    private static readonly string[] Texts = ["", "a", "ab", "aab", "öa", "a b", "😀", "a\nb", "kK", "A1_", "bbaö", "\n"];

    [Theory]
    [InlineData(5_000)]
    [InlineData(50_000, Traits = ["Level", "Release"])]
    public void Parse_GivesTreeOrError_IfPatternIsRandom(int cases)
    {
        var random = new Random(21);
        for (var i = 0; i < cases; i++)
        {
            var pattern = Make(random, 12);
            var node = PatternParser.Parse(pattern, out var error);
            Assert.True(node is null ? error!.StartsWith("error parsing regexp: ", StringComparison.Ordinal) : error is null, pattern);
        }
    }

    [Theory]
    [InlineData(150)]
    [InlineData(1_500, Traits = ["Level", "Release"])]
    public void IsMatch_AgreesWithNaiveMatcher_IfPatternIsRandom(int cases)
    {
        var random = new Random(22);
        for (var compared = 0; compared < cases;)
        {
            var pattern = Make(random, 7);
            if (PatternParser.Parse(pattern, out _) is not { } node)
            {
                continue;
            }

            compared++;
            var compiled = Pattern.Compile(pattern).Pattern!;
            foreach (var text in Texts)
            {
                var expected = new NaiveMatcher(text).IsMatch(node);
                Assert.True(expected == compiled.IsMatch(text), $"{pattern} on {text}: naive {expected}");
            }
        }
    }

    private static string Make(Random random, int most)
    {
        var pattern = new StringBuilder();
        for (var i = random.Next(1, most); i > 0; i--)
        {
            pattern.Append(Pieces[random.Next(Pieces.Length)]);
        }

        return pattern.ToString();
    }
}
