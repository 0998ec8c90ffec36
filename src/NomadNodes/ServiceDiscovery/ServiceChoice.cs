using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using NomadNodes.Errors;
using NomadNodes.Model;

namespace NomadNodes.ServiceDiscovery;

/// <summary>
/// The parameter <c>choose</c>. It selects instances by rendezvous hashing: a key gets the same ones each time, and keeps them if others
/// come or go.
/// </summary>
internal sealed record ServiceChoice(int Count, string Key)
{
    /// <param name="text">The value in the form <c>count|key</c>.</param>
    public static Outcome<ServiceChoice> Parse(string text) =>
        text.Split('|', 2) is [var count, { Length: > 0 } key]
        && long.TryParse(count, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? new ServiceChoice((int)Math.Min(number, int.MaxValue), key)
            : ServiceErrors.BadChoice;

    public IEnumerable<ServiceRegistration> From(IEnumerable<ServiceRegistration> instances) =>
        instances.OrderBy(one => Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(one.ID + Key))), StringComparer.Ordinal)
            .Take(Count);
}
