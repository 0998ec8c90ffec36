using System.Diagnostics;
using System.Text;
using NomadNodes.Storage;

namespace NomadNodes.Http;

/// <summary>
/// Fills a missing or empty folder with one set of files, even if several processes try at once, or one of them is killed. The folder
/// itself is never replaced, because it can be a mount point or a working directory.
/// </summary>
/// <remarks>
/// The holder of the lock writes all files into a draft folder, and then moves them out. So a draft is complete if one of its files has
/// arrived, and the next holder moves the rest.
/// </remarks>
internal static class EmptyFolder
{
    internal const string LockName = ".nomadnodes-lock";
    internal const string DraftName = ".nomadnodes-draft";

    // The root of a new file system has this folder.
    private const string LostAndFound = "lost+found";

    private const int MaxDenials = 100;

    private static readonly TimeSpan LockTimeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan LockInterval = TimeSpan.FromMilliseconds(10);

    /// <summary>Does not write to a folder that is already filled, so that one can be read-only.</summary>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The folder cannot be read or written.</exception>
    public static void Fill(string folder, Func<NewFile[]> create)
    {
        var (lockFile, draft) = (Path.Combine(folder, LockName), Path.Combine(folder, DraftName));
        Directory.CreateDirectory(folder);
        // The order matters: a draft that is gone after a file was seen has arrived completely.
        if (!IsEmpty(folder) && !Directory.Exists(draft) && !File.Exists(lockFile))
        {
            return;
        }

        using var held = WaitForLock(lockFile);
        if (IsEmpty(folder))
        {
            WriteDraft(draft, create());
        }

        if (Directory.Exists(draft))
        {
            MoveDraft(draft, folder);
        }
    }

    private static bool IsEmpty(string folder) =>
        Directory.EnumerateFileSystemEntries(folder).All(entry => Path.GetFileName(entry) is LockName or DraftName or LostAndFound);

    // The operating system releases the lock of a killed process, and the next holder deletes its file.
    private static FileStream WaitForLock(string path)
    {
        var waited = Stopwatch.StartNew();
        var denials = 0;
        while (true)
        {
            try
            {
                return new FileStream(path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.None, 0, FileOptions.DeleteOnClose);
            }
            catch (IOException error) when (DirectoryLock.IsHeldByAnother(error) && waited.Elapsed < LockTimeout)
            {
                Thread.Sleep(LockInterval);
            }
            catch (UnauthorizedAccessException) when (OperatingSystem.IsWindows() && ++denials < MaxDenials)
            {
                // Windows also denies the access to a file while it deletes it.
                Thread.Sleep(LockInterval);
            }
        }
    }

    private static void WriteDraft(string draft, NewFile[] files)
    {
        if (Directory.Exists(draft))
        {
            Directory.Delete(draft, recursive: true);
        }

        Directory.CreateDirectory(draft);
        foreach (var (name, text, isSecret) in files)
        {
            var path = Path.Combine(draft, name);
            using var file = isSecret ? OwnerOnly.OpenSecret(path, FileMode.CreateNew, FileShare.None) : File.Create(path);
            file.Write(Encoding.UTF8.GetBytes(text));
        }
    }

    private static void MoveDraft(string draft, string folder)
    {
        var moves = Directory.GetFiles(draft).ToDictionary(file => file, file => Path.Combine(folder, Path.GetFileName(file)));
        // After a killed start, the user can have added other files with these names. The draft does not fit them.
        if (!moves.Values.Any(Path.Exists))
        {
            foreach (var (source, target) in moves)
            {
                File.Move(source, target);
            }
        }

        Directory.Delete(draft, recursive: true);
    }
}

/// <param name="IsSecret">Whether only the owner can read the file.</param>
internal sealed record NewFile(string Name, string Text, bool IsSecret);
