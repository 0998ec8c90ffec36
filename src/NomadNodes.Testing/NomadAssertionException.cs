namespace NomadNodes.Testing;

/// <summary>The exception that is thrown when the cluster or the tested service is not as a test expects.</summary>
public sealed class NomadAssertionException : Exception
{
    internal NomadAssertionException(string message, Exception? innerException = null)
        : base(message, innerException)
    {
    }
}
