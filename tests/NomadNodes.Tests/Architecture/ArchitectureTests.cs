using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Architecture;

public sealed class ArchitectureTests
{
    // The folders of src/NomadNodes. Each may use only those before it.
    private static readonly string[] Order =
    [
        "Model", "Errors", "Settings", "Hcl", "Storage", "State", "Authentication", "Http", "Scheduling", "Acl", "Namespaces", "Variables",
        "Events", "Jobs", "ServiceDiscovery", "Nodes", "NodePools", "Deployments", "Allocations", "Evaluations", "Simulation", "Agent",
        "Emulator", "Hosting",
    ];

    [Fact]
    public void Order_ListsTheFoldersThatExist() =>
        Assert.Equal(SourceFile.All.Select(file => file.Folder).Distinct().Order(), Order.Order());

    [Fact]
    public void Documentation_ShowsTheOrder() => Assert.Equal(
        Order,
        File.ReadLines(Repository.PathOf("docs", "architecture.md"))
            .Where(line => line.StartsWith("| `", StringComparison.Ordinal))
            .Select(line => line.Split('`')[1])
            .Where(Order.Contains));

    [Fact]
    public void Folder_UsesOnlyFoldersBeforeIt() => Assert.Empty(
        from file in SourceFile.All
        from used in file.UsedFolders
        where Array.IndexOf(Order, used) > Array.IndexOf(Order, file.Folder)
        select $"{file.Path} uses {used}");

    /// <summary>Without this, a file could use a later folder and not name it. The public types of Hosting keep their namespace.</summary>
    [Fact]
    public void Namespace_IsThatOfTheTopFolder()
    {
        var inRoot = SourceFile.All.Where(file => file.Namespace == "NomadNodes").ToList();

        Assert.Equal(["ServerApp", "ServerAppOptions", "StartBanner"], inRoot.Select(file => file.Name).Order());
        Assert.All(
            SourceFile.All.Except(inRoot),
            file => Assert.StartsWith($"NomadNodes.{file.Folder}.", file.Namespace + ".", StringComparison.Ordinal));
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
        file => Assert.True(file.IsEndpoint || file.Folder is "Hosting" or "Http" or "Emulator", file.Path));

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

    private static IEnumerable<SourceFile> FilesWith(string text) =>
        SourceFile.All.Where(file => file.Text.Contains(text, StringComparison.Ordinal));
}
