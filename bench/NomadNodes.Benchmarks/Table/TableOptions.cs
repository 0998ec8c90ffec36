namespace NomadNodes.Benchmarks.Table;

/// <param name="Server">The folder of a published server.</param>
/// <param name="IsShort">Whether to run everything only once and briefly, to see that it works. The figures then mean little.</param>
/// <param name="Only">A part of the names of the rows to measure, or an empty string for all.</param>
internal sealed record TableOptions(string Server, bool IsShort, string Only)
{
    internal const string Usage = "table SERVER [--short] [--only TEXT]   SERVER: the folder of a published server (dotnet publish "
        + "src/NomadNodes.Agent -c Release -o SERVER)";

    /// <summary>Gets the number of nodes in most measurements.</summary>
    internal int Nodes => IsShort ? 200 : 5_000;

    internal int Rounds => IsShort ? 1 : 21;

    internal double Seconds => IsShort ? 0.05 : 0.2;

    /// <summary>Gets the time of load before the rounds. .NET needs about five seconds to optimize the code.</summary>
    internal double WarmUpSeconds => IsShort ? 0.05 : 7;

    /// <summary>Returns null if the arguments make no sense.</summary>
    internal static TableOptions? Parse(string[] args)
    {
        if (args is not [var server, .. var rest] || !File.Exists(Path.Combine(server, "nomadnodes")))
        {
            return null;
        }

        var options = new TableOptions(Path.GetFullPath(server), IsShort: false, Only: "");
        for (var i = 0; i < rest.Length; i++)
        {
            if (rest[i] == "--short")
            {
                options = options with { IsShort = true };
            }
            else if (rest[i] == "--only" && i + 1 < rest.Length)
            {
                options = options with { Only = rest[++i] };
            }
            else
            {
                return null;
            }
        }

        return options;
    }
}
