using System.Reflection;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using NomadNodes.Tests.Documents.Guides;

namespace NomadNodes.Testing.Tests;

/// <summary>
/// Follows the .NET guides: compiles their files at each "dotnet test", and runs their test, which must fail or pass as the page shows.
/// </summary>
public sealed class GuideTests
{
    internal const string Autoscaler = "../samples/Autoscaler/README.md";

    // As in a project of "dotnet new xunit".
    private const string ImplicitUsings = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Net.Http;
        global using System.Net.Http.Json;
        global using System.Threading;
        global using System.Threading.Tasks;
        global using Xunit;
        """;

    private static readonly MetadataReference[] References =
    [
        .. ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator)
            .Select(path => MetadataReference.CreateFromFile(path)),
    ];

    [Fact]
    public Task FirstTest_FailsAsThePageShows_AndThenPasses() => Test_FailsAsThePageShows_AndThenPasses("first-test.md");

    [Theory]
    [Trait("Level", "Landing")]
    [InlineData(Autoscaler)]
    [InlineData("sweep.md")]
    public async Task Test_FailsAsThePageShows_AndThenPasses(string page)
    {
        var runs = Guide.RunsOf(page);

        Assert.True(runs is [{ Failure: not null }, .., { Failure: null }]);
        foreach (var run in runs)
        {
            await FollowAsync(run);
        }
    }

    /// <summary>A tick is 100 ns, so this deadline is 18 s.</summary>
    [Fact]
    [Trait("Level", "Landing")]
    public Task FirstTest_FindsADeadlineInTicks()
    {
        var run = Guide.RunsOf("first-test.md")[^1].With("Maintenance.cs", "3_600_000_000_000", "TimeSpan.FromMinutes(30).Ticks");
        return FollowAsync(run with { Failure = "forced-drain" });
    }

    [Fact]
    [Trait("Level", "Release")]
    public Task FirstTest_SurvivesALongDrain() => FollowAsync(FirstTestWithALongDrain());

    [Fact]
    [Trait("Level", "Release")]
    public Task FirstTest_TimesOutInALongDrain_WithoutItsWait() =>
        FollowAsync(FirstTestWithALongDrain().With("Maintenance.cs", "&wait=1m", "") with { Failure = "HttpClient.Timeout" });

    /// <summary>The batch job of the clutter makes the drain last until its deadline.</summary>
    [Fact]
    [Trait("Level", "Release")]
    public Task Autoscaler_SurvivesALongDrain() => FollowAsync(Guide.RunsOf(Autoscaler)[^1]
        .With("Autoscaler.cs", "FromMinutes(5)", "FromMinutes(10)")
        .With("AutoscalerTests.cs", "FromMinutes(10)", "FromMinutes(15)"));

    /// <summary>The backup starts during the drain, and runs on the other node.</summary>
    [Fact]
    [Trait("Level", "Release")]
    public Task Sweep_SurvivesALongDrain() => FollowAsync(Guide.RunsOf("sweep.md")[^1]
        .With("BackupTests.cs", "using var http", """
            var node = await nomad.Nodes.AddAsync();
            await nomad.Jobs.RunAsync("report", 1, j => j.OfType("batch").Ending(TimeSpan.FromMinutes(15)));
            await nomad.Nodes.AddAsync();
            await nomad.Nodes.DrainAsync(node.ID);
            using var http
            """)
        .With("BackupTests.cs", "var backups", """
            await nomad.Clock.RunForAsync(TimeSpan.FromMinutes(10));
            Assert.NotNull((await nomad.Nodes.GetAsync(node.ID)).DrainStrategy);
            var backups
            """));

    internal static async Task FollowAsync(GuideRun run)
    {
        var test = Compile(run.Files).GetExportedTypes()
            .SelectMany(type => type.GetMethods())
            .Single(method => method.IsDefined(typeof(FactAttribute)));

        var error = await Record.ExceptionAsync(() => (Task)test.Invoke(Activator.CreateInstance(test.DeclaringType!), null)!);

        run.ShouldHaveEnded(error is null, error?.Message ?? "");
    }

    /// <summary>Moves the test of a file into a sweep, which gives it its server and the parameter <c>run</c>.</summary>
    /// <param name="run">The files of the guide.</param>
    /// <param name="file">The name of the test's file.</param>
    /// <param name="options">The statements that set the sweep's options <c>o</c>.</param>
    internal static GuideRun InSweep(GuideRun run, string file, string options) => run
        .With(file, Regex.Match(run.Files[file], @"public async Task \w+\(\)").Value, $$"""
            public Task Sweep() => NomadSweep.RunAsync(TestAsync, o => { {{options}} });

            private static async Task TestAsync(SweepRun run)
            """)
        .With(file, Regex.Match(run.Files[file], "await using var nomad[^;]*;").Value, "var nomad = run.Nomad;");

    internal static Assembly Compile(IReadOnlyDictionary<string, string> files)
    {
        var compilation = CSharpCompilation.Create(
            $"Guide{Guid.NewGuid():N}",
            [CSharpSyntaxTree.ParseText(ImplicitUsings), .. files.Select(file => CSharpSyntaxTree.ParseText(file.Value, path: file.Key))],
            References,
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary, nullableContextOptions: NullableContextOptions.Enable));
        using var image = new MemoryStream();

        // CS1701: a package was built for an earlier .NET. The SDK suppresses it, too.
        var diagnostics = compilation.Emit(image).Diagnostics;
        Assert.DoesNotContain(diagnostics, one => one is { Severity: >= DiagnosticSeverity.Warning, Id: not "CS1701" });
        return Assembly.Load(image.ToArray());
    }

    /// <summary>A batch job keeps an old node draining for ten minutes, and the client's timeout follows the shared clock.</summary>
    private static GuideRun FirstTestWithALongDrain() => Guide.RunsOf("first-test.md")[^1].With(
        "MaintenanceTests.cs", "await nomad.Nodes.AddAsync(2);", """
        await nomad.Jobs.RunAsync("report", 1, j => j.OfType("batch").Ending(TimeSpan.FromMinutes(10)));
        await nomad.Nodes.AddAsync(2);
        _ = nomad.Clock.Provider;
        """);
}
