using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using NomadNodes.Allocations;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Allocations;

/// <summary>An allocation in the body of PUT /_emulator/allocations.</summary>
internal sealed class AllocationRequest
{
    public string? ID { get; set; }

    public string? Namespace { get; set; }

    public string? JobID { get; set; }

    /// <summary>Gets or sets a job in the form of PUT /v1/jobs, if it does not exist yet.</summary>
    public JsonElement? Job { get; set; }

    public string? TaskGroup { get; set; }

    public string? Name { get; set; }

    public string? NodeID { get; set; }

    public string? EvalID { get; set; }

    public string? DeploymentID { get; set; }

    public string? PreviousAllocation { get; set; }

    [JsonConverter(typeof(StatusConverter))]
    public string? DesiredStatus { get; set; }

    public string? DesiredDescription { get; set; }

    [JsonConverter(typeof(StatusConverter))]
    public string? ClientStatus { get; set; }

    public string? ClientDescription { get; set; }

    /// <summary>Gets or sets the deployment health, or null if it is not known yet.</summary>
    public bool? Healthy { get; set; }

    /// <summary>Gets or sets the creation time in Unix nanoseconds. The default is the current time.</summary>
    public long CreateTime { get; set; }

    public Allocation ToAllocation() => new()
    {
        ID = ID ?? "",
        Namespace = Namespace ?? "",
        JobID = JobID ?? "",
        TaskGroup = TaskGroup ?? "",
        Name = Name ?? "",
        NodeID = NodeID ?? "",
        EvalID = EvalID ?? "",
        DeploymentID = DeploymentID ?? "",
        PreviousAllocation = PreviousAllocation ?? "",
        DesiredStatus = DesiredStatus ?? "",
        DesiredDescription = DesiredDescription ?? "",
        ClientStatus = ClientStatus ?? "",
        ClientDescription = ClientDescription ?? "",
        DeploymentStatus = Healthy is { } healthy ? new AllocDeploymentStatus { Healthy = healthy } : null,
        CreateTime = CreateTime,
    };
}

/// <summary>The body of PUT /_emulator/allocations: one allocation or a list.</summary>
/// <param name="Allocations">The allocations. The list of a node without allocations is empty.</param>
/// <param name="Place">The name of the list in error messages, or an empty string for a single allocation.</param>
internal sealed record AllocationsRequest(IReadOnlyList<RequestedAllocation> Allocations, string Place)
{
    private const string List = "Allocations";

    private static readonly JsonTypeInfo<AllocationRequest> Type = ControlJson.Options.GetTypeInfo<AllocationRequest>();

    private static readonly string[] Members = [.. Type.Properties.Select(member => member.Name)];

    /// <param name="body">The bytes of the body.</param>
    /// <param name="region">The region of jobs in the body.</param>
    /// <param name="errors">Receives the validation errors.</param>
    /// <returns>The request, or null if there are errors.</returns>
    public static AllocationsRequest? Parse(ReadOnlyMemory<byte> body, string region, DocumentErrors errors)
    {
        if (!body.IsEmpty)
        {
            return CheckedJson.Parse(body, errors, (root, wrong) => Read(root, region, wrong));
        }

        errors.Add("The body is empty. Send an allocation, or a list of allocations.");
        return null;
    }

    private static AllocationsRequest? Read(JsonElement root, string region, DocumentErrors errors)
    {
        if (root.ValueKind == JsonValueKind.Object)
        {
            return Read(root, region, "", errors) is { } alloc ? new AllocationsRequest(WithNewestJobs([alloc]), "") : null;
        }

        if (root.ValueKind != JsonValueKind.Array)
        {
            errors.Add("The body is not a JSON object or list.");
        }
        else
        {
            var requests = root.EnumerateArray().Select((element, i) => Read(element, region, $"{List}[{i}]", errors));
            return new AllocationsRequest(WithNewestJobs([.. requests.OfType<RequestedAllocation>()]), List);
        }

        return null;
    }

    private static List<RequestedAllocation> WithNewestJobs(List<RequestedAllocation> requests)
    {
        var embedded = new EmbeddedJobs();
        foreach (var request in requests)
        {
            if (request is { Job: { } canonical, Given.Job: { } saved })
            {
                embedded.Add(canonical, saved);
            }
        }

        var newest = embedded.Keys.ToDictionary(key => key, key => embedded.NewestFirst(key).First());
        return requests.ConvertAll(request => request with
        {
            Job = request.JobMayExist ? newest.GetValueOrDefault(request.Key) : request.Job,
            Given = request.Given with { Job = embedded.FindWithGroupOf(request) },
        });
    }

    private static RequestedAllocation? Read(JsonElement element, string region, string place, DocumentErrors errors)
    {
        var at = place.Length == 0 ? "" : place + ".";
        // An allocation that a server has exported always has a ModifyIndex.
        var isExported = element.ValueKind == JsonValueKind.Object
            && CheckedJson.FindMember(element, nameof(Allocation.ModifyIndex)) is not null;
        if (element.ValueKind == JsonValueKind.Object && !isExported)
        {
            var wrong = new List<string>();
            CheckedJson.RejectOthers(element, Members, wrong);
            errors.AddRange(wrong.Select(error => at + error));
        }

        var alloc = isExported
            ? CheckedJson.Read(element, ModelJson.Default.Allocation, place, errors)
            : CheckedJson.Read(element, Type, place, errors)?.ToAllocation();
        if (alloc is null)
        {
            return null;
        }

        if (CheckedJson.FindMember(element, nameof(Allocation.Job)) is not { ValueKind: not JsonValueKind.Null } sent)
        {
            return new RequestedAllocation(alloc);
        }

        MemberCheck.FindWarnings(sent, ModelJson.Default.Job, at + nameof(Allocation.Job), errors);
        return new RequestedAllocation(alloc, DocumentJob.Read(sent, region, at + nameof(Allocation.Job), errors), JobMayExist: isExported);
    }
}
