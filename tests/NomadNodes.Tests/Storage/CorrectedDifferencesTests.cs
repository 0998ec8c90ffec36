using System.Text.RegularExpressions;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Storage;

/// <summary>The checks of released versions let a difference pass if a line of corrected.txt matches it.</summary>
public sealed class CorrectedDifferencesTests
{
    private static readonly string[] Patterns =
        [.. File.ReadLines(Repository.PathOf("tests", "released", "corrected.txt")).Where(line => line is [not '#', ..])];

    [Theory]
    [InlineData("demo-hour: GET /v1/jobs/statuses?namespace=*/Status: was 200, is 500")]
    [InlineData("demo-hour: GET /v1/jobs/statuses?namespace=*/Body: had 15 elements, has 0")]
    [InlineData("every-member: GET /v1/jobs/statuses?namespace=*/Body/canary: is gone")]
    [InlineData("every-member: GET /v1/jobs/statuses?namespace=*/Body/canary/Allocs: had 2 elements, has 0")]
    public void LostDataAndFailedRequests_DoNotPass(string difference) =>
        Assert.DoesNotContain(Patterns, pattern => Regex.IsMatch(difference, pattern));
}
