using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Traffic;

/// <summary>Keeps the body until the request ends, also if the journal is disabled.</summary>
/// <param name="detectors">They see the body once, also if a held request reads it again.</param>
internal sealed class SentBody(HttpContext context, JournalEntry? entry, Detectors? detectors) : IBodyRecorder
{
    public ReadOnlyMemory<byte> Bytes { get; private set; }

    public void Take(ReadOnlyMemory<byte> body)
    {
        if (Bytes.IsEmpty)
        {
            detectors?.OnBodyRead(context, body);
        }

        Bytes = body;
        entry?.Take(body);
    }
}
