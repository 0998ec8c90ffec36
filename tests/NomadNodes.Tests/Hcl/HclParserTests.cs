using NomadNodes.Filtering;
using NomadNodes.Hcl;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Hcl;

public sealed class HclParserTests
{
    [Theory]
    [InlineData("", "")]
    [InlineData(" \n\t# nothing\n// at all\n/* but\ncomments */", "")]
    [InlineData("a = 1", "a=Number:1")]
    [InlineData("a = -12\nb = 1.5\nc = 1e3\nd = 0x1F\ne = .5", "a=Number:-12 b=Float:1.5 c=Float:1e3 d=Number:0x1F e=Float:.5")]
    [InlineData("a = true b = false", "a=Bool:true b=Bool:false")]
    [InlineData("a = \"x\" # why\nb = \"y\"", "a=String:x b=String:y")]
    [InlineData("a = 1, b = 2", "a=Number:1 b=Number:2")]
    [InlineData("a = [1, \"b\", true, [2], { c = 3 },]", "a=[Number:1 String:b Bool:true [Number:2] {c=Number:3}]")]
    [InlineData("a = []", "a=[]")]
    [InlineData("a {}", "a={}")]
    [InlineData("a \"b\" { c = 1 }", "a.b={c=Number:1}")]
    [InlineData("a b \"c\" {}", "a.b.c={}")]
    [InlineData("\"a\" = { b = 1 }", "a={b=Number:1}")]
    [InlineData("a-b.c_d = 1", "a-b.c_d=Number:1")]
    [InlineData("größe = 1", "größe=Number:1")]
    [InlineData("a { b = 1 c = 2 }\na { b = 3 }", "a={b=Number:1 c=Number:2} a={b=Number:3}")]
    [InlineData("a = \"q\\\"\\\\\\t\\x41\\u00e9\\101\"", "a=String:q\"\\\tAéA")]
    [InlineData("a = \"x${\"y\"}\"", "a=String:x${\"y\"}")]
    [InlineData("a = \"😀\"", "a=String:😀")]
    [InlineData("a = <<END\none\n two\nEND\nb = 1", "a=Heredoc:one\n two\n b=Number:1")]
    [InlineData("a = <<-END\n one\n  END", "a=Heredoc: one\n")]
    [InlineData("a = <<-END\n  one\n   two\n  END", "a=Heredoc:one\n two\n")]
    [InlineData("a = <<END\r\none\r\nEND\r\n", "a=Heredoc:one\n")]
    [InlineData("a = [,1,,2]", "a=[Number:1 Number:2]")]
    [InlineData("a = 1e b = -0xe", "a=Float:1e b=Number:-0xe")]
    [InlineData("a = \"${{\n}\\q}\\n\"", "a=String:${{\n}\\q}\n")]
    [InlineData("𝐚1 = 1", "𝐚1=Number:1")]
    // HCL: a name with an equals sign and nothing behind it ends the text.
    [InlineData("a = 1\nb =", "a=Number:1")]
    public void Parse_GivesTheItems(string text, string items) => Assert.Equal(items, HclText.Of(text));

    [Theory]
    [InlineData("this is not hcl", "At 1:17: key 'this is not hcl' expected start of object ('{') or assignment ('=')")]
    [InlineData("node { policy = \"read\"", "At 1:24: object expected closing RBRACE got: EOF")]
    [InlineData("}", "At 1:1: expected: IDENT | STRING | ASSIGN | LBRACE got: RBRACE")]
    [InlineData("a\n  }", "At 2:3: key 'a' expected start of object ('{') or assignment ('=')")]
    [InlineData("= 1", "At 1:1: no object keys found!")]
    [InlineData("a { {} }", "At 1:5: expected: IDENT | STRING got: LBRACE")]
    [InlineData("a \"b\" = 1", "At 1:7: nested object expected: LBRACE got: ASSIGN")]
    [InlineData("a = b", "At 1:5: Unknown token: 1:5 IDENT b")]
    [InlineData("a = [1 2]", "At 1:8: error parsing list, expected comma or list end, got: NUMBER")]
    [InlineData("a = [b]", "At 1:6: unexpected token while parsing list: IDENT")]
    [InlineData("a = [1", "At 1:7: error parsing list, expected comma or list end, got: EOF")]
    [InlineData("a = [{ b = c }]", "At 1:6: error while trying to parse object within list: At 1:12: Unknown token: 1:12 IDENT c")]
    [InlineData("a = \"x", "At 1:7: literal not terminated")]
    [InlineData("a = \"x\ny\"", "At 1:7: literal not terminated")]
    [InlineData("a = \"\\q\"", "At 1:7: illegal char escape")]
    [InlineData("a = 1 ?", "At 1:7: illegal char")]
    [InlineData("a = 1 # \0", "At 1:9: unexpected null character (0x00)")]
    [InlineData("a = 1 /* x", "At 1:11: comment not terminated")]
    [InlineData("a = 1 / x", "At 1:7: expected '/' for comment")]
    [InlineData("a = 0x", "At 1:6: illegal hexadecimal number")]
    [InlineData("a = <<END\nx", "At 2:1: heredoc not terminated")]
    [InlineData("a = <x", "At 1:6: heredoc expected second '<', didn't see it")]
    [InlineData("a = <<\nx", "At 1:7: zero-length heredoc anchor")]
    [InlineData("a = \"\\ud800\"", "At 1:11: illegal char escape")]
    [InlineData("a = \"\\u12", "At 1:10: illegal char escape")]
    [InlineData("a = 1\r\nb = \"😀\" ?", "At 2:9: illegal char")]
    [InlineData("a = \"\0\" ?", "At 1:6: unexpected null character (0x00)")]
    [InlineData("a { # b", "At 1:10: object expected closing RBRACE got: EOF")]
    [InlineData("a = [[b]]", "At 1:6: error while trying to parse list within list: At 1:7: unexpected token while parsing list: IDENT")]
    public void Parse_SaysWhatIsWrongAndWhere(string text, string error) => Assert.Equal("error: " + error, HclText.Of(text));

