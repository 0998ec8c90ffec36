using NomadNodes.Filtering;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>What the client puts into a task's directory: artifacts, templates and the payload of a dispatch.</summary>
internal static class TaskFileValidation
{
    private const string Escapes = "destination escapes allocation directory";

    public static void AddArtifacts(ValidationErrors errors, IReadOnlyList<TaskArtifact>? artifacts)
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
            errors.AddFrame($"Artifact {++number} validation failed", inner);
        }
    }

    public static void AddTemplates(ValidationErrors errors, IReadOnlyList<Template>? templates)
    {
        var destinations = new UniqueNames();
        foreach (var template in templates ?? [])
        {
            var number = destinations.Add(template.DestPath, out var first);
            var inner = new ValidationErrors();
            inner.AddIf(
                template.SourcePath.Length == 0 && template.EmbeddedTmpl.Length == 0,
                "Must specify a source path or have an embedded template");
            inner.AddIf(template.DestPath.Length == 0, "Must specify a destination for the template");
            inner.AddIf(LeavesAllocation(template.DestPath), Escapes);
            inner.AddIf(
                template.ChangeMode is not ("noop" or "signal" or "script" or "restart"),
                "Invalid change mode. Must be one of the following: noop, signal, script, restart");
            inner.AddIf(
                template is { ChangeMode: "script", ChangeScript: null },
                "must specify change script configuration value when change mode is script");
            inner.AddIf(
                template is { ChangeMode: "script", ChangeScript.Command: "" },
                "must specify script path value when change mode is script");
            errors.AddFrame($"Template {number} validation failed", inner);
            errors.AddIf(first > 0, $"Template {number} has same destination as {first}");
        }
    }

    public static void AddPayload(ValidationErrors errors, AnyValue? payload) =>
        errors.AddIf(
            payload?.Member("File") is string file && LeavesAllocation("local/" + file),
            $"Dispatch Payload validation failed: {Escapes}");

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
