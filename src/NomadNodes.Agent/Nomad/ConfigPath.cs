namespace NomadNodes.Cli.Nomad;

/// <summary>The keys that lead to a value of a configuration. Nomad: each kind of error spells them in its own way.</summary>
internal sealed class ConfigPath
{
    private readonly ConfigKey[] _keys;

    private ConfigPath(ConfigKey[] keys) => _keys = keys;

    public static ConfigPath Root { get; } = new([]);

    /// <summary>Gets the spelling for a wrong duration, such as <c>client.server_join.retry_interval</c>.</summary>
    public string Dotted => string.Join('.', _keys.Select(key => key.Name));

    /// <summary>Gets the spelling for an unexpected key, such as <c>reserved.client</c>.</summary>
    public string InsideOut => string.Join('.', _keys.Select(key => key.Name).Reverse());

    /// <summary>Gets the spelling for a wrong type, such as <c>root.client.host_volume[0].path</c>.</summary>
    public string FromRoot =>
        field ??= "root." + string.Join('.', _keys.Select(key => key.Kind is ConfigKind.Labelled ? $"{key.Name}[0]" : key.Name));

    public ConfigPath Append(ConfigKey key) => new([.. _keys, key]);
}
