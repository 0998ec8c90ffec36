using System.Reflection;

namespace NomadNodes.Model;

/// <summary>The version of NomadNodes. It is independent of the version of Nomad that the server emulates.</summary>
internal static class ProductVersion
{
    public static string Text { get; } =
        typeof(ProductVersion).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion ?? "unknown";
}