    [Fact]
    public void Bytes_ThatAreNotUtf8_AreRejected_WithTheirPlace() =>
        Assert.Equal("error: At 1:8: illegal UTF-8 encoding", HclText.Of(GoText.Decode([.. "a = \"Ké"u8, 0xF6, .. "ln\""u8])));

    [Theory]
    [InlineData("{}", "")]
    [InlineData(" {\"a\": 1, \"b\": \"x\", \"c\": true, \"d\": null}", "a=Number:1 b=String:x c=Bool:true d=String:")]
    [InlineData("{\"a\": {\"b\": 1}}", "a={b=Number:1}")]
    [InlineData("{\"a\": {\"b\": {\"c\": 1}, \"d\": {\"c\": 2}}}", "a.b={c=Number:1} a.d={c=Number:2}")]
    [InlineData("{\"a\": [{\"b\": 1}, {\"b\": 2}]}", "a={b=Number:1} a={b=Number:2}")]
    [InlineData("{\"a\": [1, \"b\"]}", "a=[Number:1 String:b]")]
    [InlineData("{\"a\": {\"b\": {\"c\": 1}, \"d\": 2}}", "a={b={c=Number:1} d=Number:2}")]
    [InlineData("{\"a\": {}}", "a={}")]
    [InlineData("{\"a\": [{\"b\": [{\"c\": [{\"d\": 1}]}], \"e\": 2}]}", "a={b={c={d=Number:1}} e=Number:2}")]
    // HCL: the reader of JSON takes what it gets.
    [InlineData("{\"a\": ", "")]
    [InlineData("{\"a\": 1", "a=Number:1")]
    [InlineData("{\"a\": {\"b\": 1", "a={b=Number:1}")]
    [InlineData("{\"a\": [1 2]} ?\0", "a=[Number:1 Number:2]")]
    [InlineData("{\"a\": {\"b\": 1 ], \"c\" \"d\": 2}", "a={b=Number:1} c.d=Number:2")]
    [InlineData("{\"a\" 1}", "error: expected: STRING got: NUMBER")]
    [InlineData("{: 1}", "error: expected: STRING got: COLON")]
    [InlineData("{\"a\": ]}", "error: Expected object value, got unknown token: 0:0 RBRACK ]")]
    [InlineData("{\"a\": [[1]]}", "error: unexpected token while parsing list: LBRACK")]
    [InlineData("{\"a\": x}", "error: 1:7: illegal char")]
    [InlineData("{\"a\": ?}", "error: 1:7: illegal char: ?")]
    [InlineData("{\"a\": \"x", "error: 1:9: literal not terminated")]
    public void ParseOfJson_GivesTheItems(string text, string items) => Assert.Equal(items, HclText.Of(text));

    [Theory]
    [InlineData("a = ", "[", "nested too deep")]
    [InlineData("", "a {", "nested too deep")]
    [InlineData("{\"a\": ", "[", "unexpected token while parsing list: LBRACK")]
    [InlineData("", "{\"a\": ", "nested too deep")]
    public void Parse_RejectsTextsThatWouldExhaustTheStack(string head, string repeated, string error) =>
        Assert.Contains(error, HclText.Of(head + string.Concat(Enumerable.Repeat(repeated, 100_000))));

    [Theory]
    [InlineData(499, "{}", true)]
    [InlineData(500, "{}", false)]
    [InlineData(500, "[{}]", false)]
    public void ParseOfJson_CountsLabelsAsLevels(int keys, string value, bool isValid) =>
        Assert.Equal(isValid, HclParser.TryParse($"{{{string.Concat(Enumerable.Repeat("\"a\" ", keys))}: {value}}}", out _, out _));

    [Theory]
    [InlineData("a {", "")]
    [InlineData("{\"a\": ", "1")]
    public void Parse_AcceptsUpTo500Levels(string opening, string value)
    {
        string Nested(int depth) => string.Concat(Enumerable.Repeat(opening, depth)) + value + new string('}', depth);

        Assert.True(HclParser.TryParse(Nested(500), out _, out var error), error);
        Assert.False(HclParser.TryParse(Nested(501), out _, out _));
    }

    [Theory]
    [InlineData("a \"b\" { c = [1, -2.5e3, 0x1F, { d = true }] } # e\n/* f */ g = \"\\u00e9\\n$${h}\"\ni = <<-E\n  j\n  E\n")]
    [InlineData("{\"a\": {\"b\": [{\"c\": null}, 1.5, \"\\x41${d}\"], \"e\": {\"f\": {\"g\": false}}}}")]
    public void Parse_GivesATreeOrAnError_IfTheTextIsMistyped(string valid)
    {
        string[] pieces = ["{", "}", "[", "]", "=", ",", ":", "\"", "\\", "${", "<<", "/*", "#", "-", ".", "\n", "\0", "\uDC80", "😀"];
        var results = new HashSet<bool>();
        foreach (var text in Typos.Of(valid, pieces))
        {
            results.Add(HclParser.TryParse(text, out var root, out var error));
            Assert.True(root is null != string.IsNullOrEmpty(error), text);

            Assert.True(HclParser.TryParseVersion2(text, out _, out error) || error.StartsWith("At ", StringComparison.Ordinal), text);
        }

        Assert.Equal(2, results.Count);
    }
}
