using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>Converts templates to their canonical form.</summary>
internal static class TemplateCanonical
{
    private const long DefaultTime = 5 * GoDuration.Second;

    public static Template Of(TemplateRequest sent) => new()
    {
        SourcePath = sent.SourcePath,
        DestPath = sent.DestPath,
        EmbeddedTmpl = sent.EmbeddedTmpl,
        ChangeMode = sent.ChangeMode ?? "restart",
        // Nomad: signals are stored in capitals.
        ChangeSignal = sent.ChangeSignal?.ToUpperInvariant() ?? (sent.ChangeMode == "signal" ? "SIGHUP" : ""),
        ChangeScript = sent.ChangeScript is not { } script ? null : new()
        {
            Command = script.Command,
            Args = script.Args ?? [],
            Timeout = script.Timeout ?? DefaultTime,
            FailOnError = script.FailOnError,
            RunOnFirstRender = script.RunOnFirstRender,
        },
        Once = sent.Once,
        Splay = sent.Splay ?? DefaultTime,
        Perms = Text(sent.Perms, "0644"),
        Uid = sent.Uid,
        Gid = sent.Gid,
        LeftDelim = Text(sent.LeftDelim, "{{"),
        RightDelim = Text(sent.RightDelim, "}}"),
        Envvars = sent.Envvars,
        VaultGrace = sent.VaultGrace,
        Wait = sent.Wait is { } wait ? new() { Min = wait.Min, Max = wait.Max } : null,
        ErrMissingKey = sent.ErrMissingKey,
    };

    private static string Text(string text, string otherwise) => text.Length > 0 ? text : otherwise;
}
