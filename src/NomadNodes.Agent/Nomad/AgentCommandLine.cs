using System.Globalization;
using NomadNodes.Model;

namespace NomadNodes.Cli.Nomad;

/// <summary>
/// The command line of <c>nomad agent</c>, parsed like Go's flag package: flags have one or two dashes, and a value follows after a space
/// or an equals sign.
/// </summary>
internal sealed class AgentCommandLine
{
    private readonly Queue<string> _left;

    private AgentCommandLine(string[] args) => _left = new Queue<string>(args);

    public bool IsDev { get; private set; }

    public bool WantsHelp { get; private set; }

    /// <summary>Gets the paths of the configuration files and folders in the given order.</summary>
    public List<string> ConfigPaths { get; } = [];

    /// <summary>Gets the values of the flags as a configuration.</summary>
    public ConfigTree Flags { get; } = new();

    /// <summary>Gets the arguments that are settings of NomadNodes, such as <c>--Http:Port 4700</c>.</summary>
    public List<string> Settings { get; } = [];

    /// <summary>
    /// Gets whether a setting of NomadNodes has a value on the command line or in the environment. It then takes precedence over flags and
    /// files.
    /// </summary>
    /// <param name="key">The key of the setting, such as <c>Http:Port</c>.</param>
    public bool IsSet(string key) =>
        Settings.Exists(setting => setting.StartsWith($"--{key}=", StringComparison.OrdinalIgnoreCase))
        || Environment.GetEnvironmentVariable(SettingsSources.EnvironmentPrefix + key.Replace(":", "__", StringComparison.Ordinal))
            is { Length: > 0 };

    public string? ReadyFilePath { get; private set; }

    /// <summary>Gets Go's error text for the first flag that is not valid, or null.</summary>
    public string? Error { get; private set; }

    public static AgentCommandLine Parse(string[] args)
    {
        var line = new AgentCommandLine(args);
        while (line.Error is null && line.ReadNext())
        {
        }

        return line;
    }

    /// <summary>
    /// Returns false after the last flag. Go: flags end at the first argument that is not a flag, and after two dashes. Nomad: the
    /// remaining arguments are ignored.
    /// </summary>
    private bool ReadNext()
    {
        if (!_left.TryDequeue(out var argument) || argument is "--" or "-" || !argument.StartsWith('-'))
        {
            return false;
        }

        var text = argument[(argument.StartsWith("--", StringComparison.Ordinal) ? 2 : 1)..];
        var end = text.IndexOf('=', StringComparison.Ordinal);
        var (name, value) = end < 0 ? (text, null) : (text[..end], text[(end + 1)..]);
        if (name.Length == 0 || name[0] is '-')
        {
            Error = $"bad flag syntax: {argument}";
        }
        else if (name is "h" or "help")
        {
            WantsHelp = true;
        }
        else if (IsSetting(name))
        {
            TakeSetting(name, value);
        }
        else if (AgentFlags.FindOrNull(name) is { } flag)
        {
            Take(flag, name, value);
        }
        else
        {
            Error = $"flag provided but not defined: -{name}";
        }

        return true;
    }

    private static bool IsSetting(string name) => name.Contains(':') || name is "Seed" or "Edition" or "NomadVersion";

    private void TakeSetting(string name, string? value)
    {
        if ((value ?? Dequeue(name)) is { } text)
        {
            Settings.Add($"--{name}={text}");
        }
    }

    private void Take(AgentFlag flag, string name, string? value)
    {
        var text = value ?? (flag.Kind is AgentFlagKind.Switch ? "true" : Dequeue(name));
        if (text is null || !IsValid(flag.Kind, name, text))
        {
            return;
        }

        switch (name)
        {
            case AgentFlags.Config:
                ConfigPaths.Add(text);
                break;
            case ReadyFile.Flag:
                ReadyFilePath = text;
                break;
            case AgentFlags.Meta:
                TakeMeta(text);
                break;
            case var _
                when flag.Path.Length > 0 && (flag.Kind is not AgentFlagKind.Switch || GoBool.TryParse(text, out var isOn, out _) && isOn):
                Flags.Set(text, flag.Path);
                break;
            case var _ when AgentFlags.IsDev(name) && GoBool.TryParse(text, out var isDev, out _) && isDev:
                IsDev = true;
                Flags.Set("true", "enable_debug");
                TakeCompanion(name);
                break;
        }
    }

    /// <summary>
    /// Handles -dev-consul and -dev-vault. Nomad: they require a Consul or Vault agent in development mode on the same machine.
    /// </summary>
    private void TakeCompanion(string name)
    {
        if (name == "dev-consul")
        {
            Flags.Set("127.0.0.1:8500", "consul", "address");
        }
        else if (name == "dev-vault")
        {
            Flags.Set("true", "vault", "enabled");
        }
    }

    private bool IsValid(AgentFlagKind kind, string name, string text)
    {
        if (kind is AgentFlagKind.Switch && !GoBool.TryParse(text, out _, out _))
        {
            Error = $"invalid boolean value \"{text}\" for -{name}: parse error";
        }

        if (kind is AgentFlagKind.Number && !long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out _))
        {
            Error = $"invalid value \"{text}\" for flag -{name}: parse error";
        }

        return Error is null;
    }

    private void TakeMeta(string pair)
    {
        var end = pair.IndexOf('=', StringComparison.Ordinal);
        if (end <= 0)
        {
            Error = $"invalid value \"{pair}\" for flag -{AgentFlags.Meta}: it is not key=value";
        }
        else
        {
            Flags.Set(pair[(end + 1)..], "client", "meta", pair[..end]);
        }
    }

    private string? Dequeue(string name)
    {
        if (_left.TryDequeue(out var value))
        {
            return value;
        }

        Error = $"flag needs an argument: -{name}";
        return null;
    }
}
