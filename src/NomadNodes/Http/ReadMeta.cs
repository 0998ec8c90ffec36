using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Http;

/// <summary>Writes the members at the end of some responses that repeat the values of the headers.</summary>
internal static class ReadMeta
{
    public static void Write(GoWriter w, ulong index)
    {
        var contact = LeaderContact.For(index);
        w.Member("Index"u8, index);
        w.Member("LastContact"u8, (long)contact.Elapsed.TotalNanoseconds);
        w.Member("KnownLeader"u8, contact.IsKnown);
        w.Member("NextToken"u8, "");
    }
}

/// <summary>Writes the last members of some write responses. Nomad: only reads fill them with values.</summary>
internal static class ReplyMeta
{
    public static void Write(GoWriter w)
    {
        w.Member("LastContact"u8, 0L);
        w.Member("KnownLeader"u8, false);
        w.Member("NextToken"u8, "");
    }
}
