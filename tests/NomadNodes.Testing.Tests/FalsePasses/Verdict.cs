namespace NomadNodes.Testing.Tests.FalsePasses;

/// <summary>Asserts the result of a test that follows the manual.</summary>
internal static class Verdict
{
    /// <param name="failure">A part of the message of a failed check or assertion, or null if the test must pass.</param>
    /// <param name="test">The running test.</param>
    public static async Task ShouldEndWithAsync(string? failure, Task test)
    {
        if (failure is null)
        {
            await test;
            return;
        }

        var error = await Assert.ThrowsAnyAsync<Exception>(() => test);
        Assert.True(error is NomadAssertionException or Xunit.Sdk.XunitException, error.ToString());
        Assert.Contains(failure, error.Message, StringComparison.Ordinal);
    }
}
