using System.Net;
using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>
/// The IP addresses of generated nodes. They are loopback addresses, so a client that calls a node directly never reaches a machine on the
/// user's network. None is below 127.1.0.0, where local services listen.
/// </summary>
internal static class LoopbackAddress
{
    // The fleet has 127.1.0.0 to 127.15.255.255.
    private const uint FirstOfOthers = 16;

    // The largest prime that fits up to 127.254.255.254. With a prime, numbered IDs get different addresses wherever their number is.
    private const uint CountOfOthers = 15_540_731;

    /// <summary>Gets whether a generated node can have an IPv4 address.</summary>
    public static bool Contains(IPAddress address)
    {
        Span<byte> bytes = stackalloc byte[4];
        return address.TryWriteBytes(bytes, out _) && bytes is [127, > 0, _, _];
    }

    /// <summary>Gets the address of a node in the fleet. Each number has a different one.</summary>
    public static string OfNumber(int number) => $"127.{1 + (number >> 16)}.{number >> 8 & 0xff}.{number & 0xff}";

    /// <summary>Gets the address of any other node, which depends on its ID only.</summary>
    public static string Of(UuidKey id)
    {
        var number = (uint)(new UInt128(id.High, id.Low) % CountOfOthers);
        var (network, host) = Math.DivRem(number, 254u);
        return $"127.{FirstOfOthers + (network >> 8)}.{network & 0xff}.{host + 1}";
    }
}
