using System.Net;
using System.Net.Security;
using NomadNodes.Http;
using NomadNodes.Settings;

namespace NomadNodes.Cli;

/// <summary>
/// <c>nomadnodes probe</c>: whether a server responds, for health checks where there is no curl. Exit code 0 for a success, 1 for anything
/// else, with the reason on standard error. Without a URL it reads the settings as the server does, and finds the server of the same
/// container or machine.
/// </summary>
internal static class ProbeCommand
{
    public const string Name = "probe";

    private const string Usage =
        "Usage: nomadnodes probe [URL | --Key value...], as in nomadnodes probe http://127.0.0.1:4646/_emulator/health";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    public static Task<int> RunAsync(string[] args)
    {
        var (settings, errors) = SettingsSources.Read([.. args.Where(arg => !IsUrl(arg))]);
        return RunAsync(args, settings, errors, Console.Error);
    }

    /// <param name="args">The arguments after the name of the command.</param>
    /// <param name="settings">The settings of the server, including the control token.</param>
    /// <param name="settingErrors">The validation errors of the settings.</param>
    /// <param name="errors">Receives one line if the probe fails.</param>
    public static async Task<int> RunAsync(string[] args, ServerSettings settings, IReadOnlyList<string> settingErrors, TextWriter errors)
    {
        if (await FindErrorAsync(args, settings, settingErrors) is not { } error)
        {
            return 0;
        }

        await errors.WriteLineAsync(error);
        return 1;
    }

    private static async Task<string?> FindErrorAsync(string[] args, ServerSettings settings, IReadOnlyList<string> settingErrors)
    {
        if (args is [var url] && IsUrl(url))
        {
            return await FindErrorAsync(new Uri(url), new SocketsHttpHandler(), settings.Control.Token);
        }

        if (args.Length > 0 && !args[0].StartsWith("--", StringComparison.Ordinal))
        {
            return Usage;
        }

        if (settingErrors.Count > 0)
        {
            return new SettingsException(settingErrors).Message;
        }

        if (settings.Http.Port == 0)
        {
            return $"Http:Port is 0, so the server's port is not known. {Usage}";
        }

        try
        {
            return await FindErrorAsync(ProbeTarget.UrlOf(settings), ProbeTarget.CreateHandler(settings.Http.Tls), settings.Control.Token);
        }
        catch (SettingsException error)
        {
            return error.Message;
        }
    }

    private static bool IsUrl(string text) => Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https";

    private static async Task<string?> FindErrorAsync(Uri url, SocketsHttpHandler handler, string token)
    {
        // The check is for the local machine, so the proxy settings of the environment are ignored.
        handler.UseProxy = false;
        handler.AllowAutoRedirect = false;
        using var client = new HttpClient(handler) { Timeout = Timeout };
        // The request journal and fault rules of tests must ignore health checks.
        client.DefaultRequestHeaders.Add("X-Emulator-Unseen", "true");
        if (token.Length > 0)
        {
            client.DefaultRequestHeaders.TryAddWithoutValidation("X-Emulator-Token", token);
        }

        try
        {
            using var response = await client.GetAsync(url);
            return response.IsSuccessStatusCode
                ? null
                : $"{Credentials.HideIn(url.ToString())} responded with {(int)response.StatusCode}: "
                    + $"{await response.Content.ReadAsStringAsync()}";
        }
        catch (Exception error) when (error is HttpRequestException or TaskCanceledException)
        {
            return $"{Credentials.HideIn(url.ToString())} does not respond: {error.GetBaseException().Message}";
        }
    }
}

/// <summary>Finds the server that runs with the same settings.</summary>
internal static class ProbeTarget
{
    /// <summary>
    /// Returns the health path of the control API. If the control API does not accept this machine, returns a path of Nomad's that requires
    /// no permission.
    /// </summary>
    public static Uri UrlOf(ServerSettings settings)
    {
        var address = SettingsCheck.ParseAddress(settings.Http.Address) ?? IPAddress.Loopback;
        address = address.Equals(IPAddress.Any) ? IPAddress.Loopback : address.Equals(IPAddress.IPv6Any) ? IPAddress.IPv6Loopback : address;
        var isOpen = settings.Control.Access == ControlAccess.Any
            || (settings.Control.Access == ControlAccess.Loopback && IPAddress.IsLoopback(address));
        return new UriBuilder(
            settings.Http.Tls.CertFile.Length > 0 ? "https" : "http",
            address.ToString(),
            settings.Http.Port,
            isOpen ? "/_emulator/health" : "/v1/status/leader").Uri;
    }

    /// <summary>
    /// The server's certificate is for the names by which others know it, so it is not checked. Where clients must have one, it is this
    /// one, too, with its intermediate certificates.
    /// </summary>
    /// <exception cref="SettingsException">A file cannot be read or has the wrong content.</exception>
    public static SocketsHttpHandler CreateHandler(TlsSettings tls)
    {
        var handler = new SocketsHttpHandler();
#pragma warning disable CA5359 // The probe calls its own machine, by address.
        handler.SslOptions.RemoteCertificateValidationCallback = (_, _, _, _) => true;
#pragma warning restore CA5359
        if (tls.VerifyClient && TlsSetup.LoadOrNull(tls) is { ServerCertificate: { } certificate } server)
        {
            handler.SslOptions.ClientCertificateContext = SslStreamCertificateContext
                .Create(certificate, server.ServerCertificateChain, offline: true);
        }

        return handler;
    }
}
