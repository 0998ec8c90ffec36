using System.Net;
using System.Text.Json;

namespace NomadNodes.Testing.Tests;

/// <summary>The management token of a server with ACLs.</summary>
public sealed class AclOptionTests
{
    [Fact]
    public async Task Acl_GivesAManagementToken()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Acl = true);
        using var mine = nomad.CreateClient();
        using var anonymous = nomad.CreateClient(token: null);

        Assert.Equal(HttpStatusCode.OK, (await mine.GetAsync(new Uri("/v1/nodes", UriKind.Relative))).StatusCode);
        Assert.Equal(HttpStatusCode.Forbidden, (await anonymous.GetAsync(new Uri("/v1/nodes", UriKind.Relative))).StatusCode);
        Assert.Equal(
            "management",
            (await mine.GetFromJsonAsync<JsonElement>(new Uri("/v1/acl/token/self", UriKind.Relative))).GetProperty("Type").GetString());
    }

    [Fact]
    public async Task Acl_KeepsTheToken_WhateverReplacesTheState()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Acl = true);
        var token = nomad.Token;

        await nomad.State.ResetAsync();
        await nomad.Nodes.AddAsync();
        await nomad.State.ImportAsync("{}");
        await nomad.Nodes.AddAsync();

        Assert.NotNull(token);
        Assert.Equal(token, nomad.Token);
    }

    [Fact]
    public async Task Acl_TakesTheTokenThatIsGiven()
    {
        const string Secret = "2b778dd9-f5f1-6f29-b4b4-9a5fa948757a";
        await using var nomad = await NomadServer.StartAsync(o => (o.Acl, o.Token) = (true, Secret));
        await using var connected = NomadServer.Connect(nomad.Address, Secret);

        Assert.Equal(Secret, nomad.Token);
        Assert.Empty(await connected.Nodes.ListAsync());
    }
}
