using System.CommandLine;
using System.Text;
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
        "Usage: nomadnodes probe [URL] [--Key value...], as in nomadnodes probe http://127.0.0.1:4646/_emulator/health";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    public static Task<int> RunAsync(string[] args) => RunAsync(args, SettingsSources.Read, Console.Out, Console.Error);

    /// <param name="args">The arguments after the name of the command.</param>
    /// <param name="readSettings">Reads the settings of the server, including the control token, and their validation errors.</param>
    /// <param name="output">Receives the help.</param>
    /// <param name="errors">Receives the reason if the probe fails.</param>
    public static Task<int> RunAsync(
        string[] args, Func<string[], (ServerSettings, IReadOnlyList<string>)> readSettings, TextWriter output, TextWriter errors)
    {
        // The names of settings are not options of the parser, because it would split them at the colon.
        var target = new Argument<string[]>("URL and --Key value")
        {
            Description = "The URL to request, and the server's settings, such as --Http:Port 4700. Environment variables also apply",
        };
        var command = new Command(Name, "Checks a server's health. The exit code is 0 for a 2xx response, and 1 otherwise.") { target };
        command.SetAction((parsed, _) =>
        {
            var words = parsed.GetValue(target) ?? [];
            var (settings, settingErrors) = readSettings([.. words.Where(word => !IsUrl(word))]);
            return ProbeAsync(words, settings, settingErrors, errors);
        });
        return CommandLine.RunAsync(command, args, output, errors);
    }

    private static async Task<int> ProbeAsync(
        string[] args, ServerSettings settings, IReadOnlyList<string> settingErrors, TextWriter errors)
    {
        try
        {
            if (await FindErrorAsync(args, settings, settingErrors) is not { } error)
            {
                return 0;
            }

            await errors.WriteEscapedLineAsync(error);
        }
        catch (SettingsException error)
        {
            await errors.WriteLineAsync(new SettingsException(settings.Variables.AddTo(error.Faults)).Message);
        }

        return 1;
    }

    /// <exception cref="SettingsException">The settings are needed and are not valid.</exception>
    private static async Task<string?> FindErrorAsync(string[] args, ServerSettings settings, IReadOnlyList<string> settingErrors)
    {
        var urls = Array.FindAll(args, IsUrl);
        var firstSetting = Array.Find(args, word => !IsUrl(word));
        if (urls.Length > 1 || firstSetting?.StartsWith("--", StringComparison.Ordinal) is false)
        {
            return Usage;
        }

        // A URL alone can be that of any server, so the settings of the environment need not be valid.
        var isUrlAlone = urls.Length == 1 && firstSetting is null;
        if (settingErrors.Count > 0 && !isUrlAlone)
        {
            throw new SettingsException(settingErrors);
        }

        if (urls is [var url])
        {
            return await RequestAsync(ProbeTarget.Of(new Uri(url), TlsFolder.Resolve(settings)), settings.Control.Token);
        }

        if (settings.Http.Port == 0)
        {
            return $"Http:Port is 0, so the server's port is not known.{settings.Variables.NoteFor("Http:Port")} {Usage}";
        }

        return await RequestAsync(ProbeTarget.Of(settings), settings.Control.Token);
    }

    private static bool IsUrl(string text) => Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https";

    /// <summary>Returns why the request has failed, or null for a success.</summary>
    private static async Task<string?> RequestAsync(ProbeTarget target, string token)
    {
        var (url, tls) = target;
        tls.CertificateChainPolicy = TrustAnchors.CreateOfflinePolicy();
        var handler = new SocketsHttpHandler
        {
            // The check is for the local machine, so the proxy settings of the environment are ignored.
            UseProxy = false,
            AllowAutoRedirect = false,
            SslOptions = tls,
            // The control token can have any character.
            RequestHeaderEncodingSelector = static (_, _) => Encoding.UTF8,
        };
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
                    + (await response.Content.ReadAsStringAsync()).TrimEnd();
        }
        catch (Exception error) when (error is HttpRequestException or TaskCanceledException)
        {
            return $"{Credentials.HideIn(url.ToString())} does not respond: {error.GetBaseException().Message}";
        }
    }
}
