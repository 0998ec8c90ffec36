using NomadNodes.Model;

namespace NomadNodes.Cli.Nomad;

/// <summary>Validates a list of ports and port ranges, such as <c>22,8000-8002</c>.</summary>
internal static class PortList
{
    /// <summary>Returns null if the list is valid.</summary>
    public static string? Validate(string text) => text.Split(',').Select(PartError).FirstOrDefault(error => error is not null);

    private static string? PartError(string part)
    {
        var ends = new List<ulong>();
        foreach (var end in part.Split('-', StringSplitOptions.TrimEntries))
        {
            if (!GoInt.TryParseUint(end, out var port, out var error))
            {
                return error;
            }

            if (port > ushort.MaxValue)
            {
                return $"port {port} is above {ushort.MaxValue}";
            }

            ends.Add(port);
        }

        return ends.Count > 2 || ends[0] > ends[^1] ? $"{part.Trim()} is not a range of ports" : null;
    }
}
