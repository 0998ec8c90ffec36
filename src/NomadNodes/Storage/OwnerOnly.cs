using System.Runtime.Versioning;
using System.Security.AccessControl;
using System.Security.Principal;

namespace NomadNodes.Storage;

/// <summary>
/// Creates directories and files that only their owner can use, because the state contains tokens. Existing ones keep their permissions,
/// unless <see cref="Restrict"/> changes them. On Windows, new ones inherit the permissions of their parent, except those of
/// <see cref="OpenSecret"/>.
/// </summary>
internal static class OwnerOnly
{
    private const UnixFileMode ReadWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const UnixFileMode OfOwner = ReadWrite | UnixFileMode.UserExecute;

    public static void CreateDirectory(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(path);
        }
        else
        {
            Directory.CreateDirectory(path, OfOwner);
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

        var security = ForCurrentUser();
        return new FileInfo(path).Create(mode, FileSystemRights.Write | FileSystemRights.Synchronize, share, 1, FileOptions.None, security);
    }

    /// <summary>Takes the permissions of all other users from a regular file.</summary>
    public static void Restrict(FileStream file)
    {
        if (OperatingSystem.IsWindows())
        {
            // The handle has no right to change permissions.
            new FileInfo(file.Name).SetAccessControl(ForCurrentUser());
            return;
        }

        File.SetUnixFileMode(file.SafeFileHandle, File.GetUnixFileMode(file.SafeFileHandle) & OfOwner);
    }

    [SupportedOSPlatform("windows")]
    private static FileSecurity ForCurrentUser()
    {
        using var identity = WindowsIdentity.GetCurrent();
        var security = new FileSecurity();
        security.SetAccessRuleProtection(isProtected: true, preserveInheritance: false);
        security.AddAccessRule(new FileSystemAccessRule(identity.User!, FileSystemRights.FullControl, AccessControlType.Allow));
        return security;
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
