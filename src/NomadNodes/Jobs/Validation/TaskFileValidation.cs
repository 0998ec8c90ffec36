using NomadNodes.Filtering;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>What the client puts into a task's directory: artifacts, templates and the payload of a dispatch.</summary>
internal static class TaskFileValidation
{
    private const string Escapes = "destination escapes allocation directory";
    private const int MostPermsDigits = 4;

    public static void AddArtifacts(ValidationErrors errors, IReadOnlyList<TaskArtifact>? artifacts, ApiVersion version)
    {
        var number = 0;
        foreach (var artifact in artifacts ?? [])
        {
            var inner = new ValidationErrors();
            inner.AddIf(artifact.GetterSource.Length == 0, "source must be specified");
            inner.AddIf(
                artifact.GetterMode is not (TaskArtifact.Any or TaskArtifact.File or TaskArtifact.Folder),
                $"invalid artifact mode {GoText.Quote(artifact.GetterMode)}; must be one of: any, file, dir");
            inner.AddIf(LeavesAllocation(artifact.RelativeDest), Escapes);
            if (artifact.GetterOptions?.GetValueOrDefault("checksum") is { } checksum
                && ArtifactChecksum.ErrorOf(checksum, version) is { } error)
            {
                inner.Add(error);
            }

            errors.AddFrame($"Artifact {++number} validation failed", inner);
        }
    }

    public static void AddTemplates(ValidationErrors errors, IReadOnlyList<Template>? templates)
    {
        var destinations = new UniqueNames();
        foreach (var template in templates ?? [])
        {
            var number = destinations.Add(template.DestPath, out var first);
            errors.AddFrame($"Template {number} validation failed", Validate(template));
            errors.AddIf(first > 0, $"Template {number} has same destination as {first}");
        }
    }

    public static void AddPayload(ValidationErrors errors, AnyValue? payload) =>
        errors.AddIf(
            payload?.Member("File") is string file && LeavesAllocation("local/" + file),
            $"Dispatch Payload validation failed: {Escapes}");

    private static ValidationErrors Validate(Template template)
    {
        var errors = new ValidationErrors();
        errors.AddIf(
            template.SourcePath.Length == 0 && template.EmbeddedTmpl.Length == 0,
            "Must specify a source path or have an embedded template");
        errors.AddIf(template.DestPath.Length == 0, "Must specify a destination for the template");
        errors.AddIf(LeavesAllocation(template.DestPath), Escapes);
        AddChangeMode(errors, template);
        errors.AddIf(template.Splay < 0, "Must specify positive splay value");
        if (PermsError(template.Perms) is { } reason)
        {
            var perms = GoText.Quote(template.Perms);
            errors.Add($"Failed to parse {perms} as octal: strconv.ParseUint: parsing {perms}: {reason}");
        }

        if (template.Wait is { Min: { } min, Max: { } max })
        {
            errors.AddIf(min > max, $"wait min {GoDuration.Format(min)} is greater than max {GoDuration.Format(max)}");
        }

        return errors;
    }

    private static void AddChangeMode(ValidationErrors errors, Template template)
    {
        errors.AddIf(
            template.ChangeMode is not ("noop" or "signal" or "script" or "restart"),
            "Invalid change mode. Must be one of the following: noop, signal, script, restart");
        errors.AddIf(template is { ChangeMode: "signal", ChangeSignal: "" }, "Must specify signal value when change mode is signal");
        errors.AddIf(template is { ChangeMode: "signal", Envvars: true }, "cannot use signals with env var templates");
        errors.AddIf(
            template is { ChangeMode: "script", ChangeScript: null },
            "must specify change script configuration value when change mode is script");
        errors.AddIf(
            template is { ChangeMode: "script", ChangeScript.Command: "" },
            "must specify script path value when change mode is script");
    }

    /// <summary>Returns null for an octal number up to 7777.</summary>
    private static string? PermsError(string perms)
    {
        var digits = perms.TrimStart('0');
        var octalDigits = digits.TakeWhile(digit => char.IsBetween(digit, '0', '7')).Count();
        if (octalDigits > MostPermsDigits)
        {
            return "value out of range";
        }

        return octalDigits < digits.Length ? "invalid syntax" : null;
    }

    /// <summary>A path begins in the task's directory, which is directly below that of the allocation.</summary>
    private static bool LeavesAllocation(string path)
    {
        var depth = 1;
        foreach (var part in path.Split('/'))
        {
            depth += part switch { "" or "." => 0, ".." => -1, _ => 1 };
            if (depth < 0)
            {
                return true;
            }
        }

        return false;
    }
}
