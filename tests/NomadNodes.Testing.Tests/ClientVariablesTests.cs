namespace NomadNodes.Testing.Tests;

/// <summary>The address, the token and the region that a client of the server needs.</summary>
public sealed class ClientVariablesTests
{
    [Theory]
    [InlineData(false, null, new[] { "NOMAD_ADDR" })]
    [InlineData(true, null, new[] { "NOMAD_ADDR", "NOMAD_TOKEN" })]
    [InlineData(true, "eu", new[] { "NOMAD_ADDR", "NOMAD_REGION", "NOMAD_TOKEN" })]
    public async Task EnvironmentVariables_SayWhatAClientNeeds(bool acl, string? region, string[] names)
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Acl, o.Region) = (acl, region));

        Assert.Equal(names, nomad.EnvironmentVariables.Keys.Order());
        Assert.Equal(nomad.Address, new Uri(nomad.EnvironmentVariables["NOMAD_ADDR"]));
        Assert.False(nomad.EnvironmentVariables["NOMAD_ADDR"].EndsWith('/'));
        Assert.Equal(nomad.Token, nomad.EnvironmentVariables.GetValueOrDefault("NOMAD_TOKEN"));
        Assert.Equal(region, nomad.EnvironmentVariables.GetValueOrDefault("NOMAD_REGION"));
    }

    [Fact]
    public async Task Region_IsTheOneThatRequestsMayName()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Region = "eu");
        using var client = nomad.CreateClient();

        Assert.Equal(["eu"], await client.GetFromJsonAsync<string[]>(new Uri("/v1/regions", UriKind.Relative)) ?? []);
    }
}
