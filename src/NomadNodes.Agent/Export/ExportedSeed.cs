using System.Buffers;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using NomadNodes.Model;

namespace NomadNodes.Cli.Export;

/// <summary>The document that an export writes.</summary>
/// <param name="Lists">The lists, in the order of the file.</param>
/// <param name="Scheduler">The scheduler configuration, or null if the seed has none.</param>
internal sealed record ExportedSeed(IReadOnlyList<SeedList> Lists, SeedRecord? Scheduler)
{
    private const int ChunkBytes = 16 * 1024;

    private static readonly JsonWriterOptions Indented = new()
    {
        Indented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>Writes the document in chunks, so that its text is never in memory as a whole.</summary>
    public async Task WriteAsync(TextWriter output)
    {
        var chunk = new ArrayBufferWriter<byte>();
        await using var json = new Utf8JsonWriter(chunk, Indented);
        json.WriteStartObject();
        foreach (var list in Lists)
        {
            json.WriteStartArray(list.Name);
            foreach (var record in list.Records)
            {
                record.WriteTo(json);
                if (chunk.WrittenCount + json.BytesPending >= ChunkBytes)
                {
                    await WriteChunkAsync();
                }
            }

            json.WriteEndArray();
        }

        if (Scheduler is not null)
        {
            json.WritePropertyName(nameof(StateDocument.SchedulerConfiguration));
            Scheduler.WriteTo(json);
        }

        json.WriteEndObject();
        await WriteChunkAsync();
        await output.WriteAsync('\n');

        async Task WriteChunkAsync()
        {
            await json.FlushAsync();
            await output.WriteAsync(Encoding.UTF8.GetString(chunk.WrittenSpan));
            chunk.ResetWrittenCount();
        }
    }
}

/// <param name="Name">The member of the seed.</param>
/// <param name="Noun">What the summary calls one record.</param>
/// <param name="Records">The elements.</param>
internal sealed record SeedList(string Name, string Noun, IReadOnlyList<SeedRecord> Records);
