using System.IO.Compression;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Architecture;

/// <summary>Restores a project with our build settings. Its only package has an advisory in a local audit source.</summary>
[Trait("Level", "Release")]
public sealed class PackageAuditTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("nomadnodes-audit-");

    [ToolsTheory("dotnet")]
    [InlineData("index.json", false, "warning NU1903", 0)]
    [InlineData("index.json", true, "error NU1903", 1)]
    [InlineData("missing.json", true, "warning NU1900", 0)]
    public async Task Restore_FailsOnlyInCi_AndOnlyForAnAdvisory(string index, bool isCi, string expected, int expectedCode)
    {
        await using var source = await StartAuditSourceAsync();
        WriteProject($"{source.Urls.Single()}/{index}");
        var environment = new Dictionary<string, string>
        {
            ["AdvisoriesAreErrors"] = isCi ? "true" : "",
            ["NUGET_PACKAGES"] = PathOf("packages"),
            ["NUGET_HTTP_CACHE_PATH"] = PathOf("cache"),
        };

        var (code, output) = await Command.RunAsync(_folder.FullName, environment, "dotnet", "restore", "--disable-build-servers");

        Assert.Contains(expected, output, StringComparison.Ordinal);
        Assert.Equal(expectedCode, code);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static async Task<WebApplication> StartAuditSourceAsync()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        builder.Services.AddRoutingCore();
        var app = builder.Build();
        app.MapGet("/index.json", (HttpRequest request) => $$"""
            {"version": "3.0.0", "resources": [{"@id": "http://{{request.Host}}/pages.json", "@type": "VulnerabilityInfo/6.7.0"}]}
            """);
        app.MapGet("/pages.json", (HttpRequest request) => $$"""
            [{"@name": "base", "@id": "http://{{request.Host}}/base.json", "@updated": "2026-01-01T00:00:00Z"}]
            """);
        app.MapGet("/base.json", () => """
            {"example": [{"severity": 2, "url": "https://nomad.example/advisory", "versions": "[1.0.0]"}]}
            """);
        await app.StartAsync();
        return app;
    }

    private void WriteProject(string auditSource)
    {
        File.Copy(Repository.PathOf("Directory.Build.props"), PathOf("Directory.Build.props"));
        File.WriteAllText(PathOf("App.csproj"), """
            <Project Sdk="Microsoft.NET.Sdk"><ItemGroup><PackageReference Include="Example" Version="1.0.0" /></ItemGroup></Project>
            """);
        File.WriteAllText(PathOf("nuget.config"), $"""
            <configuration>
              <packageSources><clear /><add key="feed" value="feed" /></packageSources>
              <auditSources><clear /><add key="audit" value="{auditSource}" allowInsecureConnections="true" /></auditSources>
            </configuration>
            """);
        var feed = _folder.CreateSubdirectory("feed");
        using var package = ZipFile.Open(Path.Combine(feed.FullName, "Example.1.0.0.nupkg"), ZipArchiveMode.Create);
        using var manifest = new StreamWriter(package.CreateEntry("Example.nuspec").Open());
        manifest.Write("<package><metadata><id>Example</id><version>1.0.0</version></metadata></package>");
    }

    private string PathOf(string name) => Path.Combine(_folder.FullName, name);
}
