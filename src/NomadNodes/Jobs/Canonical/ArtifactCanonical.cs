using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>Converts artifacts to their canonical form. Nomad: an artifact that is a file keeps its name.</summary>
internal static class ArtifactCanonical
{
    private const string Folder = "local/";

    public static TaskArtifact Of(TaskArtifactRequest sent)
    {
        var mode = sent.GetterMode.Length > 0 ? sent.GetterMode : TaskArtifact.Any;
        return new TaskArtifact
        {
            GetterSource = sent.GetterSource,
            GetterOptions = OpaqueValues.Texts(sent.GetterOptions),
            GetterHeaders = OpaqueValues.Texts(sent.GetterHeaders),
            GetterMode = mode,
            GetterInsecure = sent.GetterInsecure,
            RelativeDest = sent.RelativeDest.Length > 0 ? sent.RelativeDest
                : mode == TaskArtifact.File ? Folder + FileName(sent.GetterSource) : Folder,
            Chown = sent.Chown,
        };
    }

    private static string FileName(string source)
    {
        var path = source.Split('?', 2)[0].TrimEnd('/');
        return path[(path.LastIndexOf('/') + 1)..];
    }
}
