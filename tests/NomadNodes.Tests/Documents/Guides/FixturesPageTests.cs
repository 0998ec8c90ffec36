using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Runs the examples in the reference of each language, with the command for a seed in docs/fixtures.md.</summary>
[Trait("Level", "Landing")]
public sealed class FixturesPageTests : IDisposable
{
    private const string Add = "Add nodes and jobs";
    private const string Terminate = "Terminate or reboot a machine";
    private const string Check = "Check the result";
    private const string Request = "Assert a request";

    private readonly Terminal _terminal = new();

    public void Dispose() => _terminal.Dispose();

    [ToolsFact("sh", "pytest")]
    public async Task Python()
    {
        static string Indented(string section) => BlockOf("python", section).ReplaceLineEndings("\n    ");

        await _terminal.SaveAsync("test_page.py", $$"""
            import pytest

            def test_empty(nomad):
                {{Indented(Add)}}
                {{Indented(Check)}}

            @pytest.mark.parametrize("nomad_options", [{"Seed": "prod"}])
            def test_seeded(nomad):
                node = nomad.call("GET", "/v1/nodes")[0]["ID"]
                {{Indented(Terminate)}}
            """);

        await RunWithSeedAsync("pytest -p pytest_nomadnodes");
    }

    [ToolsFact("sh", "go")]
    public async Task Go()
    {
        const string Module = "git.nomad.example/nomadnodes.git/fixtures/go";
        await _terminal.SaveAsync("go.mod", $"""
            module page
            go 1.19
            require {Module} v0.0.0
            replace {Module} => "{Repository.PathOf("fixtures", "go")}"
            """);
        await _terminal.SaveAsync("page_test.go", $$"""
            package page

            import ("context"; "net/http"; "strings"; "testing"; "{{Module}}/nomadtest")

            func TestEmpty(t *testing.T) {
                nomad := nomadtest.New(t)
                {{BlockOf("go", Add)}}
                {{BlockOf("go", Check)}}
                nomad.Call("GET", "/v1/node/"+node, nil, nil)
            }

            func TestSeeded(t *testing.T) {
                nomad := nomadtest.New(t, nomadtest.Object{"Seed": "prod"})
                var nodes []struct{ ID string }
                nomad.Call("GET", "/v1/nodes", nil, &nodes)
                ctx, node := context.Background(), nodes[0].ID
                {{BlockOf("go", Terminate)}}
                if err != nil { t.Fatal(err) }
            }

            func TestRequest(t *testing.T) {
                nomad := nomadtest.New(t)
                node := nomad.AddNodes(nil, "a")[0]
                body := strings.NewReader(`{"Eligibility": "ineligible"}`)
                if _, err := http.Post(nomad.Address+"/v1/node/"+node+"/eligibility", "", body); err != nil { t.Fatal(err) }
                {{BlockOf("go", Request)}}
            }
            """);

        await RunWithSeedAsync("go test -count=1 -vet=off");
    }

    [ToolsFact("sh", "node")]
    public async Task JavaScript()
    {
        await _terminal.SaveAsync("page.mjs", $$"""
            import { bubble } from "{{new Uri(Repository.PathOf("fixtures", "javascript", "index.js")).AbsoluteUri}}";

            await bubble(async (nomad) => {
              {{BlockOf("javascript", Add)}}
              {{BlockOf("javascript", Check)}}
            });

            await bubble(async (nomad) => {
              const node = (await nomad.call("GET", "/v1/nodes"))[0].ID;
              {{BlockOf("javascript", Terminate)}}
            }, { Seed: "prod" });

            await bubble(async (nomad) => {
              const [node] = await nomad.addNodes(["a"]);
              await fetch(`${nomad.address}/v1/node/${node}/eligibility`, { method: "PUT", body: '{"Eligibility": "ineligible"}' });
              {{BlockOf("javascript", Request)}}
            });
            """);

        await RunWithSeedAsync("node page.mjs");
    }

    private static string BlockOf(string language, string section) =>
        CodeBlock.AllOf($"docs/{language}-reference.md", language).Single(block => block.Section == section).Text;

    private async Task RunWithSeedAsync(string testCommand)
    {
        Directory.CreateDirectory(Path.Combine(_terminal.Directory.Path, "seeds"));
        await _terminal.SaveAsync("seeds/prod.json", """{"Fleet": {"Count": 1}}""");
        var command = CodeBlock.AllOf("docs/fixtures.md", "bash").Single().Text;
        await _terminal.RunAsync(command.Replace("COMMAND", testCommand, StringComparison.Ordinal));
    }
}
