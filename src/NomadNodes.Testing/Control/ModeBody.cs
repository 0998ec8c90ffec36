using System.Text.Json.Nodes;

namespace NomadNodes.Testing.Control;

/// <summary>Writes the options that a reset and a new cluster have in common. Options that are null are left out.</summary>
internal static class ModeBody
{
    public static JsonObject Of(ClusterOptions options) => Of(new ResetOptions
    {
        Seed = options.Seed,
        Simulation = options.Simulation,
        UseJobTimes = options.UseJobTimes,
        Realistic = options.Realistic,
        Edition = options.Edition,
        NomadVersion = options.NomadVersion,
    });

    public static JsonObject Of(ResetOptions options)
    {
        var body = new JsonObject();
        if (options.Seed is not null)
        {
            body["Seed"] = options.Seed;
        }

        if (options.Simulation is not null)
        {
            body["Simulation"] = LinkJson.NameOf(options.Simulation);
        }

        if (options.UseJobTimes is not null)
        {
            body["UseJobTimes"] = options.UseJobTimes;
        }

        if (options.Realistic is not null)
        {
            body["Realistic"] = options.Realistic;
        }

        if (options.Edition is not null)
        {
            body["Edition"] = LinkJson.NameOf(options.Edition);
        }

        if (options.NomadVersion is not null)
        {
            body["NomadVersion"] = options.NomadVersion;
        }

        return body;
    }
}
