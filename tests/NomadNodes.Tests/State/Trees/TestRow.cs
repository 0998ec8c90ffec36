using System.Text;
using NomadNodes.State;

namespace NomadNodes.Tests.State;

/// <summary>A row whose element is its text, padded with dots to its weight.</summary>
internal sealed class TestRow(int key, int version, int weight) : ITreeRow
{
    public int Version { get; } = version;

    public int Weight { get; } = weight;

    public ReadOnlyMemory<byte> Element => Encoding.ASCII.GetBytes($"{key}:{Version}".PadRight(Weight, '.')[..Weight]);
}
