using System.Diagnostics.CodeAnalysis;

namespace NomadNodes.Hosting;

/// <summary>
/// Calls the delegate that receives the log in the execution context of the code that has started the server. Test frameworks find the
/// output of the current test in that context, and a request does not have it.
/// </summary>
internal sealed class LogDelegate(Action<string> write)
{
    private readonly ExecutionContext? _context = ExecutionContext.Capture();

    [SuppressMessage("Design", "CA1031", Justification = "No exception of the user's delegate may change a response.")]
    public void Write(string line)
    {
        try
        {
            if (_context is null)
            {
                write(line);
            }
            else
            {
                ExecutionContext.Run(_context, _ => write(line), state: null);
            }
        }
        catch (Exception)
        {
            // For example, the output of xunit throws after its test has ended. There is no other log for this error.
        }
    }
}
