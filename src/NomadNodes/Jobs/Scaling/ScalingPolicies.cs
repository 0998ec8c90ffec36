using System.Security.Cryptography;
using System.Text;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>The scaling policies in the groups of jobs. Nomad: a policy keeps its ID as long as its group has one.</summary>
internal static class ScalingPolicies
{
    /// <summary>Returns the job with complete policies. What the server sets is that of the stored policies.</summary>
    public static Job Complete(WriteTransaction write, Job job) => Change(job, group =>
    {
        var known = Find(write, job, group.Name);
        return Read(job, group) with { ID = known?.ID ?? "", CreateIndex = known?.CreateIndex ?? 0, ModifyIndex = known?.ModifyIndex ?? 0 };
    });

    /// <summary>
    /// Stores the policies of a new version of a job, at the index that the write took last, and returns the job with them.
    /// </summary>
    public static Job Put(WriteTransaction write, Job job)
    {
        foreach (var policy in ScalingPolicyIndexes.ByJob.Group(write.ScalingPolicies, new JobKey(job.Namespace, job.ID)))
        {
            if (job.FindGroup(policy.Group)?.Scaling is null)
            {
                write.ScalingPolicies.Remove(new TextKey(policy.ID), write.Index);
            }
        }

        return Change(job, group => Put(write, job, group));
    }

    /// <summary>Disables the policies of a job, and returns the job with them. A launched child has no stored ones.</summary>
    public static Job Disable(WriteTransaction write, Job job) => Change(job, group =>
    {
        var disabled = group.Scaling! with { Enabled = false };
        return Find(write, job, group.Name) is null ? disabled : Put(write, job, group with { Scaling = disabled });
    });

    private static ScalingPolicy Put(WriteTransaction write, Job job, TaskGroup group)
    {
        var known = Find(write, job, group.Name);
        var policy = Read(job, group) with
        {
            ID = known?.ID ?? NewId(write, job, group),
            CreateIndex = known?.CreateIndex ?? write.Index,
            ModifyIndex = known?.ModifyIndex ?? write.Index,
        };
        if (known is not null && WireBytes.Of(policy).AsSpan().SequenceEqual(WireBytes.Of(known)))
        {
            return policy;
        }

        policy = policy with { ModifyIndex = write.Index };
        write.ScalingPolicies.Put(policy, write.Index);
        return policy;
    }

    private static Job Change(Job job, Func<TaskGroup, ScalingPolicy> change) =>
        job.TaskGroups?.Any(static group => group.Scaling is not null) == true
            ? job with
            {
                TaskGroups = [.. job.TaskGroups.Select(group => group.Scaling is null ? group : group with { Scaling = change(group) })],
            }
            : job;

    private static ScalingPolicy? Find(WriteTransaction write, Job job, string group) =>
        ScalingPolicyIndexes.ByJob
            .Group(write.ScalingPolicies, new JobKey(job.Namespace, job.ID))
            .FirstOrDefault(policy => policy.Group == group);

    /// <summary>The copy of a job has the policies of the job, but they belong to the copy.</summary>
    private static ScalingPolicy Read(Job job, TaskGroup group) => group.Scaling! with
    {
        Type = group.Scaling.Type.Length > 0 ? group.Scaling.Type : ScalingPolicy.Horizontal,
        Target = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["Namespace"] = job.Namespace,
            ["Job"] = job.ID,
            ["Group"] = group.Name,
        },
    };

    // The ID is not random, so that the same sequence of requests gives the same ID.
    private static string NewId(WriteTransaction write, Job job, TaskGroup group) =>
        new Guid(
            SHA256.HashData(Encoding.UTF8.GetBytes($"{write.Identity.ServerId} {write.Index} {job.Namespace} {job.ID} {group.Name}"))
                .AsSpan(0, 16)).ToString();
}
