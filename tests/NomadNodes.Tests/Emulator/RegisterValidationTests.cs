using System.Net;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>Bodies of PUT /_emulator/nodes that register nothing.</summary>
public sealed class RegisterValidationTests(TestServer server) : IClassFixture<TestServer>
{
    private const string Wrong = "has the wrong type or is out of range.";
    private const string NoList = "Nodes: is not a list. Use a list, such as [{\"Name\": \"web\"}].";
    private const string Id = TestServer.NodeId;

    public static TheoryData<string, string[]> Bodies() => new()
    {
        { "", ["The body is empty. Send a node, a list of nodes, or {\"Nodes\": […], \"Fill\": true}."] },
        { "7", ["The body is not a JSON object or list."] },
        { "null", ["The body is not a JSON object or list."] },
        { "{\"ID\"}", ["The body is not valid JSON (line 1, byte 6)."] },
        { new string('[', 70), ["The body is not valid JSON (line 1, byte 65)."] },
        {
            "{\"\\ud800\": {}}",
            ["The body is not valid JSON: A \\u escape is half a surrogate pair, or objects and lists are nested too deeply."]
        },
        { "{\"Name\": \"\\ud800\"}", [$"Name: {Wrong}"] },
        { "{\"Attributes\": {\"\\ud800\": \"\"}}", [$"Attributes: {Wrong}"] },

        { """{"ID": "short"}""", ["ID: 'short' is not a valid UUID. Use 36 characters, as in f7476465-4d6e-c0de-26d0-e383c49be941."] },
        {
            """{"ID": "5eed00010000-4000-8000-0000000000-01"}""",
            [
                "ID: '5eed00010000-4000-8000-0000000000-01' is not a valid UUID. "
                    + "Use 36 characters, as in f7476465-4d6e-c0de-26d0-e383c49be941.",
            ]
        },
        { """{"Status": "raedy"}""", ["Status: 'raedy' is not one of initializing, ready, down, disconnected. Did you mean ready?"] },
        { """{"SchedulingEligibility": "maybe"}""", ["SchedulingEligibility: 'maybe' is not one of eligible, ineligible."] },
        { """{"NodePool": "a b"}""", ["NodePool: 'a b' is not a valid node pool name. Use 1 to 128 letters, digits, - and _."] },
        { """{"NodePool": "all"}""", ["NodePool: 'all' contains every node already. Use another node pool or leave it out."] },
        {
            """{"ID": "x", "Status": "y"}""",
            [
                "ID: 'x' is not a valid UUID. Use 36 characters, as in f7476465-4d6e-c0de-26d0-e383c49be941.",
                "Status: 'y' is not one of initializing, ready, down, disconnected.",
            ]
        },
        { """[{"Status": "y"}]""", ["Nodes[0].Status: 'y' is not one of initializing, ready, down, disconnected."] },
        { """{"Nodes": [{"Status": "y"}]}""", ["Nodes[0].Status: 'y' is not one of initializing, ready, down, disconnected."] },
        {
            """[{}, {"Status": "y"}, {"NodePool": "all"}]""",
            [
                "Nodes[1].Status: 'y' is not one of initializing, ready, down, disconnected.",
                "Nodes[2].NodePool: 'all' contains every node already. Use another node pool or leave it out.",
            ]
        },
        {
            $$"""[{"ID": "{{Id}}"}, {"ID": "{{Id.ToUpperInvariant()}}"}]""",
            [$"Nodes[1].ID: '{Id.ToUpperInvariant()}' is also the ID of Nodes[0]."]
        },

        { """{"Name": 7}""", [$"Name: {Wrong}"] },
        { """{"Attributes": []}""", [$"Attributes: {Wrong}"] },
        { """{"Attributes": {"a": 1}}""", [$"Attributes: {Wrong}"] },
        { """{"NodeResources": {"Cpu": {"CpuShares": "many"}}}""", [$"NodeResources.Cpu.CpuShares: {Wrong}"] },
        { """{"NodeResources": {"Cpu": {"CpuShares": 1e400}}}""", [$"NodeResources.Cpu.CpuShares: {Wrong}"] },
        { """{"NodeResources": {"Cpu": {"CpuShares": 9223372036854775808}}}""", [$"NodeResources.Cpu.CpuShares: {Wrong}"] },
        { """{"NodeResources": {"Cpu": {"TotalCpuCores": 65536}}}""", [$"NodeResources.Cpu.TotalCpuCores: {Wrong}"] },
        { """{"NodeResources": {"Cpu": {"ReservableCpuCores": [0, -1]}}}""", [$"NodeResources.Cpu.ReservableCpuCores[1]: {Wrong}"] },
        { """{"NodeResources": {"Cpu": {"ReservableCpuCores": [0, null]}}}""", [$"NodeResources.Cpu.ReservableCpuCores[1]: {Wrong}"] },
        { """{"Drivers": {"docker": {"UpdateTime": "yesterday"}}}""", [$"Drivers.docker.UpdateTime: {Wrong}"] },
        { """[{"Name": 1}, {"Name": 2}]""", [$"Nodes[0].Name: {Wrong}", $"Nodes[1].Name: {Wrong}"] },

        { "[null]", ["Nodes[0]: is null. Give it a value or leave it out."] },
        { """{"Nodes": [{}, null]}""", ["Nodes[1]: is null. Give it a value or leave it out."] },
        { """{"NodeResources": {"Devices": [null]}}""", ["NodeResources.Devices[0]: is null. Give it a value or leave it out."] },
        {
            """{"NodeResources": {"Devices": [{"Instances": [{}, null], "Attributes": {"memory": null}}]}}""",
            [
                "NodeResources.Devices[0].Instances[1]: is null. Give it a value or leave it out.",
                "NodeResources.Devices[0].Attributes.memory: is null. Give it a value or leave it out.",
            ]
        },
        { """{"NodeResources": {"NodeNetworks": [null]}}""", ["NodeResources.NodeNetworks[0]: is null. Give it a value or leave it out."] },
        {
            """{"NodeResources": {"NodeNetworks": [{"Addresses": [null]}]}}""",
            ["NodeResources.NodeNetworks[0].Addresses[0]: is null. Give it a value or leave it out."]
        },
        {
            """{"NodeResources": {"Networks": [null, null]}}""",
            [
                "NodeResources.Networks[0]: is null. Give it a value or leave it out.",
                "NodeResources.Networks[1]: is null. Give it a value or leave it out.",
            ]
        },
        {
            """{"NodeResources": {"Networks": [{"ReservedPorts": [null]}]}}""",
            ["NodeResources.Networks[0].ReservedPorts[0]: is null. Give it a value or leave it out."]
        },
        { """{"noderesources": {"devices": [null]}}""", ["noderesources.devices[0]: is null. Give it a value or leave it out."] },
        {
            """{"NodeResources": {"Processors": {"Topology": {"Cores": [null]}}}}""",
            ["NodeResources.Processors.Topology.Cores[0]: is null. Give it a value or leave it out."]
        },
        { """{"Drivers": {"docker": null}}""", ["Drivers.docker: is null. Give it a value or leave it out."] },
        {
            """{"CSINodePlugins": {"a": null}, "CSIControllerPlugins": {"b": null}}""",
            [
                "CSINodePlugins.a: is null. Give it a value or leave it out.",
                "CSIControllerPlugins.b: is null. Give it a value or leave it out.",
            ]
        },
        {
            """{"HostVolumes": {"a": null}, "HostNetworks": {"b": null}}""",
            ["HostVolumes.a: is null. Give it a value or leave it out.", "HostNetworks.b: is null. Give it a value or leave it out."]
        },
        { """{"Events": [null]}""", ["Events[0]: is null. Give it a value or leave it out."] },
        { """[{}, {"Drivers": {"docker": null}}]""", ["Nodes[1].Drivers.docker: is null. Give it a value or leave it out."] },

        { """{"Nodes": {}}""", [NoList] },
        { """{"Nodes": [], "Fill": 1}""", ["Fill: is not true or false."] },
        { """{"Nodes": [], "Fil": true}""", ["Fil: is not a known field. Did you mean Fill?"] },
        {
            """{"Nodes": null, "Fill": "yes", "Count": 3}""",
            ["Count: is not a known field. The fields are Nodes, Fill, JoinAfter, ReadyAfter.", "Fill: is not true or false.", NoList]
        },
    };

    [Theory]
    [MemberData(nameof(Bodies))]
    public async Task Register_SaysAllThatIsWrong_AndWritesNothing(string body, string[] errors)
    {
        Assert.Equal(errors, await server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", "/_emulator/nodes", body));
        Assert.Equal(7ul, server.Index);
    }

    [Fact]
    public async Task Register_IsRejected_IfTheBodyIsNotUtf8()
    {
        using var content = new ByteArrayContent([(byte)'{', 0xff, (byte)'}']);
        using var response = await server.Client.PutAsync("/_emulator/nodes", content);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Equal(
            """{"Errors":["The body is not UTF-8 (line 1). Save it as UTF-8."]}""",
            await response.Content.ReadAsStringAsync());
    }
}
