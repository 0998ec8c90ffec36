using System.Net;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A control call says what is wrong with a body, and changes nothing.</summary>
public sealed class RejectedBodyTests : ServerTest
{
    [Theory]
    [InlineData("PUT", "state", """{"Fleet": {"Count": 1, "NodePool": "a", "Template": {"NodePool": "b"}}}""", "has a NodePool too.")]
    [InlineData("POST", "spelling", "[]", "The body is not a JSON object.")]
    [InlineData("PUT", "state", """{"Jobs": [{"ID": "web"}, {"ID": "web"}]}""", "ID: 'web' is a duplicate.")]
    public async Task Error_SaysWhy(string method, string path, string body, string expected)
    {
        var index = Server.Index;

        var errors = await Server.ErrorsAsync(HttpStatusCode.BadRequest, method, $"/_emulator/{path}", body);

        Assert.Contains(errors, error => error.Contains(expected, StringComparison.Ordinal));
        Assert.Equal(index, Server.Index);
    }
}
