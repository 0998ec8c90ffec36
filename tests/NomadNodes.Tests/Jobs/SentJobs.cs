using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Tests.Model;

namespace NomadNodes.Tests.Jobs;

/// <summary>Jobs as clients send them, and their canonical forms.</summary>
internal static class SentJobs
{
    public const string Group = """{"Name":"g","Tasks":[{"Name":"t","Driver":"mock_driver"}]}""";

    /// <summary>Gets the capabilities of a server that has every feature.</summary>
    public static ServerCapabilities AllFeatures { get; } = new(JobLimits.Default, HasVault: true, () => true);

    /// <summary>A job with one group <c>g</c> of one task <c>t</c>.</summary>
    /// <param name="members">Additional members, such as <c>"Type":"batch"</c>, or an empty string.</param>
    public static string Simple(string members = "") => $$"""{"ID":"web","TaskGroups":[{{Group}}]{{Further(members)}}}""";

    /// <summary>Creates the job with additional members of the group and the task.</summary>
    public static string OfGroup(string group, string members = "", string task = "") =>
        $$"""{"ID":"web","TaskGroups":[{"Name":"g","Tasks":[{"Name":"t","Driver":"mock_driver"{{Further(task)}}}]{{Further(group)}}}]{{Further(members)}}}""";

    /// <summary>Creates the job with additional members of the task.</summary>
    public static string OfTask(string task, string group = "") =>
        $$"""{"ID":"web","TaskGroups":[{"Name":"g","Tasks":[{"Name":"t","Driver":"mock_driver"{{Further(task)}}}]{{Further(group)}}}]}""";

    public static JobRequest Read(string job) => Bodies.Read(JobRegisterRequest.Form, $$"""{"Job":{{job}}}""").Job!;

    public static Job Canonical(string job) => JobCanonical.Of(Read(job), "global", "default");

    public static TaskGroup CanonicalGroup(string group, string members = "") => Canonical(OfGroup(group, members)).TaskGroups![0];

    public static JobTask CanonicalTask(string task, string group = "") => Canonical(OfTask(task, group)).TaskGroups![0].Tasks![0];

    public static ValidationErrors Validate(Job job) => JobValidation.Validate(job, AllFeatures, ApiVersion.Default);

    private static string Further(string members) => members.Length == 0 ? "" : "," + members;
}
