using System.Text.Json;
using NomadNodes.Model;
using NomadNodes.Tests.Model;

namespace NomadNodes.Tests.Jobs;

public sealed class JobCanonicalTests
{
    private const string Resources = """{"CPU":100,"Cores":0,"MemoryMB":300,"MemoryMaxMB":0,"DiskMB":0,"IOPS":0,"Networks":null,"Devices":null,"NUMA":null,"SecretsMB":0}""";

    /// <summary>A member of the task, its value as sent, as stored.</summary>
    public static TheoryData<string, string, string> TaskMembers => new()
    {
        { "Resources", "null", Resources },
        { "Resources", "{}", Resources },
        {
            "Resources",
            """{"CPU":1,"MemoryMB":10,"DiskMB":7}""",
            """{"CPU":1,"Cores":0,"MemoryMB":10,"MemoryMaxMB":0,"DiskMB":7,"IOPS":0,"Networks":null,"Devices":null,"NUMA":null,"SecretsMB":0}"""
        },
        {
            "Resources",
            """{"Cores":2,"MemoryMaxMB":400}""",
            """{"CPU":0,"Cores":2,"MemoryMB":300,"MemoryMaxMB":400,"DiskMB":0,"IOPS":0,"Networks":null,"Devices":null,"NUMA":null,"SecretsMB":0}"""
        },
        {
            "Resources",
            """{"Devices":[{"Name":"nvidia/gpu"},null]}""",
            Resources.Replace(
                "\"Devices\":null",
                "\"Devices\":[{\"Name\":\"nvidia/gpu\",\"Count\":1,\"Constraints\":null,\"Affinities\":null}]",
                StringComparison.Ordinal)
        },
        { "LogConfig", "{\"MaxFiles\":1}", """{"MaxFiles":1,"MaxFileSizeMB":10,"Disabled":false}""" },
        { "KillTimeout", "null", "5000000000" },
        { "KillTimeout", "7", "7" },
        { "Config", """{"port":8080,"b":{"z":[1.5,null,true],"a":""}}""", """{"b":{"a":"","z":[1.5,null,true]},"port":8080.0}""" },
        { "Config", "{}", "null" },
        { "Env", """{"B":"2","A":"1"}""", """{"A":"1","B":"2"}""" },
        { "Env", "{}", "null" },
        {
            "Templates",
            """[{"EmbeddedTmpl":"x","Splay":7,"ChangeMode":"signal","ChangeSignal":"sighup"}]""",
            """[{"SourcePath":"","DestPath":"","EmbeddedTmpl":"x","ChangeMode":"signal","ChangeSignal":"SIGHUP","ChangeScript":null,"Once":false,"Splay":7,"Perms":"0644","Uid":null,"Gid":null,"LeftDelim":"{{","RightDelim":"}}","Envvars":false,"VaultGrace":0,"Wait":null,"ErrMissingKey":false}]"""
        },
        {
            "Artifacts",
            """[{"GetterSource":"https://nomad.example/a/b.zip?checksum=md5:1","GetterMode":"file"},"""
            + """{"GetterSource":"x","RelativeDest":"y"}]""",
            """[{"GetterSource":"https://nomad.example/a/b.zip?checksum=md5:1","GetterOptions":null,"GetterHeaders":null,"GetterMode":"file","GetterInsecure":false,"RelativeDest":"local/b.zip","Chown":false},{"GetterSource":"x","GetterOptions":null,"GetterHeaders":null,"GetterMode":"any","GetterInsecure":false,"RelativeDest":"y","Chown":false}]"""
        },
        { "Vault", "{}", "{}" },
        { "Templates", "[]", "null" },
        { "Lifecycle", """{"Hook":"prestart"}""", """{"Hook":"prestart","Sidecar":false}""" },
        {
            "Identity",
            """{"Env":true}""",
            """{"Name":"default","Audience":["nomadproject.io"],"ChangeMode":"","ChangeSignal":"","Env":true,"File":false,"Filepath":"","ServiceName":"","TTL":0,"ExtraClaims":null}"""
        },
        {
            "Constraints",
            """[{"LTarget":"${node.class}","RTarget":"big"}]""",
            """[{"LTarget":"${node.class}","RTarget":"big","Operand":""}]"""
        },
        {
            "Affinities",
            """[{"LTarget":"a"},{"LTarget":"b","Weight":-100}]""",
            """[{"LTarget":"a","RTarget":"","Operand":"","Weight":50},{"LTarget":"b","RTarget":"","Operand":"","Weight":-100}]"""
        },
        { "Constraints", "[]", "null" },
    };

