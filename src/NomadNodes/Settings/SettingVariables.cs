namespace NomadNodes.Settings;

/// <summary>The environment variables from which settings have their values. Errors name them, because no command shows them.</summary>
/// <param name="variables">The key of a setting or a section, and the name of a variable that sets it.</param>
internal sealed class SettingVariables(IReadOnlyList<(string Key, string Name)> variables)
{
    public static SettingVariables None { get; } = new([]);

    /// <summary>Adds the variables to each error of a setting that does not name them yet.</summary>
    public IReadOnlyList<string> AddTo(IEnumerable<string> errors) => [.. errors.Select(WithNote)];

    /// <summary>Returns a space and a sentence that names the variables of these settings, or an empty string if they have none.</summary>
    public string NoteFor(params IEnumerable<string> keys)
    {
        var names = variables.Where(one => keys.Contains(one.Key, StringComparer.OrdinalIgnoreCase)).Select(one => one.Name).ToList();
        return names switch
        {
            [] => "",
            [var name] => $" Check the environment variable {name}.",
            _ => $" Check the environment variables {string.Join(", ", names.Order(StringComparer.Ordinal))}.",
        };
    }

    private string WithNote(string error)
    {
        // An error of a setting begins with "Key: " or "Key, Key: ". One inside a seed begins with "Seed path: ", and gets no note.
        var note = NoteFor(error.Split(": ", 2)[0].Split(", "));
        return error.EndsWith(note, StringComparison.Ordinal) ? error : error + note;
    }
}
