using NomadNodes.Nodes;

namespace NomadNodes.Tests.Nodes;

public sealed class LocalClientsTests
{
    [Fact]
    public void Id_FollowsFromTheServers()
    {
        Assert.Equal(LocalClients.IdOf("a"), LocalClients.IdOf("a"));
        Assert.NotEqual(LocalClients.IdOf("a"), LocalClients.IdOf("b"));
    }
}
