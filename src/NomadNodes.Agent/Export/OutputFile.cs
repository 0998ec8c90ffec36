namespace NomadNodes.Cli.Export;

/// <summary>Writes a file so that a failure, such as a full disk, leaves its earlier content whole.</summary>
internal static class OutputFile
{
    public static async Task WriteAsync(string path, Func<TextWriter, Task> write)
    {
        if (FindEarlier(path) is not { } earlier || TryCreateBeside(earlier) is not { } temporary)
        {
            await WriteDirectlyAsync(path, write);
            return;
        }

        try
        {
            if (!OperatingSystem.IsWindows())
            {
                // The owner may have hidden the file, because secrets can remain in it.
                File.SetUnixFileMode(temporary, earlier.UnixFileMode);
            }

            await WriteDirectlyAsync(temporary, write);
            Replace(earlier.FullName, temporary);
        }
        finally
        {
            File.Delete(temporary);
        }
    }

    /// <summary>Follows links to a file with content. Devices and pipes, which must not be replaced, have the length 0.</summary>
    private static FileInfo? FindEarlier(string path)
    {
        var file = new FileInfo(path);
        var target = file.LinkTarget is null ? file : file.ResolveLinkTarget(returnFinalTarget: true) as FileInfo;
        if (target is not { Exists: true, Length: > 0 })
        {
            return null;
        }

        // This throws for a write-protected file, which a rename would replace.
        File.OpenHandle(target.FullName, FileMode.Open, FileAccess.Write).Dispose();
        return target;
    }

    private static string? TryCreateBeside(FileInfo file)
    {
        var path = Path.Combine(file.DirectoryName!, $".{Path.GetRandomFileName()}.tmp");
        try
        {
            File.OpenHandle(path, FileMode.CreateNew, FileAccess.Write).Dispose();
            return path;
        }
        catch (UnauthorizedAccessException)
        {
            // A file can be writable in a folder that is not.
            return null;
        }
    }

    private static async Task WriteDirectlyAsync(string path, Func<TextWriter, Task> write)
    {
        await using var writer = new StreamWriter(path);
        await write(writer);
    }

    private static void Replace(string path, string temporary)
    {
        try
        {
            File.Move(temporary, path, overwrite: true);
        }
        catch (IOException)
        {
            // A file that is mounted into a container can be written, but not replaced.
            File.Copy(temporary, path, overwrite: true);
        }
    }
}
