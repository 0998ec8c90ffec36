using System.Globalization;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>
/// The start of a page of statuses. Nomad: it is the ModifyIndex of the first job. But the jobs of a seed share an index, so a page that
/// begins among them also names its first job: <c>index.namespace.id</c>.
/// </summary>
internal sealed record JobStatusesToken(ulong Index, JobKey? First)
{
    /// <param name="first">The first job of the page.</param>
    /// <param name="previous">The last job of the page before it.</param>
    public static string Format(Job first, Job? previous) => previous?.ModifyIndex == first.ModifyIndex
        ? string.Create(CultureInfo.InvariantCulture, $"{first.ModifyIndex}.{first.Namespace}.{first.ID}")
        : first.ModifyIndex.ToString(CultureInfo.InvariantCulture);

    public static JobStatusesToken Parse(string text) =>
        text.Split('.', 3) is [var index, var ns, var id] ? new(IndexOf(index), new JobKey(ns, id)) : new(IndexOf(text), First: null);

    /// <summary>Gets whether a job is on this page or a later one.</summary>
    public bool Includes(Job job, bool isOldestFirst)
    {
        if (job.ModifyIndex == Index)
        {
            return First is not { } first || new JobKey(job.Namespace, job.ID).CompareTo(first) >= 0;
        }

        return isOldestFirst ? job.ModifyIndex > Index : job.ModifyIndex < Index;
    }

    // Nomad: a token that is not a number is 0.
    private static ulong IndexOf(string text) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var index) ? index : 0;
}
