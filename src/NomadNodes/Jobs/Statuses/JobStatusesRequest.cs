using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>The body of a request for the statuses of certain jobs.</summary>
internal sealed class JobStatusesRequest
{
    private static readonly GoObject<JobName> JobForm = new GoObject<JobName>("api.NamespacedID")
        .String("ID", (r, v) => r.ID = v)
        .String("Namespace", (r, v) => r.Namespace = v);

    public static readonly GoObject<JobStatusesRequest> Form = new GoObject<JobStatusesRequest>("api.JobStatusesRequest")
        .Member("Jobs", GoKinds.List(JobForm), r => r.Jobs, (r, v) => r.Jobs = v)
        .Bool("IncludeChildren", (r, v) => r.IncludeChildren = v);

    public List<JobName>? Jobs { get; private set; }

    public bool IncludeChildren { get; private set; }

    /// <summary>Gets the namespace of the jobs, or <c>*</c> if they have several. Nomad: the namespace of the query is ignored.</summary>
    public string Namespace => Jobs!.Select(job => job.Key.Namespace).Distinct().ToList() is [var only] ? only : Permission.AllNamespaces;

    internal sealed class JobName
    {
        public string ID { get; set; } = "";

        public string Namespace { get; set; } = "";

        public JobKey Key => new(Namespace.Length == 0 ? Model.Namespace.BuiltIn.Name : Namespace, ID);
    }
}
