using System.Security.Cryptography;
using System.Text;
using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>Derives IDs from a text. The same text always gives the same ID.</summary>
internal static class HashedId
{
    public static UuidKey Of(string text)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(Encoding.UTF8.GetBytes(text), hash);
        // Version 8, variant 1: a UUID with custom content.
        hash[6] = (byte)((hash[6] & 0x0f) | 0x80);
        hash[8] = (byte)((hash[8] & 0x3f) | 0x80);
        return UuidKey.FromBytes(hash);
    }
}
