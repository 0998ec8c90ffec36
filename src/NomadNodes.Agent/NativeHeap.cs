using System.Runtime;
using System.Runtime.InteropServices;

namespace NomadNodes.Agent;

/// <summary>
/// Gives back the memory that the JIT compiler has freed, which glibc would keep. Unlike a garbage collection, this does not pause the
/// process, so it also happens under load.
/// </summary>
internal sealed class NativeHeap : IDisposable
{
    /// <summary>The interval of the checks.</summary>
    internal static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    // The runtime keeps the compiler's buffers for some seconds after their last use.
    internal const int TrimsAfterCompiling = 10;

    private readonly Func<long> _countCompiled;
    private readonly Action _trim;
    private readonly ITimer _timer;
    private long _compiled;
    private int _trimsLeft;

    public NativeHeap(TimeProvider time)
        : this(time, static () => JitInfo.GetCompiledMethodCount(), Trim)
    {
    }

    /// <param name="time">The real time.</param>
    /// <param name="countCompiled">Returns how many methods the process has compiled.</param>
    /// <param name="trim">Gives free memory back.</param>
    internal NativeHeap(TimeProvider time, Func<long> countCompiled, Action trim)
    {
        (_countCompiled, _trim) = (countCompiled, trim);
        _timer = time.CreateTimer(static heap => ((NativeHeap)heap!).Check(), this, Interval, Interval);
    }

    private delegate int MallocTrim(nuint padding);

    /// <summary>Gives all free memory of the C library back. Only glibc has this function.</summary>
    public static void Trim()
    {
        if (NativeLibrary.TryGetExport(NativeLibrary.GetMainProgramHandle(), "malloc_trim", out var trim))
        {
            Marshal.GetDelegateForFunctionPointer<MallocTrim>(trim)(padding: 0);
        }
    }

    public void Dispose() => _timer.Dispose();

    private void Check()
    {
        var compiled = _countCompiled();
        if (compiled != _compiled)
        {
            (_compiled, _trimsLeft) = (compiled, TrimsAfterCompiling);
        }

        if (_trimsLeft > 0)
        {
            _trimsLeft--;
            _trim();
        }
    }
}
