using System.Text.Json;
using NomadNodes.Model;

namespace NomadNodes.Tests.Model;

/// <summary>Blocks that earlier versions stored as clients sent them.</summary>
public sealed class SentBlockConverterTests
{
    [Fact]
    public void Read_TakesABlock_ThatWasStoredInPart()
    {
        var group =
            Read("""{"Services":[{"portLabel":"http","Checks":[{"Interval":5}]}],"Volumes":{"a.b":{"Type":"host"}},"Scaling":{"Max":3}}""");

        Assert.Equal(("http", 5L), (group.Services![0].PortLabel, group.Services[0].Checks![0].Interval));
        Assert.Equal("host", group.Volumes!["a.b"].Type);
        Assert.Equal(3, group.Scaling!.Max);
    }

    /// <summary>A stored state must open with any value that a client has sent.</summary>
    [Fact]
    public void Read_LeavesOut_WhatNomadHasNoTypeFor()
    {
        var group =
            Read("""{"Services":[null,{"Name":"web","Checks":[{"Name":"c","Interval":"10s","Timeout":2},null]}],"Volumes":{"a.b":{"Type":"host","PerAlloc":"no"}},"Scaling":7}""");

        var check = Assert.Single(Assert.Single(group.Services!).Checks!);
        Assert.Equal(("c", 0L, 2L), (check.Name, check.Interval, check.Timeout));
        Assert.Equal(("host", false), (group.Volumes!["a.b"].Type, group.Volumes["a.b"].PerAlloc));
        Assert.Null(group.Scaling);
    }

    private static TaskGroup Read(string group) =>
        JsonSerializer.Deserialize($$"""{"ID":"web","TaskGroups":[{{group}}]}""", ModelJson.Default.Job)!.TaskGroups![0];
}
