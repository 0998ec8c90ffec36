using System.Globalization;
using Microsoft.Extensions.Configuration;
using NomadNodes.Model;

namespace NomadNodes.Settings;

/// <summary>Reads the values of a configuration, and collects the validation errors and the known keys.</summary>
internal sealed class SettingsReader(IConfiguration configuration)
{
    private readonly HashSet<string> _known = new(StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<string> _lists = new(StringComparer.OrdinalIgnoreCase);

    public List<string> Errors { get; } = [];

    /// <summary>Gets the sorted keys that were read.</summary>
    public IEnumerable<string> Keys => _known.Order(StringComparer.Ordinal);

    public string Text(string key, string fallback) => Value(key) ?? fallback;

    public long Number(string key, long fallback)
    {
        var text = Value(key);
        if (string.IsNullOrEmpty(text))
        {
            return fallback;
        }

        if (long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number))
        {
            return number;
        }

        Errors.Add($"{key}: '{text}' is not a whole number.");
        return fallback;
    }

    /// <summary>Reads a number, or null if the value is missing or empty.</summary>
    public long? NumberOrNull(string key) => string.IsNullOrEmpty(Value(key)) ? null : Number(key, 0);

    public bool? SwitchOrNull(string key) => string.IsNullOrEmpty(Value(key)) ? null : Switch(key, false);

    public TimeSpan? DurationOrNull(string key) => string.IsNullOrEmpty(Value(key)) ? null : Duration(key, TimeSpan.Zero);

    public T? ChoiceOrNull<T>(string key)
        where T : struct, Enum => string.IsNullOrEmpty(Value(key)) ? null : Choice<T>(key, default);

    public double Fraction(string key, double fallback)
    {
        var text = Value(key);
        if (string.IsNullOrEmpty(text))
        {
            return fallback;
        }

        if (double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && double.IsFinite(number))
        {
            return number;
        }

        Errors.Add($"{key}: '{text}' is not a number.");
        return fallback;
    }

    /// <summary>Reads a time of the clock.</summary>
    public DateTimeOffset Time(string key, DateTimeOffset fallback)
    {
        var text = Value(key);
        if (string.IsNullOrEmpty(text))
        {
            return fallback;
        }

        if (ClockTime.Parse(text) is { } time)
        {
            return time;
        }

        Errors.Add($"{key}: '{text}' is not a valid time. Write it as 2026-01-01T00:00:00Z.");
        return fallback;
    }

    public bool Switch(string key, bool fallback)
    {
        var text = Value(key);
        if (string.IsNullOrEmpty(text))
        {
            return fallback;
        }

        if (bool.TryParse(text, out var value))
        {
            return value;
        }

        Errors.Add($"{key}: '{text}' is not true or false.");
        return fallback;
    }

    public T Choice<T>(string key, T fallback)
        where T : struct, Enum
    {
        var text = Value(key);
        if (string.IsNullOrEmpty(text))
        {
            return fallback;
        }

        // Generic code would be compiled for each enum type at every start, so the type is a normal parameter.
        var type = typeof(T);
        if (ChoiceNames.Parse(type, text) is { } value)
        {
            return (T)value;
        }

        Errors.Add(ChoiceNames.ErrorFor(type, key, text));
        return fallback;
    }

    /// <summary>Reads a duration in Go's form, which Nomad's configuration also uses, such as 500ms or 1m30s.</summary>
    public TimeSpan Duration(string key, TimeSpan fallback)
    {
        var text = Value(key);
        if (string.IsNullOrEmpty(text))
        {
            return fallback;
        }

        if (GoDuration.TryParse(text, out var nanoseconds, out _))
        {
            return TimeSpan.FromTicks(nanoseconds / TimeSpan.NanosecondsPerTick);
        }

        Errors.Add($"{key}: '{text}' is not a valid duration. Use 500ms, 10s or 1m30s.");
        return fallback;
    }

    /// <summary>Reads a comma-separated list or a JSON array.</summary>
    public IReadOnlyList<string> List(string key)
    {
        _known.Add(key);
        _lists.Add(key);
        var section = configuration.GetSection(key);
        if (section.Value is { Length: > 0 } text)
        {
            return text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        }

        return [.. section.GetChildren().Select(child => child.Value ?? "").Where(value => value.Length > 0)];
    }

    /// <summary>Adds an error for each key that is not a setting, because its name is probably misspelled.</summary>
    public void RejectUnknownKeys() => RejectUnknownKeys(configuration.GetChildren());

    private string? Value(string key)
    {
        _known.Add(key);
        return configuration[key];
    }

    private void RejectUnknownKeys(IEnumerable<IConfigurationSection> sections)
    {
        foreach (var section in sections)
        {
            if (_lists.Contains(section.Path))
            {
                continue;
            }

            if (_known.Contains(section.Path) || (section.Value is null && IsPartOfAKey(section.Path)))
            {
                RejectUnknownKeys(section.GetChildren());
                continue;
            }

            Errors.Add($"{section.Path}: is not a setting. {SettingNames.Advice(FirstValueIn(section).Path, Keys)}");
        }
    }

    // If the name of a section is misspelled, the names of its values are more useful for finding the intended setting.
    private static IConfigurationSection FirstValueIn(IConfigurationSection section) =>
        section.Value is null && section.GetChildren().FirstOrDefault() is { } child ? FirstValueIn(child) : section;

    private bool IsPartOfAKey(string path) => _known.Any(known => known.StartsWith(path + ":", StringComparison.OrdinalIgnoreCase));
}
