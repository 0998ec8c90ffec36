namespace NomadNodes.Testing.Control;

/// <summary>Starts servers in the current process.</summary>
internal static class InProcessServer
{
    public static async Task<NomadServer> StartAsync(NomadServerOptions options, CancellationToken cancellationToken)
    {
        var settings = options.ToSettings();
        cancellationToken.ThrowIfCancellationRequested();
        // The synchronization context of a test framework may run only one operation at a time, so the server starts outside of it.
        var app = await Task.Run(
            () => ServerApp.StartAsync(new ServerAppOptions { Settings = settings, ClusterTime = options.TimeProvider, Log = options.Log }),
            CancellationToken.None);
        var controlToken = settings.Control.Token.Length == 0 ? null : settings.Control.Token;
        var link = new ServerLink(new LinkTarget(app.ClientAddress, ControlToken: controlToken) { IsInProcess = true })
        {
            Patience = options.Patience,
            TimeProvider = options.TimeProvider,
        };
        try
        {
            var reseeding = new Reseeding(options.SeedDocument, settings.Acl.Enabled, options.Token);
            await reseeding.SeedAsync(link, cancellationToken);
            return new NomadServer(link, app.DisposeAsync, reseeding) { Region = options.Region };
        }
        catch
        {
            link.Dispose();
            await app.DisposeAsync();
            throw;
        }
    }
}
