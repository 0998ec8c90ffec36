namespace NomadNodes.Testing.Control;

/// <summary>Passes the values of a diagnostic source to a delegate.</summary>
internal sealed class Observer<T>(Action<T> receive) : IObserver<T>
{
    public void OnNext(T value) => receive(value);

    public void OnCompleted()
    {
    }

    public void OnError(Exception error)
    {
    }
}
