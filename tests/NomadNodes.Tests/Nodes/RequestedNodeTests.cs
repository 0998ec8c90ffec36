using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Tests.Nodes;

public sealed class RequestedNodeTests
{
    private readonly OneWrite _write = new();
    private int _ids;

    [Fact]
    public void Complete_MakesUpWhatARegistrationNeeds()
    {
        var node = Complete(new Node(), fill: false);

        Assert.Equal("00000001-0000-0000-0000-000000000000", node.ID);
        Assert.Equal("00000002-0000-0000-0000-000000000000", node.SecretID);
        Assert.Equal(("node-00000001", "dc1"), (node.Name, node.Datacenter));
        Assert.Equal(new Node { ID = node.ID, SecretID = node.SecretID, Name = node.Name, Datacenter = node.Datacenter }, node);
    }

    [Fact]
    public void Complete_LeavesWhatIsThere()
    {
        var requested = new Node { ID = OneWrite.Id, SecretID = "s", Name = "n", Datacenter = "d" };

        Assert.Equal(requested, Complete(requested, fill: false));
        Assert.Equal(0, _ids);
    }

    [Theory]
    [InlineData("", "known")]
    [InlineData("sent", "sent")]
    public void Complete_KeepsTheSecretOfAKnownNode_IfNoneIsSent(string sent, string expected)
    {
        _write.Store(new Node { ID = OneWrite.Id, SecretID = "known" });

        Assert.Equal(expected, Complete(new Node { ID = OneWrite.Id.ToUpperInvariant(), SecretID = sent }, fill: false).SecretID);
    }

    [Fact]
    public void Complete_FillsTheNode_IfAsked()
    {
        var node = Complete(new Node(), fill: true);

        Assert.Equal(node.Name, node.Attributes!["unique.hostname"]);
        Assert.NotNull(node.Drivers);
    }

    private Node Complete(Node node, bool fill) =>
        RequestedNode.Complete(_write.Transaction, node, NewId, fill, new());

    private Guid NewId() => new(++_ids, 0, 0, new byte[8]);
}
