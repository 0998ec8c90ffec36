using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Documents.Guides.GuideShell;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Runs the fake cloud and the checks of "Break a driver" in each reference, with services that reboot two machines.</summary>
[Trait("Level", "Landing")]
public sealed class LateDockerRecipeTests
{
    private const string TwoAtOnce = "2 were unavailable at once";

    /// <summary>Gets what a service waits for after a reboot, and the failure of its test.</summary>
    public static TheoryData<string, string?> Services { get; } = new()
    {
        { "kernel,ready,docker", null },
        { "ready,docker", TwoAtOnce },
        { "kernel,ready", TwoAtOnce },
    };

    [ToolsTheory("pytest")]
    [MemberData(nameof(Services))]
    public Task Python(string awaited, string? failure)
    {
        var (cloud, checks) = RecipeOf("python", indent: "    ");
        var test = $$"""
            import threading, time

            def test_rollout(nomad):
                nodes = nomad.add_nodes("a", "b")
                {{cloud}}

                def is_back(node):
                    shown = nomad.call("GET", f"/v1/node/{node}")
                    facts = {
                        "kernel": shown["Attributes"]["kernel.version"] == "6.12.0",
                        "ready": shown["Status"] == "ready",
                        "docker": shown["Drivers"]["docker"]["Healthy"],
                    }
                    return all(facts[name] for name in "{{awaited}}".split(","))

                def roll():
                    for node in nodes:
                        nomad.call("PUT", f"/v1/node/{node}/eligibility", {"Eligibility": "ineligible"})
                        reboot(node)
                        while not is_back(node):
                            time.sleep(45)
                        nomad.call("PUT", f"/v1/node/{node}/eligibility", {"Eligibility": "eligible"})

                nomad.run(roll)
                node = nodes[-1]
                {{checks}}
            """;
        return FollowAsync([RunOf("pytest -p pytest_nomadnodes", failure, ("test_rollout.py", test))], failure ?? "1 passed");
    }

    [NewGoTheory]
    [MemberData(nameof(Services))]
    public Task Go(string awaited, string? failure)
    {
        const string Module = "git.nomad.example/nomadnodes.git/fixtures/go";
        var (cloud, checks) = RecipeOf("go");
        var module = $"module page\ngo 1.25\nrequire {Module} v0.0.0\nreplace {Module} => \"{Repository.PathOf("fixtures", "go")}\"\n";
        var test = $$"""
            package page

            import ("context"; "strings"; "testing"; "time"; "{{Module}}/nomadtest")

            func isBack(nomad *nomadtest.Cluster, node string) bool {
                var shown struct { Status string; Attributes map[string]string; Drivers map[string]struct{ Healthy bool } }
                nomad.Call("GET", "/v1/node/"+node, nil, &shown)
                lacks := func(name string, fact bool) bool { return strings.Contains("{{awaited}}", name) && !fact }
                return !lacks("kernel", shown.Attributes["kernel.version"] == "6.12.0") &&
                    !lacks("ready", shown.Status == "ready") && !lacks("docker", shown.Drivers["docker"].Healthy)
            }

            func rollOut(nomad *nomadtest.Cluster, run func(func(context.Context) error)) {
                nodes := nomad.AddNodes(nil, "a", "b")
                {{cloud}}
                run(func(ctx context.Context) error {
                    for _, node := range nodes {
                        nomad.Call("PUT", "/v1/node/"+node+"/eligibility", nomadtest.Object{"Eligibility": "ineligible"}, nil)
                        if err := reboot(node); err != nil { return err }
                        for !isBack(nomad, node) {
                            if err := nomad.Sleep(ctx, 45*time.Second); err != nil { return err }
                        }
                        nomad.Call("PUT", "/v1/node/"+node+"/eligibility", nomadtest.Object{"Eligibility": "eligible"}, nil)
                    }
                    return nil
                })
                node := nodes[1]
                {{checks}}
            }

            func TestBubble(t *testing.T) {
                nomadtest.Bubble(t, func(t *testing.T, nomad *nomadtest.Cluster) {
                    rollOut(nomad, func(service func(context.Context) error) {
                        if err := service(t.Context()); err != nil { t.Fatal(err) }
                    })
                })
            }

            func TestRun(t *testing.T) {
                nomad := nomadtest.New(t)
                rollOut(nomad, nomad.Run)
            }
            """;
        var both = failure is null ? null : $"FAIL: TestBubble…{failure}…FAIL: TestRun…{failure}";
        return FollowAsync([RunOf("go test -count=1 -vet=off", both, ("go.mod", module), ("page_test.go", test))], failure ?? "ok ");
    }

    [ToolsTheory("node")]
    [MemberData(nameof(Services))]
    public Task JavaScript(string awaited, string? failure)
    {
        var (cloud, checks) = RecipeOf("javascript");
        var test = $$"""
            import { bubble } from "{{new Uri(Repository.PathOf("fixtures", "javascript", "index.js")).AbsoluteUri}}";

            await bubble(async (nomad) => {
              const nodes = await nomad.addNodes(["a", "b"]);
              {{cloud}}
              const isBack = async (node) => {
                const { Attributes, Status, Drivers } = await nomad.call("GET", `/v1/node/${node}`);
                const kernel = Attributes["kernel.version"] === "6.12.0";
                const facts = { kernel, ready: Status === "ready", docker: Drivers.docker.Healthy };
                return "{{awaited}}".split(",").every((name) => facts[name]);
              };
              for (const node of nodes) {
                await nomad.call("PUT", `/v1/node/${node}/eligibility`, { Eligibility: "ineligible" });
                await reboot(node);
                while (!(await isBack(node))) await new Promise((wake) => setTimeout(wake, 45_000));
                await nomad.call("PUT", `/v1/node/${node}/eligibility`, { Eligibility: "eligible" });
              }
              const node = nodes[1];
              {{checks}}
            });
            console.log("The test has passed.");
            """;
        return FollowAsync([RunOf("node page.mjs", failure, ("page.mjs", test))], failure ?? "The test has passed.");
    }

    private static (string Cloud, string Checks) RecipeOf(string language, string indent = "")
    {
        var blocks = CodeBlock.AllOf($"docs/{language}-reference.md", language)
            .Where(block => block.Section == "Break a driver")
            .Select(block => block.Text.ReplaceLineEndings($"\n{indent}"))
            .ToList();
        return (blocks[0], blocks[1]);
    }

    private static GuideRun RunOf(string command, string? failure, params (string Name, string Text)[] files) =>
        new(command, files.ToDictionary(), failure);
}
