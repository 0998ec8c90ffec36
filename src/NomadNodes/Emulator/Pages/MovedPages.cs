namespace NomadNodes.Emulator;

/// <summary>The pages of docs/ that were merged or renamed. Their addresses lead to the page that has their content.</summary>
internal static class MovedPages
{
    /// <summary>Returns the new page and the fragment of its section, or null if no page of this name has moved.</summary>
    public static (string Name, string Fragment)? Find(string name) => name switch
    {
        "internals.md" => ("architecture.md", "#the-shared-clock"),
        "logs-and-metrics.md" => ("nomad-command.md", "#logs-and-metrics"),
        "manual-clock.md" => ("time.md", ""),
        "nomad-agent.md" => ("nomad-command.md", "#run-it-as-nomad-agent"),
        "parallel-suites.md" => ("ci.md", "#run-suites-in-parallel"),
        "platforms.md" => ("install.md", "#requirements"),
        "releasing.md" => ("install.md", "#what-has-run-where"),
        "watch-nodes.md" => ("find-nodes.md", "#blocking-queries"),
        _ => null,
    };
}
