namespace NomadNodes.Tests.Support;

/// <summary>Makes mistyped texts for the tests of parsers. They are the same in each run.</summary>
internal static class Typos
{
    /// <summary>Returns texts in which parts are missing or replaced by pieces. Some repeat a piece thousands of times.</summary>
    public static IEnumerable<string> Of(string valid, string[] pieces)
    {
        var random = new Random(1);
        for (var round = 0; round < 1_000; round++)
        {
            var text = valid;
            for (var typos = random.Next(1, 4); typos > 0; typos--)
            {
                var start = random.Next(text.Length + 1);
                var end = random.Next(8) == 0 ? text.Length : Math.Min(start + random.Next(3), text.Length);
                var count = random.Next(50) == 0 ? 20_000 : random.Next(2);
                text = text[..start] + string.Concat(Enumerable.Repeat(pieces[random.Next(pieces.Length)], count)) + text[end..];
            }

            yield return text;
        }
    }
}
