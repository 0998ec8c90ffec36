using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Agent;

public sealed class KeyListTests : ServerTest
{
    [Fact]
    public async Task List_DescribesTheKeyThatSignsTokens()
    {
        var key = Assert.Single((await Server.SendOkAsync("GET", "/v1/operator/keyring/keys")).EnumerateArray());
        var set = await Server.SendOkAsync("GET", "/.well-known/jwks.json");

        Assert.Equal(("active", "aes256-gcm"), (key.GetProperty("State").GetString(), key.GetProperty("Algorithm").GetString()));
        Assert.Equal(set.GetProperty("keys")[0].GetProperty("kid").GetString(), key.GetProperty("KeyID").GetString());
    }
}
