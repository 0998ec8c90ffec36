namespace NomadNodes.Tests.Architecture;

public sealed class ArchitectureTests
{
    private const string AllRooms = "all";
    private static readonly string[] UsableFromEverywhere = ["Model", "Errors", "Filtering"];
    private static readonly string[] RoomsWithAspNet = ["Hosting", "Http", "Emulator"];
    private static readonly IReadOnlyDictionary<string, IReadOnlySet<string>> Table = RoomTable.Read();

    public static TheoryData<string> Rooms => [.. SourceFile.All.Select(file => file.Room).Distinct()];

    [Fact]
    public void Table_ListsTheRoomsThatExist() =>
        Assert.Equal(SourceFile.All.Select(file => file.Room).Distinct().Order(), Table.Keys.Order());

    [Theory]
    [MemberData(nameof(Rooms))]
    public void Room_UsesOnlyRoomsThatTheTableAllows(string room)
    {
        var allowed = Table[room];

        var forbidden =
            from file in SourceFile.All
            where file.Room == room && !allowed.Contains(AllRooms)
            from used in file.UsedRooms.Except(UsableFromEverywhere).Except(allowed)
            where used != room
            select $"{file.Path} uses {used}";

        Assert.Empty(forbidden);
    }

    [Fact]
    public void OnlyStorage_KnowsEntityFramework() =>
        Assert.All(FilesWith("EntityFrameworkCore"), file => Assert.Equal("Storage", file.Room));

    /// <summary>Rules know nothing of HTTP, so that the simulation and the control API can apply them, too.</summary>
    [Fact]
    public void OnlyEndpoints_KnowAspNet() =>
        Assert.All(
            FilesWith("Microsoft.AspNetCore"),
            file => Assert.True(file.IsEndpoint || RoomsWithAspNet.Contains(file.Room), file.Path));

    /// <summary>An endpoint is the top of its room: nothing in another room calls it, except for the list of all endpoints.</summary>
    [Fact]
    public void OnlyHosting_KnowsEndpoints()
    {
        var endpoints = SourceFile.All.Where(file => file.IsEndpoint).Select(file => file.Name).ToHashSet();

        var callers =
            SourceFile.All.Where(file => file.Room is not ("Hosting" or "Emulator") && !file.IsEndpoint && file.Words.Overlaps(endpoints));

        Assert.Empty(callers);
    }

    private static IEnumerable<SourceFile> FilesWith(string text) =>
        SourceFile.All.Where(file => file.Text.Contains(text, StringComparison.Ordinal));
}
