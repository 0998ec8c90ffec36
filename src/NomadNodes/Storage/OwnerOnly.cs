using System.Security.AccessControl;
using System.Security.Principal;

namespace NomadNodes.Storage;

/// <summary>
/// Creates directories and files that only their owner can use, because the state contains tokens. Existing ones keep their permissions.
/// On Windows, new ones inherit the permissions of their parent, except those of <see cref="OpenSecret"/>.
/// </summary>
internal static class OwnerOnly
{
    private const UnixFileMode ReadWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    public static void CreateDirectory(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(path);
        }
        else
        {
            Directory.CreateDirectory(path, ReadWrite | UnixFileMode.UserExecute);
        }
    }

    /// <summary>Opens a file for writing, without a buffer.</summary>
    public static FileStream OpenFile(string path, FileMode mode, FileShare share) => Open(path, mode, FileAccess.ReadWrite, share);

    /// <summary>Opens a file only for writing, without a buffer. On Windows too, only the current user can read a new one.</summary>
    public static FileStream OpenSecret(string path, FileMode mode, FileShare share)
    {
        if (!OperatingSystem.IsWindows())
        {
            return Open(path, mode, FileAccess.Write, share);
        }

        using var identity = WindowsIdentity.GetCurrent();
        var security = new FileSecurity();
        security.SetAccessRuleProtection(isProtected: true, preserveInheritance: false);
        security.AddAccessRule(new FileSystemAccessRule(identity.User!, FileSystemRights.FullControl, AccessControlType.Allow));
        return new FileInfo(path).Create(mode, FileSystemRights.Write | FileSystemRights.Synchronize, share, 1, FileOptions.None, security);
    }

    private static FileStream Open(string path, FileMode mode, FileAccess access, FileShare share)
    {
        var options = new FileStreamOptions { Mode = mode, Access = access, Share = share, BufferSize = 0 };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = ReadWrite;
        }

        return new FileStream(path, options);
    }
}
