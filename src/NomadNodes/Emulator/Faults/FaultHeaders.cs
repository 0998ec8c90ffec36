using System.Globalization;
using Microsoft.AspNetCore.Http;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Faults;

/// <summary>Changes the headers of a response immediately before they are sent.</summary>
internal sealed class FaultHeaders(FaultRule rule, HttpResponse response)
{
    private const string Index = "X-Nomad-Index";

    private bool _isDone;

    /// <summary>Changes the headers at the first call. Returns whether the response had an X-Nomad header that the rule changes.</summary>
    public bool Apply()
    {
        if (_isDone)
        {
            return false;
        }

        _isDone = true;
        var headers = response.Headers;
        var index = IndexShown(headers[Index].ToString());
        if (index is not null)
        {
            QueryMeta.SetIndex(response, index.Value);
        }

        var isEdited = index is not null;
        if (rule.KnownLeader is { } known)
        {
            isEdited |= Replace("X-Nomad-Knownleader", known ? "true" : "false");
        }

        if (rule.LastContact is { } contact)
        {
            isEdited |= Replace("X-Nomad-Lastcontact", ((long)contact.TotalMilliseconds).ToString(CultureInfo.InvariantCulture));
        }

        foreach (var (name, value) in rule.Headers)
        {
            if (value.Length == 0)
            {
                headers.Remove(name);
            }
            else
            {
                headers[name] = value;
            }
        }

        return isEdited;
    }

    // A header that the response does not have is not added.
    private bool Replace(string name, string value)
    {
        var exists = response.Headers.ContainsKey(name);
        if (exists)
        {
            response.Headers[name] = value;
        }

        return exists;
    }

    private ulong? IndexShown(string index)
    {
        if (!ulong.TryParse(index, NumberStyles.None, CultureInfo.InvariantCulture, out var real))
        {
            return null;
        }

        if (rule.Index is { } other)
        {
            return other;
        }

        return rule.IndexOffset is { } offset ? (ulong)Int128.Clamp((Int128)real + offset, 0, ulong.MaxValue) : null;
    }
}