    /// <summary>A member of the group, its value as sent, as stored.</summary>
    public static TheoryData<string, string, string> GroupMembers => new()
    {
        { "Count", "null", "1" },
        { "Count", "0", "0" },
        { "EphemeralDisk", "null", """{"Sticky":false,"SizeMB":300,"Migrate":false}""" },
        { "EphemeralDisk", """{"Sticky":true}""", """{"Sticky":true,"SizeMB":300,"Migrate":false}""" },
        {
            "Disconnect",
            """{"LostAfter":21600000000000}""",
            """{"LostAfter":21600000000000,"StopOnClientAfter":null,"Replace":true,"Reconcile":"best_score"}"""
        },
        {
            "Disconnect",
            """{"StopOnClientAfter":5,"Replace":false,"Reconcile":"keep_original"}""",
            """{"LostAfter":0,"StopOnClientAfter":5,"Replace":false,"Reconcile":"keep_original"}"""
        },
        {
            "Networks",
            """[{"MBits":10,"DynamicPorts":[{"Label":"http","To":80}],"ReservedPorts":[{"Label":"s","Value":22,"HostNetwork":"lan"}],"DNS":{"Servers":["1.1.1.1"]}}]""",
            """[{"MBits":10,"DNS":{"Servers":["1.1.1.1"],"Searches":null,"Options":null},"ReservedPorts":[{"Label":"s","Value":22,"HostNetwork":"lan"}],"DynamicPorts":[{"Label":"http","To":80,"HostNetwork":"default"}]}]"""
        },
        {
            "Spreads",
            """[{"Attribute":"${node.datacenter}","SpreadTarget":[{"Value":"dc1","Percent":70}]}]""",
            """[{"Attribute":"${node.datacenter}","Weight":50,"SpreadTarget":[{"Value":"dc1","Percent":70}]}]"""
        },
        {
            "Services",
            """[{"Tags":["b","a"]}]""",
            """[{"Name":"web-g","TaskName":"","PortLabel":"","AddressMode":"auto","Address":"","EnableTagOverride":false,"Tags":["b","a"],"CanaryTags":null,"Checks":null,"Connect":null,"Meta":null,"CanaryMeta":null,"Weights":null,"TaggedAddresses":null,"Namespace":"default","OnUpdate":"require_healthy","Provider":"consul","Cluster":"default","Identity":null,"Kind":""}]"""
        },
        {
            "Volumes",
            """{"data":{"Type":"host"},"a":{"Type":"nfs"}}""",
            """{"data":{"Name":"","Type":"host","Source":"","ReadOnly":false,"Sticky":false,"AccessMode":"","AttachmentMode":"","MountOptions":null,"PerAlloc":false}}"""
        },
        { "Volumes", "{}", "null" },
        { "ShutdownDelay", "null", "null" },
        { "ShutdownDelay", "0", "0" },
        { "MaxClientDisconnect", "3600000000000", "3600000000000" },
        { "Meta", "{}", "null" },
    };

    /// <summary>A member of the job, its value as sent, as stored.</summary>
    public static TheoryData<string, string, string> JobMembers => new()
    {
        { "Datacenters", "null", "[\"*\"]" },
        { "Datacenters", "[]", "[\"*\"]" },
        { "Datacenters", "[\"b\",\"a\"]", "[\"b\",\"a\"]" },
        { "Name", "null", "\"web\"" },
        { "Name", "\"front\"", "\"front\"" },
        { "Priority", "0", "50" },
        { "Priority", "70", "70" },
        { "Type", "\"\"", "\"\"" },
        { "NodePool", "\"\"", "\"default\"" },
        { "Version", "8", "0" },
        { "Status", "\"dead\"", "\"\"" },
        { "CreateIndex", "8", "0" },
        { "Stop", "true", "true" },
        { "Meta", """{"b":"2","a":"1"}""", """{"a":"1","b":"2"}""" },
        { "Payload", "\"AQI=\"", "\"AQI=\"" },
        {
            "Periodic",
            """{"Spec":"* * * * *"}""",
            """{"Enabled":true,"Spec":"* * * * *","Specs":[],"SpecType":"cron","ProhibitOverlap":false,"TimeZone":"UTC"}"""
        },
        { "ParameterizedJob", "{}", """{"Payload":"optional","MetaRequired":null,"MetaOptional":null}""" },
        { "UI", """{"Links":[{"Url":"x"}],"Description":"d"}""", """{"Description":"d","Links":[{"Label":"","Url":"x"}]}""" },
        { "Multiregion", "null", "null" },
    };

    [Theory]
    [MemberData(nameof(TaskMembers))]
    public void Of_MakesTheMemberOfATask(string name, string sent, string stored) =>
        Assert.Equal(stored, MemberOf(Written.Of(SentJobs.CanonicalTask($"\"{name}\":{sent}")), name));

    [Theory]
    [MemberData(nameof(GroupMembers))]
    public void Of_MakesTheMemberOfAGroup(string name, string sent, string stored) =>
        Assert.Equal(stored, MemberOf(Written.Of(SentJobs.CanonicalGroup($"\"{name}\":{sent}")), name));

    [Theory]
    [MemberData(nameof(JobMembers))]
    public void Of_MakesTheMemberOfAJob(string name, string sent, string stored) =>
        Assert.Equal(stored, MemberOf(Written.Of(SentJobs.Canonical(SentJobs.Simple($"\"{name}\":{sent}"))), name));

    [Fact]
    public void Of_GivesBackTheJob_ThatIsReadAndSentAgain()
    {
        var first = SentJobs.Canonical(
            SentJobs.OfGroup(
                "\"Disconnect\":{},\"Services\":[{\"Name\":\"web\",\"PortLabel\":\"http\"}]",
                "\"Meta\":{\"a\":\"b\"},\"Type\":\"service\""));

        Assert.Equal(Written.Of(first), Written.Of(SentJobs.Canonical(Written.Of(first))));
    }

    [Fact]
    public void Of_KeepsRegionAndNamespace_ThatTheRequestIsFor()
    {
        var job = NomadNodes.Jobs.JobCanonical.Of(SentJobs.Read(SentJobs.Simple()), "eu", "team");

        Assert.Equal(("eu", "team", JobType.Service), (job.Region, job.Namespace, job.Type));
        Assert.Equal(5 * GoDuration.Second, job.TaskGroups![0].Tasks![0].KillTimeout);
    }

    private static string MemberOf(string json, string name) => JsonElement.Parse(json).GetProperty(name).GetRawText();
}
