using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using NomadNodes.Settings;
using NomadNodes.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program;

/// <summary>Starts the program with WebApplicationFactory. These tests run alone, because they set variables of the process.</summary>
[Collection(nameof(TestHostStartTests))]
[CollectionDefinition(nameof(TestHostStartTests), DisableParallelization = true)]
public sealed class TestHostStartTests : IDisposable
{
    private readonly DirectoryInfo _data = Directory.CreateTempSubdirectory("nomadnodes-test-");
    private readonly Dictionary<string, string?> _inherited = [];

    [Theory]
    [InlineData("ASPNETCORE_HTTP_PORTS=8080 ASPNETCORE_ENVIRONMENT=Development ASPNETCORE_URLS=")]
    [InlineData("ASPNETCORE_APPLICATIONNAME=shop ASPNETCORE_CONTENTROOT=missing aspnetcore_https_port=443")]
    [InlineData("ASPNETCORE_Kestrel__Certificates__Default__Password=a=b ASPNETCORE_LOG__LEVEL__DEFAULT=Debug ASPNETCORE_EDITION=shop")]
    [InlineData("ASPNETCORE_HOSTINGSTARTUPASSEMBLIES=Missing ASPNETCORE_FORWARDEDHEADERS_ENABLED=true ASPNETCORE_SEED=empty")]
    public async Task VariablesOfAspNetCore_DoNotStopTheProgram(string variables)
    {
        SetVariables(variables);
        await using var factory = new Factory("Seed", "empty");
        using var client = factory.CreateClient();

        Assert.Equal("[]", await client.GetStringAsync("/v1/nodes"));
    }

    [Fact]
    public async Task MistypedSetting_IsNamedInTheException()
    {
        SetVariables("ASPNETCORE_HTTP_PORTS=8080");
        await using var factory = new Factory("Clock:Mod", "manual");

        var error = Assert.Throws<SettingsException>(factory.CreateClient);

        Assert.Contains("Clock:Mod: is not a setting. Did you mean Clock:Mode?", error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("HTTP_PORTS", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task DataDirectoryInUse_IsNamedInTheException_EvenIfTheFactoryIsLate()
    {
        using var taken = DirectoryLock.Take(_data.FullName);
        await using var factory = new Factory("Data:Directory", _data.FullName);

        Assert.Contains(_data.Name, Assert.Throws<StorageException>(factory.CreateClient).Message, StringComparison.Ordinal);

        // A slow factory makes this call only after the program has ended.
        await Assert.ThrowsAsync<StorageException>(() => factory.Host!.StartAsync().WaitAsync(Timeouts.Long));
    }

    [Fact]
    public async Task FailedStart_ClosesTheDataDirectory()
    {
        await using var factory = new Factory("Data:Directory", _data.FullName);
        var failing = factory.WithWebHostBuilder(host => host.ConfigureServices(services => services.AddHostedService<FailingService>()));

        Assert.Throws<NotSupportedException>(failing.CreateClient);

        Assert.NotEmpty(_data.GetFiles("*.db"));
        Assert.Null(Record.Exception(() => DirectoryLock.Take(_data.FullName).Dispose()));
    }

    public void Dispose()
    {
        foreach (var (name, value) in _inherited)
        {
            Environment.SetEnvironmentVariable(name, value);
        }

        _data.Delete(recursive: true);
    }

    private void SetVariables(string variables)
    {
        foreach (var pair in variables.Split(' ').Select(variable => variable.Split('=', 2)))
        {
            _inherited[pair[0]] = Environment.GetEnvironmentVariable(pair[0]);
            Environment.SetEnvironmentVariable(pair[0], pair[1]);
        }
    }

    private sealed class Factory(string key, string value) : WebApplicationFactory<global::Program>
    {
        public IHost? Host { get; private set; }

        protected override void ConfigureWebHost(IWebHostBuilder builder) =>
            builder.UseSetting("Data:Directory", "").UseSetting("Log:Level", "off").UseSetting(key, value);

        protected override IHost CreateHost(IHostBuilder builder)
        {
            Host = builder.Build();
            Host.Start();
            return Host;
        }
    }

    private sealed class FailingService : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken) => throw new NotSupportedException();

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
