namespace NomadNodes.Model;

/// <summary>The names of documents in error messages.</summary>
internal static class DocumentSource
{
    public const string Body = "The body";

    public const string File = "The file";
}
