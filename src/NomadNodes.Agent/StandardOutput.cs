using System.Text;

namespace NomadNodes.Cli;

/// <summary>Sets the encoding and the line ends of the program's output, and what happens if it cannot be written.</summary>
internal static class StandardOutput
{
    /// <summary>Ends lines with a line feed on Windows, too. Scripts compare the output of <c>nomad</c>, which has no CRLF.</summary>
    public static void UseLineFeeds() => Console.Out.NewLine = Console.Error.NewLine = "\n";

    /// <summary>
    /// Lets a command in the background go on after its terminal has closed. Standard output that is a file has the command's result, so
    /// its failures stay errors.
    /// </summary>
    public static void OutliveTerminal()
    {
        Console.SetError(new OptionalWriter(Console.Error));
        if (!Console.IsOutputRedirected)
        {
            Console.SetOut(new OptionalWriter(Console.Out));
        }
    }

    /// <summary>
    /// Makes standard output and standard error UTF-8, as those of the <c>nomad</c> command are. By default, .NET replaces characters that
    /// the locale or code page lacks.
    /// </summary>
    public static void UseUtf8()
    {
        var utf8 = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false);
        // A console of Windows accepts UTF-16. Each other encoding would change its code page, which the shell shares.
        Console.OutputEncoding = OperatingSystem.IsWindows() ? Encoding.Unicode : utf8;
        if (Console.IsOutputRedirected)
        {
            Console.SetOut(new StreamWriter(Console.OpenStandardOutput(), utf8) { AutoFlush = true });
        }

        if (Console.IsErrorRedirected)
        {
            Console.SetError(new StreamWriter(Console.OpenStandardError(), utf8) { AutoFlush = true });
        }
    }
}
