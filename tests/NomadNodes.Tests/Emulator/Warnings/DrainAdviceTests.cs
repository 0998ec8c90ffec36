namespace NomadNodes.Tests.Emulator;

public sealed class DrainAdviceTests : WarningTest
{
    [Theory]
    [InlineData("?enable=true", null, "Send a body with DrainSpec: an object with the Deadline starts a drain")]
    [InlineData("", """{"DrainSpec": {"MarkEligible": true}}""", "MarkEligible belongs beside DrainSpec, not inside of it. It has an")]
    [InlineData("", """{"DrainSpec": {"Meta": {}}}""", "Meta belongs beside DrainSpec, not inside of it.")]
    public async Task NameInTheWrongPlace_GetsTheRightPlace(string query, string? body, string advice)
    {
        await Server.SendAsync("PUT", $"/v1/node/{Nodes[0]}/drain{query}", body);

        Assert.Contains(advice, Assert.Single(await WarningsAsync()).Text, StringComparison.Ordinal);
    }
}
