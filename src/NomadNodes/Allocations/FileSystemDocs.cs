using NomadNodes.Http;
using NomadNodes.Jobs;
using NomadNodes.Nodes;

namespace NomadNodes.Allocations;

/// <summary>The API document of the endpoint for the files of allocations.</summary>
internal static class FileSystemDocs
{
    public static readonly EndpointDoc Read = new("Read the files of an allocation")
    {
        Description = "ls/ID lists the folders of the allocation. Simulated tasks do not write files, so stat, cat, "
            + "readat and stream find no file, and logs are empty. Every method is accepted. The request requires "
            + "`read-fs`. For logs, `read-logs` is enough.",
        Parameters =
        [
            ParameterDoc.Path("id", "The action, a slash, and the ID of the allocation.", "ls/" + JobExamples.AllocationId),
            ParameterDoc.Text("path", "The path in the allocation's folder. The default is the folder itself.", "/"),
            ParameterDoc.Text("task", "The name of the task. It is required for logs.", "webapp"),
            ParameterDoc.Text("type", "The type of the log: stdout or stderr. It is required for logs.", "stdout"),
        ],
        Responses =
        [
            new ResponseDoc(
                200,
                "The folders.",
                ResponseDoc.Json,
                """[{"Name": "alloc", "IsDir": true, "Size": 4096, "FileMode": "drwxrwxrwx", "ModTime": "2026-11-22T01:45:24.937Z", "ContentType": ""}]"""),
            new ResponseDoc(200, "The error of an action that streams.", ResponseDoc.PlainText, "Permission denied"),
            CommonDocs.Error("The ID of the allocation is missing", FileSystemErrors.NoAllocation),
            CommonDocs.Error("The name of the task is missing", FileSystemErrors.NoTask),
            CommonDocs.Error("The type of the log is not valid", FileSystemErrors.NoLogType),
            CommonDocs.Error("The action does not exist", FileSystemErrors.NoSuchAction),
            CommonDocs.Error("The file does not exist", FileSystemErrors.NoFile("/x")),
            CommonDocs.Error("The allocation does not exist", ClientErrors.UnknownAllocation("99999999-8888-7777-6666-555555555555")),
        ],
    };
}
