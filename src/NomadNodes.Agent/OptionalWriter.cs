using System.Text;

namespace NomadNodes.Cli;

/// <summary>Drops the text that its target cannot take.</summary>
internal sealed class OptionalWriter(TextWriter target) : TextWriter
{
    public override Encoding Encoding => target.Encoding;

    public override void Write(char value) => Write(value.ToString());

    public override void Write(char[] buffer, int index, int count) => Write(new string(buffer, index, count));

    // With two writes, the output of another process could come in between.
    public override void WriteLine(string? value) => Write(value + NewLine);

    public override void Write(string? value)
    {
        try
        {
            target.Write(value);
            target.Flush();
        }
        catch (IOException)
        {
            // There is no other place to report this.
        }
    }
}
