// Calls each endpoint of nodes and node pools with the client that NSwag generates by default. GeneratedClientTests runs it.
// The argument is the address of a server with the demo seed.
#nullable enable
using MyNamespace;

using var http = new HttpClient();
var client = new Client(args[0], http);

// The generated methods take each optional parameter, so they are called by name.
async Task<dynamic> CallAsync(string name, params (string Name, object Value)[] arguments)
{
    var method = typeof(Client).GetMethods().Where(one => one.Name == name + "Async").MinBy(one => one.GetParameters().Length)!;
    var values = method.GetParameters().Select(parameter => Array.Find(arguments, one => one.Name == parameter.Name).Value);
    var call = (Task)method.Invoke(client, [.. values])!;
    await call;
    Console.WriteLine(name);
    return method.ReturnType.IsGenericType ? ((dynamic)call).Result : call;
}

ICollection<NodeListStub> nodes = await CallAsync("GetNodes", ("resources", true), ("os", true));
var busy = nodes.Single(node => node.Name == "nomad-4");
(string, object) id = ("id", busy.ID), pool = ("id", busy.NodePool), newPool = ("id", "generated");

await CallAsync("PutNodeDrain", id, ("body", new DrainRequest { DrainSpec = new() { Deadline = 3_600_000_000_000 } }));
foreach (var node in nodes)
{
    await CallAsync("GetNodeById", ("id", node.ID));
    await CallAsync("GetNodeAllocations", ("id", node.ID));
}

await CallAsync("PutNodeEligibility", id, ("body", new EligibilityRequest { Eligibility = "ineligible" }));
await CallAsync("PutNodeEvaluate", id);
await CallAsync("PutNodePools", ("body", new NodePoolRequest { Name = "generated" }));
await CallAsync("PutNodePoolById", newPool, ("body", new NodePoolRequest { Name = "generated", Description = "changed" }));
await CallAsync("GetNodePools");
await CallAsync("GetNodePoolById", newPool);
await CallAsync("GetNodePoolNodes", pool);
await CallAsync("GetNodePoolJobs", pool);
await CallAsync("DeleteNodePoolById", newPool);
await CallAsync("PutNodePurge", id);

// Clients of nodes also read these lists.
await CallAsync("GetJobs");
await CallAsync("GetEvaluations");
await CallAsync("GetAllocations");
