namespace NomadNodes.Cli;

/// <summary>
/// A file with the address of the server, for scripts that start a server on a free port with <c>-ready-file PATH</c>. It contains the
/// address and a newline. It exists exactly as long as the server accepts requests.
/// </summary>
internal sealed class ReadyFile : IDisposable
{
    public const string Flag = "ready-file";

    private readonly string? _path;

    /// <summary>Removes the file of an earlier server.</summary>
    /// <param name="path">The path, or null or an empty string if no file is requested.</param>
    public ReadyFile(string? path)
    {
        _path = string.IsNullOrEmpty(path) ? null : path;
        Dispose();
    }

    /// <summary>Removes the flag from a command line. If it occurs more than once, the last value is used.</summary>
    public static (string? Path, string[] Others) Take(string[] args)
    {
        string? path = null;
        var others = new List<string>();
        for (var i = 0; i < args.Length; i++)
        {
            var (name, value) = Split(args[i]);
            if (name != Flag || (value is null && i + 1 == args.Length))
            {
                others.Add(args[i]);
            }
            else
            {
                path = value ?? args[++i];
            }
        }

        return (path, [.. others]);
    }

    /// <summary>Writes the file atomically, so that readers never see a part of it.</summary>
    public void Write(Uri address)
    {
        if (_path is null)
        {
            return;
        }

        var temporary = _path + ".tmp";
        File.WriteAllText(temporary, address.ToString().TrimEnd('/') + "\n");
        File.Move(temporary, _path, overwrite: true);
    }

    public void Dispose()
    {
        if (_path is not null)
        {
            File.Delete(_path);
        }
    }

    private static (string? Name, string? Value) Split(string argument)
    {
        if (!argument.StartsWith('-'))
        {
            return (null, null);
        }

        var text = argument.TrimStart('-');
        return text.IndexOf('=', StringComparison.Ordinal) is var end and >= 0 ? (text[..end], text[(end + 1)..]) : (text, null);
    }
}
