using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Architecture;

public sealed class ArchitectureTests
{
    // The folders of src/NomadNodes. Each may use only those before it. Emulator itself is not one, because its subfolders
    // would see its types without naming it.
    private static readonly string[] Order =
    [
        "Model", "Errors", "Settings", "Hcl", "Storage", "State", "Authentication", "Http", "Scheduling", "Acl", "Namespaces", "Variables",
        "Events", "Jobs", "ServiceDiscovery", "Nodes", "NodePools", "Deployments", "Allocations", "Evaluations", "Simulation", "Agent",
        "Emulator/Binding", "Emulator/Requests", "Emulator/Journal", "Emulator/Seeding", "Emulator/Allocations", "Emulator/Clutter",
        "Emulator/Nodes", "Emulator/Replacements", "Emulator/Faults", "Emulator/Conditions", "Emulator/Warnings", "Emulator/Clock",
        "Emulator/Clusters", "Emulator/Explanations", "Emulator/Sweeps", "Emulator/Steps", "Emulator/Traffic", "Emulator/History",
        "Emulator/Rehearsals", "Emulator/Scripts", "Emulator/Feed", "Emulator/Dashboard", "Emulator/Pages", "Emulator/Api",
        "Hosting",
    ];

    [Fact]
    public void Order_ListsTheFoldersThatExist() =>
        Assert.Equal(SourceFile.All.Select(file => file.Folder).Distinct().Order(), Order.Order());

    [Fact]
    public void Documentation_ShowsTheOrder() => Assert.Equal(
        Order,
        File.ReadLines(Repository.PathOf("src", "NomadNodes", "INTERNALS.md"))
            .Where(line => line.StartsWith("| `", StringComparison.Ordinal))
            .Select(line => line.Split('`')[1])
            .Where(Order.Contains));

    /// <summary>Inside Emulator, endpoints and their descriptions may use any folder, so that each lies with its subject.</summary>
    [Fact]
    public void Folder_UsesOnlyFoldersBeforeIt() => Assert.Empty(
        from file in SourceFile.All
        from used in file.UsedFolders
        where Array.IndexOf(Order, used) > Array.IndexOf(Order, file.Folder)
        where !((file.IsEndpoint || file.IsDocs) && IsInEmulator(file.Folder) && IsInEmulator(used))
        select $"{file.Path} uses {used}");

    [Theory]
    [InlineData("using NomadNodes.Emulator.Sweeps;", "Emulator/Sweeps")]
    [InlineData("using static NomadNodes.Emulator.Sweeps.RunName;", "Emulator/Sweeps")]
    [InlineData("global::NomadNodes.Emulator.Sweeps.ServerSweep sweep;", "Emulator/Sweeps")]
    [InlineData("Emulator.Sweeps.ServerSweep sweep;", "Emulator/Sweeps")]
    [InlineData("var depth = Sweeps.RunName.MaxDepth;", "Emulator/Sweeps")]
    [InlineData("Hosting.ClusterDirectory clusters;", "Hosting")]
    [InlineData("var rows = state.Nodes.Rows.Concat(Warnings.Read());")]
    public void UsedFolders_AreFoundByEachKindOfName(string code, params string[] expected) =>
        Assert.Equal(expected, new SourceFile("Emulator/Faults/Example.cs", code).UsedFolders);

    /// <summary>Without this, a file could use a later folder and not name it. The public types of Hosting keep their namespace.</summary>
    [Fact]
    public void Namespace_IsThatOfTheFolder()
    {
        var inRoot = SourceFile.All.Where(file => file.Namespace == "NomadNodes").ToList();

        Assert.Equal(["ServerApp", "StartBanner"], inRoot.Select(file => file.Name).Order());
        Assert.All(
            SourceFile.All.Except(inRoot),
            file => Assert.StartsWith($"NomadNodes.{file.Folder.Replace('/', '.')}.", file.Namespace + ".", StringComparison.Ordinal));
        Assert.DoesNotContain(
            SourceFile.All, file => file.Folder != "Hosting" && file.Words.Overlaps(inRoot.Select(root => root.Name)));
    }

    [Fact]
    public void OnlyStorage_KnowsEntityFramework() =>
        Assert.All(FilesWith("EntityFrameworkCore"), file => Assert.Equal("Storage", file.Folder));

    /// <summary>Rules know nothing of HTTP, so that the simulation and the control API can apply them, too.</summary>
    [Fact]
    public void OnlyEndpoints_KnowAspNet() => Assert.All(
        FilesWith("Microsoft.AspNetCore"),
        file => Assert.True(file.IsEndpoint || file.Folder.Split('/')[0] is "Hosting" or "Http" or "Emulator", file.Path));

    /// <summary>Services get what they use by constructor. BindAsync and IResult have only the request to get it from.</summary>
    [Fact]
    public void OnlyHostingAndBinding_AskTheContainer() => Assert.All(
        SourceFile.All.Where(file => file.Words.Overlaps(["IServiceProvider", "GetRequiredService", "GetService", "RequestServices"])),
        file => Assert.True(file.Folder == "Hosting" || file.Path.Contains("/Binding/", StringComparison.Ordinal), file.Path));

    /// <summary>Endpoints are the top of their folder: only other endpoints and their descriptions use them.</summary>
    [Fact]
    public void OnlyEndpoints_KnowEndpoints()
    {
        var endpoints = SourceFile.All.Where(file => file.IsEndpoint).Select(file => file.Name).ToHashSet();

        Assert.DoesNotContain(SourceFile.All, file => !file.IsEndpoint && !file.IsDocs && file.Words.Overlaps(endpoints));
    }

    private static bool IsInEmulator(string folder) => folder.StartsWith("Emulator/", StringComparison.Ordinal);

    private static IEnumerable<SourceFile> FilesWith(string text) =>
        SourceFile.All.Where(file => file.Text.Contains(text, StringComparison.Ordinal));
}
