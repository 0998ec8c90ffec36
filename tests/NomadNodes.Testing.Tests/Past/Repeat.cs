namespace NomadNodes.Testing.Tests.Past;

internal static class Repeat
{
    /// <summary>Makes a call that must succeed in the first round, and that the server must refuse in the second one.</summary>
    public static Task IsRefusedAsync(int round, Func<Task> call) => round == 1 ? call() : Assert.ThrowsAsync<NomadControlException>(call);
}
