using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using NomadNodes.Records;

namespace NomadNodes.Tests.Records;

public sealed class RecordGeneratorTests
{
    private const string Attributes = """
        namespace NomadNodes.Model
        {
            internal sealed class NomadRecordAttribute : System.Attribute { public NomadRecordAttribute(string goName) { } public bool AlphabeticalJson { get; set; } }
            internal sealed class JsonOnlyAttribute : System.Attribute { public JsonOnlyAttribute(string name = null) { } }
            internal sealed class NomadStubAttribute : System.Attribute { }
            internal sealed class ResponseOrderAttribute : System.Attribute { public ResponseOrderAttribute(int order) { } }
            internal sealed class NotInFiltersAttribute : System.Attribute { }
            internal sealed class OmitEmptyAttribute : System.Attribute { }
        }
        """;

    [Fact]
    public void Json_HasTheMembersInOrderOfDeclaration()
    {
        var text = Generated("""
            [NomadRecord("structs.Pet")] partial record Pet
            {
                public string Name { get; init; }
                [JsonOnly] internal bool IsOld => Age > 9;
                [OmitEmpty] public long Age { get; init; }
            }
            """);

        Assert.Equal(["Member(\"Name\"u8, Name)", "Member(\"IsOld\"u8, IsOld)", "OmitEmpty(\"Age\"u8, Age)"], Written(text));
    }

    [Fact]
    public void Json_IsAlphabetical_IfTheRecordRequestsIt()
    {
        var text = Generated("""
            [NomadRecord("structs.Pet", AlphabeticalJson = true)] partial record Pet { public string Name { get; init; } public long Age { get; init; } }
            """);

        Assert.Equal(["Member(\"Age\"u8, Age)", "Member(\"Name\"u8, Name)"], Written(text));
    }

    [Fact]
    public void JsonOnlyProperty_ReplacesTheStoredOneOfItsName_InJsonButNotInFilters()
    {
        var text = Generated("""
            [NomadRecord("structs.Pet")] partial record Pet { public string Chip { get; init; } [JsonOnly("Chip")] internal static string HiddenChip => ""; }
            """);

        Assert.Equal(["Member(\"Chip\"u8, HiddenChip)"], Written(text));
        Assert.Contains(".String(\"Chip\", static r => r.Chip)", text, StringComparison.Ordinal);
    }

    [Fact]
    public void UnknownType_IsAnErrorAtTheProperty()
    {
        var result = Run("""[NomadRecord("structs.Pet")] partial record Pet { public System.Guid Chip { get; init; } }""");

        var error = Assert.Single(result.Diagnostics);
        Assert.Equal(DiagnosticSeverity.Error, error.Severity);
        Assert.StartsWith(
            "The record generator does not support the type of 'Pet.Chip'.",
            error.GetMessage(null),
            StringComparison.Ordinal);
        Assert.Empty(result.GeneratedTrees);
    }

    [Fact]
    public void Stub_WritesItsProperties()
    {
        var text = Generated("[NomadStub] partial struct PetStub { public string Name => null; public long Age => 1; }");

        Assert.Equal(["Member(\"Name\"u8, Name)", "Member(\"Age\"u8, Age)"], Written(text));
    }

    [Fact]
    public void Member_CanMoveInResponses_AndStayOutOfFilters()
    {
        var text = Generated("""
            [NomadRecord("structs.Pet")] partial record Pet
            {
                [ResponseOrder(1), NotInFilters] public string Chip { get; init; }
                public long Age { get; init; }
            }
            """);

        Assert.Equal(["Member(\"Age\"u8, Age)", "Member(\"Chip\"u8, Chip)"], Written(text));
        Assert.DoesNotContain("r => r.Chip", text, StringComparison.Ordinal);
    }

    private static string Generated(string record) => Assert.Single(Run(record).GeneratedTrees).ToString();

    private static IEnumerable<string> Written(string text) =>
        text.Split('\n')
            .Select(line => line.Trim())
            .Where(line =>
                line.StartsWith("w.", StringComparison.Ordinal)
                && line.Contains("(\"", StringComparison.Ordinal)
                && !line.Contains("record.", StringComparison.Ordinal))
            .Select(line => line[2..^1]);

    private static GeneratorDriverRunResult Run(string record)
    {
        var trees = new[] { Attributes, "using NomadNodes.Model;\nnamespace Zoo {\n" + record + "}" }
            .Select(text => CSharpSyntaxTree.ParseText(text));
        var compilation = CSharpCompilation.Create("Zoo", trees, [MetadataReference.CreateFromFile(typeof(object).Assembly.Location)]);
        return CSharpGeneratorDriver.Create(new RecordGenerator()).RunGenerators(compilation).GetRunResult();
    }
}
