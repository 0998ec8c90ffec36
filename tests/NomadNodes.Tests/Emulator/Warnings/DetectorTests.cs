using System.Net;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Emulator.Requests;
using NomadNodes.Emulator.Warnings;
using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class DetectorTests
{
    private const string Check = "/_emulator/warnings/check";

    [Theory]
    [InlineData(nameof(IDetector.OnArrived))]
    [InlineData(nameof(IDetector.OnBodyRead))]
    [InlineData(nameof(IDetector.OnEnded))]
    [InlineData(nameof(IDetector.OnWritten))]
    public async Task AnyDetectorThatFails_PreventsTheVerdict_ButNotTheRequest(string method)
    {
        await using var server = new TestServer
        {
            AddServices = (services, _) => services.AddScoped<IDetector>(_ => new FailingDetector(method)),
        };
        await server.InitializeAsync();

        await server.SendOkAsync("PUT", "/v1/node/pools", """{"Name": "web"}""");

        var errors = await server.ErrorsAsync(HttpStatusCode.InternalServerError, "GET", Check);
        Assert.StartsWith($"FailingDetector has failed and missed a change: {method}", Assert.Single(errors), StringComparison.Ordinal);
        await server.SendOkAsync("POST", "/_emulator/reset");
        await server.SendOkAsync("GET", Check);
    }

    private sealed class FailingDetector(string failing) : IDetector
    {
        public void OnArrived(HttpContext context, ClassifiedRequest request) => Run(nameof(OnArrived));

        public void OnBodyRead(HttpContext context, ReadOnlyMemory<byte> body) => Run(nameof(OnBodyRead));

        public void OnEnded(ClientExchange exchange) => Run(nameof(OnEnded));

        public void OnWritten(WriteRecord write) => Run(nameof(OnWritten));

        private void Run(string method)
        {
            if (method == failing)
            {
                throw new InvalidOperationException(method);
            }
        }
    }
}
