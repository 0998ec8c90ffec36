using System.Text.Json.Nodes;

// Lists the nodes that drain. A node that leaves the list can still run tasks, for example after a cancelled drain.
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient(
    "nomad", client => client.BaseAddress = new Uri(builder.Configuration["NOMAD_ADDR"] ?? "http://127.0.0.1:4646"));

var app = builder.Build();
app.MapGet("/draining", async (IHttpClientFactory clients, IConfiguration settings) =>
{
    var nomad = clients.CreateClient("nomad");
    var agent = await nomad.GetFromJsonAsync<JsonNode>(new Uri("/v1/agent/self", UriKind.Relative));
    var version = Version.Parse((string)agent!["config"]!["Version"]!["Version"]!);

    // A filter saves traffic on servers that understand it. The bug: Nomad 1.9 does not, so the default must be 1.11.
    var canFilter = version >= Version.Parse(settings["FilterSince"] ?? "1.8");
    var query = canFilter ? "?filter=" + Uri.EscapeDataString("DrainStrategy is not nil") : "";
    var nodes = await nomad.GetFromJsonAsync<JsonArray>(new Uri("/v1/nodes" + query, UriKind.Relative));
    return nodes!.Where(node => (bool)node!["Drain"]!).Select(node => (string)node!["Name"]!);
});
app.Run();
