using NomadNodes.Testing;
#if NUNIT
using NUnit.Framework;
#elif MSTEST
using Microsoft.VisualStudio.TestTools.UnitTesting;
using TestAttribute = Microsoft.VisualStudio.TestTools.UnitTesting.TestMethodAttribute;
#else
using Xunit;
using TestAttribute = Xunit.FactAttribute;
#endif

/// <summary>The name of each test begins with the result that its runner must report.</summary>
#if MSTEST
[TestClass]
#endif
public sealed class Sweeps
{
    private static readonly AsyncLocal<string> Pool = new();

    [Test]
    public Task Passed_RightService() => SweepAsync(retries: true, Check);

    [Test]
    public Task Failed_WrongService() => SweepAsync(retries: false, Check);

#if NUNIT
    [Test]
    public Task Failed_AssertionThatIsCaught() => SweepAsync(retries: false, (isTrue, message) =>
    {
        try
        {
            Check(isTrue, message);
        }
        catch (AssertionException)
        {
            // NUnit has recorded the assertion.
        }
    });

    private static void Check(bool isTrue, string message) => Assert.That(isTrue, Is.True, message);
#elif MSTEST
    private static void Check(bool isTrue, string message) => Assert.IsTrue(isTrue, message);
#else
    private static void Check(bool isTrue, string message) => Assert.True(isTrue, message);
#endif

    // The test cannot wait, so an assertion fails in its second clean run. A sweep allows that.
    private static async Task SweepAsync(bool retries, Action<bool, string> check)
    {
        // The runs get the ambient values of their test.
        Pool.Value = "web";
        await NomadSweep.RunAsync(
            async run =>
            {
                var nomad = run.Nomad;
                var time = nomad.Clock.Provider;
                var start = time.GetUtcNow();
                using var http = nomad.CreateClient();
                run.StartService(async stop =>
                {
                    while (!await TryAddPoolAsync(http, stop) && retries)
                    {
                        await Task.Delay(TimeSpan.FromSeconds(10), time, stop);
                    }

                    await Task.Delay(TimeSpan.FromSeconds(20), time, stop);
                });

                await nomad.Clock.RunUntilAsync(() => Task.FromResult(run.Service.IsCompleted));

                check(await nomad.Pools.FindOrNullAsync("web") is not null, "The pool is missing.");
                check(time.GetUtcNow() - start < TimeSpan.FromMinutes(1), "The service is late.");
            },
            o => o.Failures = ["error", "lost"]);
    }

    private static async Task<bool> TryAddPoolAsync(HttpClient http, CancellationToken stop)
    {
        try
        {
            using var response = await http.PutAsJsonAsync("/v1/node/pools", new { Name = Pool.Value }, stop);
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
