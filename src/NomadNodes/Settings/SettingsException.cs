using NomadNodes.Model;

namespace NomadNodes.Settings;

/// <summary>The exception that is thrown when settings are not valid. The message contains one line for each error.</summary>
public sealed class SettingsException(IReadOnlyList<string> faults) : Exception(
    "The settings are not valid:" + string.Concat(faults.Select(fault => Environment.NewLine + "  " + PrintableText.Escape(fault))))
{
    public IReadOnlyList<string> Faults { get; } = faults;
}
