using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Journal;

namespace NomadNodes.Tests.Emulator;

internal static class JournalExtensions
{
    /// <summary>Adds a request that has just arrived.</summary>
    public static JournalEntry Begin(this RequestJournal journal, HttpContext context, string target, string token)
    {
        var entry = journal.CreateEntry(context, target, token);
        entry.Publish();
        return entry;
    }
}
