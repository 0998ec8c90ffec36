using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Fixtures;

public sealed class PythonCopyTests
{
    [ToolsFact("python3")]
    public async Task Copy_HasTheModulesOfThePackage()
    {
        var (code, output) = await Command.RunAsync(Repository.Root, [], "python3", "build/join-python.py");

        Assert.True(code == 0, output);
        Assert.True(
            output == await File.ReadAllTextAsync(Repository.PathOf("samples", "python", "conftest.py")),
            "samples/python/conftest.py is out of date. Edit only the files in fixtures/, and run build/renew-fixtures.sh.");
    }
}
