using NomadNodes.Errors;

namespace NomadNodes.Agent;

/// <summary>The errors for objects that this server never has.</summary>
internal static class EmptyErrors
{
    public static readonly ApiError VolumeNotFound = new(404, "volume not found");

    public static readonly ApiError PluginNotFound = new(404, "plugin not found");

    public static readonly ApiError NoSuchPlugin = new(500, "no such plugin");
}
