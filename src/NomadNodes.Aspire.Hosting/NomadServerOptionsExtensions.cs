using NomadNodes.Settings;
using NomadNodes.Testing;

namespace Aspire.Hosting;

internal static class NomadServerOptionsExtensions
{
    /// <summary>Adds a step that gets the settings after the application's own <see cref="NomadServerOptions.Adjust"/>.</summary>
    public static void AdjustAfterwards(this NomadServerOptions options, Func<ServerSettings, ServerSettings> next)
    {
        var first = options.Adjust;
        options.Adjust = settings => next(first?.Invoke(settings) ?? settings);
    }
}
