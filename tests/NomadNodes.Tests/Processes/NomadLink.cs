using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

/// <summary>The program under the name <c>nomad</c>.</summary>
public sealed class NomadLink : IDisposable
{
    private readonly DirectoryInfo _links = Directory.CreateTempSubdirectory("nomadnodes-link-");

    public NomadLink()
    {
        var program = Path.Combine(TestedProgram.Folder, Executable.FileName("nomadnodes"));
        if (OperatingSystem.IsWindows())
        {
            File.Copy(program, Nomad, overwrite: true);
        }
        else
        {
            File.CreateSymbolicLink(Nomad, program);
        }
    }

    public void Dispose() => _links.Delete(recursive: true);

    /// <summary>A directory whose processes are started as <c>nomad</c>, with no other configuration than Nomad's.</summary>
    internal AgentDirectory CreateDirectory()
    {
        var directory = new AgentDirectory { Program = [Nomad] };
        directory.Environment.Remove("NOMADNODES_Http__Port");
        foreach (var (name, value) in TestedProgram.RuntimeEnvironment)
        {
            directory.Environment[name] = value;
        }

        return directory;
    }

    // Ordinary users of Windows cannot create links, and a copy finds the libraries only beside it.
    private string Nomad =>
        Path.Combine(OperatingSystem.IsWindows() ? TestedProgram.Folder : _links.FullName, Executable.FileName("nomad"));
}
