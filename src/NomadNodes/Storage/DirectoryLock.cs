using System.Globalization;
using System.Text;

namespace NomadNodes.Storage;

/// <summary>
/// Locks a data directory for one server with a file that is open exclusively. The operating system releases the lock even if the process
/// crashes.
/// </summary>
internal sealed class DirectoryLock : IDisposable
{
    internal const string LockFile = "lock";

    // The process ID is in a separate file, because another process cannot read a file that is open exclusively.
    internal const string ProcessIdFile = "pid";

    private readonly FileStream _lock;
    private readonly string _processIdPath;

    private DirectoryLock(FileStream heldLock, string processIdPath)
    {
        _lock = heldLock;
        _processIdPath = processIdPath;
    }

    /// <summary>Locks a directory.</summary>
    /// <exception cref="StorageException">The directory cannot be created or written, or another server uses it.</exception>
    internal static DirectoryLock Take(string directory)
    {
        try
        {
            OwnerOnly.CreateDirectory(directory);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            throw StorageFailures.NoDirectory(directory, e);
        }

        var held = Open(directory);
        try
        {
            var processIdPath = Path.Combine(directory, ProcessIdFile);
            using var file = OwnerOnly.OpenFile(processIdPath, FileMode.Create, FileShare.Read);
            file.Write(Encoding.ASCII.GetBytes(Environment.ProcessId.ToString(CultureInfo.InvariantCulture)));
            return new DirectoryLock(held, processIdPath);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            held.Dispose();
            throw StorageFailures.CannotWrite(directory, e);
        }
    }

    public void Dispose()
    {
        // The file is deleted before the lock is released, because the next server writes its own file.
        try
        {
            // In a directory that was deleted meanwhile, another server can have its own.
            if (ReadProcessId(Path.GetDirectoryName(_processIdPath)!) is not { } id || id == Environment.ProcessId)
            {
                File.Delete(_processIdPath);
            }
        }
        catch (DirectoryNotFoundException)
        {
            // The directory is gone.
        }
        finally
        {
            _lock.Dispose();
        }
    }

    private static FileStream Open(string directory)
    {
        try
        {
            return OwnerOnly.OpenFile(Path.Combine(directory, LockFile), FileMode.OpenOrCreate, FileShare.None);
        }
        catch (IOException e) when (IsHeldByAnother(e))
        {
            throw StorageFailures.DirectoryInUse(directory, ReadProcessId(directory), e);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw StorageFailures.CannotWrite(directory, e);
        }
    }

    /// <summary>Gets whether a file could not be opened because it is open exclusively.</summary>
    internal static bool IsHeldByAnother(IOException e)
    {
        const int WindowsSharingViolation = unchecked((int)0x80070020);
        const int LinuxWouldBlock = 11;
        const int MacWouldBlock = 35;
        return e.HResult is WindowsSharingViolation or LinuxWouldBlock or MacWouldBlock;
    }

    private static int? ReadProcessId(string directory)
    {
        try
        {
            var text = File.ReadAllText(Path.Combine(directory, ProcessIdFile));
            return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var id) ? id : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The process ID is optional in the error message.
            return null;
        }
    }
}
