using System.Text.Json;
using Microsoft.Extensions.Configuration;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Settings;

/// <summary>appsettings.json and the documentation contain the same settings as the code.</summary>
public sealed class SettingsDocumentsTests
{
    private static readonly string AppSettings = Repository.PathOf("src", "NomadNodes.Agent", "appsettings.json");

    [Fact]
    public void AppSettings_AreTheDefaults()
    {
        var (settings, errors) = SettingsBinder.Bind(new ConfigurationBuilder().AddJsonFile(AppSettings).Build());

        Assert.Empty(errors);
        Assert.Equivalent(new ServerSettings(), settings, strict: true);
    }

    [Fact]
    public void AppSettings_NameEveryKey()
    {
        using var document = JsonDocument.Parse(File.ReadAllText(AppSettings));

        Assert.Equal(Keys(), KeysOf(document.RootElement, "").Order(StringComparer.Ordinal));
    }

    [Fact]
    public void SettingsPage_NamesEveryKey()
    {
        var page = File.ReadAllText(Repository.PathOf("docs", "settings.md"));

        Assert.All(Keys(), key => Assert.Contains($"`{key}`", page, StringComparison.Ordinal));
    }

    private static IReadOnlyList<string> Keys() => SettingsBinder.Names();

    private static IEnumerable<string> KeysOf(JsonElement element, string path) => element.ValueKind == JsonValueKind.Object
        ? element.EnumerateObject().SelectMany(member => KeysOf(member.Value, path.Length == 0 ? member.Name : $"{path}:{member.Name}"))
        : [path];
}
