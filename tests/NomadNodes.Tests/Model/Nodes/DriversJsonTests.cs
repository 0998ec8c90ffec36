using System.Text;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Tests.Model.Nodes;

public sealed class DriversJsonTests
{
    [Fact]
    public void Drivers_AreWrittenLikeOtherMaps_WhateverCameBefore()
    {
        IReadOnlyDictionary<string, DriverInfo>?[] maps =
        [
            null,
            CompactMap<DriverInfo>.Empty,
            new Dictionary<string, DriverInfo> { ["exec"] = new() { Healthy = true } },
            CompactMap<DriverInfo>.Of(new() { ["exec"] = new(), ["é\""] = new() { HealthDescription = new string('x', 9000) } }),
        ];
        var random = new Random(20);
        for (var i = 0; i < 200; i++)
        {
            var map = maps[random.Next(maps.Length)];

            Assert.Equal(Json(w => w.Map<DriverInfo>("Drivers"u8, map)), Json(w => DriversJson.Map(w, "Drivers"u8, map)));
        }
    }

    [Fact]
    public void NodesWithTheSameDrivers_CopyTheirJson()
    {
        // The server never changes a map. Here, the change shows whether the map is read again.
        var drivers = new Dictionary<string, DriverInfo> { ["exec"] = new() };
        string Element() => Encoding.UTF8.GetString(Schemas.Nodes.WriteElement(new Node { Drivers = drivers }));
        Assert.Equal(Element(), Element());

        drivers.Clear();

        Assert.Contains("\"exec\"", Element(), StringComparison.Ordinal);
    }

    private static string Json(Action<GoWriter> writeMember) => Encoding.UTF8.GetString(WireBytes.Of(writeMember, static (w, write) =>
    {
        w.BeginObject();
        w.Member("Before"u8, true);
        write(w);
        w.Member("After"u8, true);
        w.EndObject();
    }));
}
