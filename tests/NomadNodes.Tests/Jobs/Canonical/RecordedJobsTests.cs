using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Tests.Model;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Jobs;

/// <summary>
/// Every job that a recorded conversation registers and reads afterwards before it is stable: a stable one can be an older version that the
/// server has brought back.
/// </summary>
public sealed class RecordedJobsTests
{
    public static TheoryData<string, string, string> Pairs
    {
        get
        {
            var pairs = new TheoryData<string, string, string>();
            foreach (var file in Directory.EnumerateFiles(
                Repository.PathOf("tests/NomadNodes.Conformance/recordings"),
                "*.json",
                SearchOption.AllDirectories).Order(StringComparer.Ordinal))
            {
                Add(pairs, file);
            }

            return pairs;
        }
    }

    [Theory]
    [MemberData(nameof(Pairs))]
    public void Of_IsTheJobThatTheServerShowed(string recording, string sent, string shown)
    {
        var request = Bodies.Read(JobRegisterRequest.Form, sent).Job!;

        var canonical = JobCanonical.Of(request, "global", request.Namespace ?? "default");
        var job = WithServersMembers(JobAdmission.Admit(canonical, ApiVersion.Default), shown);

        Assert.True(recording.Length > 0);
        Assert.Equal(shown, Encoding.UTF8.GetString(WireBytes.Of(job)));
    }

    private static void Add(TheoryData<string, string, string> pairs, string file)
    {
        using var document = JsonDocument.Parse(File.ReadAllBytes(file));
        var sent = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var step in document.RootElement.GetProperty("steps").EnumerateArray().Where(HasRecordedResponse))
        {
            var path = step.GetProperty("path").GetString()!;
            if (step.GetProperty("method").GetString() == "PUT"
                && path != "/v1/validate/job"
                && step.TryGetProperty("body", out var body)
                && BodyText(body) is { } text
                && text.Contains("\"Job\"", StringComparison.Ordinal))
            {
                sent[Bodies.Read(JobRegisterRequest.Form, text).Job?.ID ?? ""] = text;
            }
            else if (path.StartsWith("/v1/job/", StringComparison.Ordinal)
                && (path.EndsWith("/revert", StringComparison.Ordinal) || path.EndsWith("/scale", StringComparison.Ordinal)))
            {
                // The job is not the one that was sent any more.
                sent.Remove(path["/v1/job/".Length..path.LastIndexOf('/')]);
            }
            else if (step.GetProperty("method").GetString() == "GET"
                && path.StartsWith("/v1/job/", StringComparison.Ordinal)
                && sent.TryGetValue(path["/v1/job/".Length..], out var registered))
            {
                var shown = step.GetProperty("answer").GetProperty("body").GetString()!;
                if (!shown.Contains("\"Stable\":true", StringComparison.Ordinal))
                {
                    pairs.Add(Path.GetFileNameWithoutExtension(file), registered, shown);
                }
            }
        }
    }

    private static bool HasRecordedResponse(JsonElement step) =>
        step.GetProperty("do").GetString() == "http"
        && step.TryGetProperty("answer", out var response)
        && response.GetProperty("status").GetInt32() == 200;

    // Values from earlier responses, such as {a.json:/JobModifyIndex}, do not matter here.
    private static string? BodyText(JsonElement body) =>
        body.ValueKind == JsonValueKind.String ? Regex.Replace(body.GetString()!, @"(?<!\$)\{\w+\.[^{}""]*\}", "0")
            : body.ValueKind == JsonValueKind.Null ? null : body.GetRawText();

    private static Job WithServersMembers(Job job, string shown)
    {
        using var document = JsonDocument.Parse(shown);
        var root = document.RootElement;
        return job with
        {
            TaskGroups =
            [
                .. job.TaskGroups!.Zip(
                    root.Deserialize(ModelJson.Default.Job)!.TaskGroups!,
                    static (group, other) => group with { Scaling = other.Scaling }),
            ],
            NomadTokenID = root.GetProperty("NomadTokenID").GetString()!,
            Stop = root.GetProperty("Stop").GetBoolean(),
            Status = root.GetProperty("Status").GetString()!,
            Version = root.GetProperty("Version").GetUInt64(),
            SubmitTime = root.GetProperty("SubmitTime").GetInt64(),
            CreateIndex = root.GetProperty("CreateIndex").GetUInt64(),
            ModifyIndex = root.GetProperty("ModifyIndex").GetUInt64(),
            JobModifyIndex = root.GetProperty("JobModifyIndex").GetUInt64(),
        };
    }
}
