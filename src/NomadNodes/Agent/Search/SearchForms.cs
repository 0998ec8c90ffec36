using System.Text;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Agent;

/// <summary>Writes the responses of searches.</summary>
internal static class SearchForms
{
    /// <summary>Writes only the IDs.</summary>
    public static void WritePrefix(GoWriter w, SearchResult response) =>
        Write(w, response, static (w, name, items) => w.List(name, items?.Select(item => item.Id).ToArray()));

    /// <summary>Writes the names with the locations of the objects.</summary>
    public static void WriteFuzzy(GoWriter w, SearchResult response) => Write(w, response, static (w, name, items) =>
    {
        w.Name(name);
        w.BeginArray();
        foreach (var item in items ?? [])
        {
            WriteItem(w, item);
        }

        w.EndArray();
    });

    private delegate void WriteItems(GoWriter w, ReadOnlySpan<byte> name, IReadOnlyList<SearchItem>? items);

    private static void Write(GoWriter w, SearchResult response, WriteItems write)
    {
        w.BeginObject();
        w.Name("Matches"u8);
        w.BeginObject();
        foreach (var found in response.Found)
        {
            if (found.IsShown)
            {
                write(w, Encoding.UTF8.GetBytes(found.Context), found.Items);
            }
        }

        w.EndObject();
        w.Name("Truncations"u8);
        w.BeginObject();
        foreach (var found in response.Found.Where(found => !found.IsPart || found.IsTruncated))
        {
            w.Member(Encoding.UTF8.GetBytes(found.Context), found.IsTruncated);
        }

        w.EndObject();
        ReadMeta.Write(w, response.Index);
        w.EndObject();
    }

    private static void WriteItem(GoWriter w, SearchItem item)
    {
        w.BeginObject();
        w.Member("ID"u8, item.Name);
        w.List("Scope"u8, item.Scope);
        w.EndObject();
    }
}
