using System.Text;
using NomadNodes.Cli;
using NomadNodes.Settings;

namespace NomadNodes.Tests.Program;

/// <summary>The environment variables and the file <c>appsettings.json</c> of one test.</summary>
internal sealed class SettingsEnvironment : IDisposable
{
    private readonly List<string> _variables = [];

    /// <summary>Gets the prefix of the variables. They belong to the whole process, so each test has a separate one.</summary>
    public string Prefix { get; } = $"TEST_{Guid.NewGuid():N}_";

    public string Folder { get; } = Directory.CreateTempSubdirectory("nomadnodes-test-").FullName;

    public (ServerSettings Settings, IReadOnlyList<string> Errors) Read(params string[] args) => SettingsSources.Read(args, Folder, Prefix);

    public void WriteFile(string text) => WriteFile(Encoding.UTF8.GetBytes(text));

    public void WriteFile(byte[] bytes) => File.WriteAllBytes(Path.Combine(Folder, "appsettings.json"), bytes);

    public void SetVariable(string key, string value)
    {
        _variables.Add(Prefix + key);
        Environment.SetEnvironmentVariable(Prefix + key, value);
    }

    public void Dispose()
    {
        foreach (var variable in _variables)
        {
            Environment.SetEnvironmentVariable(variable, null);
        }

        Directory.Delete(Folder, recursive: true);
    }
}
