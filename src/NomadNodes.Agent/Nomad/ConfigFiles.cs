using NomadNodes.Filtering;
using NomadNodes.Hcl;
using NomadNodes.Model;

namespace NomadNodes.Cli.Nomad;

/// <summary>Reads the configuration files of an agent, which can be HCL or JSON. The content decides, not the file name.</summary>
internal static class ConfigFiles
{
    /// <summary>Reads files and folders.</summary>
    /// <param name="paths">
    /// The paths. Of a folder, all files with the extensions .hcl and .json are read in the order of their names. Later files take
    /// precedence.
    /// </param>
    /// <returns>The combined values and the files that were read.</returns>
    /// <exception cref="AgentConfigException">A file does not exist, cannot be read or is not valid.</exception>
    public static (ConfigTree Tree, IReadOnlyList<string> Files) Read(IReadOnlyList<string> paths)
    {
        var tree = new ConfigTree();
        var files = new List<string>();
        foreach (var path in paths)
        {
            foreach (var file in FilesOf(path))
            {
                tree.Merge(ReadOne(path, file));
                files.Add(file);
            }
        }

        return (tree, files);
    }

    private static IEnumerable<string> FilesOf(string path)
    {
        if (File.Exists(path))
        {
            return [path];
        }

        if (!Directory.Exists(path))
        {
            throw new AgentConfigException($"Error loading configuration from {path}: stat {path}: no such file or directory");
        }

        return Directory.EnumerateFiles(path)
            .Where(file => Path.GetExtension(file) is ".hcl" or ".json" && !IsLock(file))
            .Order(StringComparer.Ordinal);
    }

    // Some editors create such a lock file next to an open file.
    private static bool IsLock(string file) => Path.GetFileName(file).StartsWith(".#", StringComparison.Ordinal);

    private static ConfigTree ReadOne(string path, string file)
    {
        if (!HclParser.TryParse(TextOf(path, file), out var root, out var error))
        {
            throw Rejection(path, file, $"failed to decode HCL file {file}: {error}");
        }

        return ConfigReader.TryRead(root, file, out var tree, out error) ? tree : throw Rejection(path, file, error);
    }

    private static AgentConfigException Rejection(string path, string file, string error) =>
        new($"Error loading configuration from {path}: Error loading {file}: {error}");

    private static string TextOf(string path, string file)
    {
        try
        {
            return GoText.Decode(File.ReadAllBytes(file));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw Rejection(path, file, error.Message);
        }
    }
}

/// <summary>The exception that is thrown when the configuration is not valid. The message is the text of a Nomad agent.</summary>
/// <param name="lines">The lines of the message. They are escaped, except for tabs that indent them.</param>
internal sealed class AgentConfigException(params string[] lines) : Exception(string.Join('\n', lines.Select(Escape)))
{
    private static string Escape(string line) => line.StartsWith('\t') ? "\t" + Escape(line[1..]) : PrintableText.Escape(line);
}
