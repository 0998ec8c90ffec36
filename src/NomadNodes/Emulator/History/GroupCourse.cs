namespace NomadNodes.Emulator.History;

/// <summary>
/// The running allocations of a group, compared with their number at a start, even if the group was not complete then. Rehearsals and
/// scripts report it. An allocation counts until it has stopped.
/// </summary>
/// <param name="TimeBelow">For how long fewer have run than before, until <paramref name="Time"/>.</param>
internal readonly record struct GroupCourse(int Before, int Lowest, int Running, TimeSpan TimeBelow, DateTimeOffset Time)
{
    public static GroupCourse Start(int running) => new(running, running, running, TimeSpan.Zero, Time: default);

    public GroupCourse Continue(int running, DateTimeOffset time)
    {
        // A restore can set a manual clock back.
        var below = Running < Before && time > Time ? time - Time : TimeSpan.Zero;
        return new GroupCourse(Before, Math.Min(Lowest, running), running, TimeBelow + below, time);
    }
}
