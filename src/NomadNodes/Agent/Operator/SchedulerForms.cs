using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Agent;

/// <summary>Writes the responses of the endpoints for the scheduler configuration.</summary>
internal static class SchedulerForms
{
    /// <summary>Nomad: the body repeats the values of the headers.</summary>
    public static void WriteRead(GoWriter w, OperatorSchedulerConfiguration config)
    {
        w.BeginObject();
        w.Member("SchedulerConfig"u8, config);
        ReadMeta.Write(w, config.ModifyIndex);
        w.EndObject();
    }

    public static void WriteChange(GoWriter w, ConfigurationChange response)
    {
        w.BeginObject();
        w.Member("Updated"u8, response.Updated);
        w.Member("Index"u8, response.Index);
        w.EndObject();
    }
}
