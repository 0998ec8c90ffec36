using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Http;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Agent;

/// <summary>
/// The endpoints for the configurations and the servers of the cluster. See https://developer.hashicorp.com/nomad/api-docs/operator.
/// </summary>
internal sealed class OperatorEndpoints(OperatorConfigurations configurations, AgentSelf self)
{
    public void Map(EndpointMap map)
    {
        map.Read("/v1/operator/scheduler/configuration", ReadScheduler, () => OperatorDocs.Scheduler);
        map.Write("/v1/operator/scheduler/configuration", SetSchedulerAsync, () => OperatorDocs.SetScheduler);
        map.Read(
            "/v1/operator/autopilot/configuration",
            request => Read(request, Permission.OperatorRead, () => WireBytes.Of(configurations.Autopilot)),
            () => OperatorDocs.Autopilot);
        map.Write("/v1/operator/autopilot/configuration", [HttpMethods.Put], SetAutopilotAsync, () => OperatorDocs.SetAutopilot);
        map.RejectOtherMethods("/v1/operator/autopilot/configuration", OperatorErrors.WrongMethod);
        map.Read(
            "/v1/operator/autopilot/health",
            request => Read(request, Permission.OperatorRead, () => WireBytes.Of(self, ServerForms.Health)),
            () => OperatorDocs.AutopilotHealth);
        map.RejectOtherMethods("/v1/operator/autopilot/health", OperatorErrors.WrongMethod);
        map.Read(
            "/v1/operator/raft/configuration",
            request => Read(request, Permission.Management, () => WireBytes.Of(self, ServerForms.Raft)),
            () => OperatorDocs.Raft);
        map.RejectOtherMethods("/v1/operator/raft/configuration", Response.WithoutText(StatusCodes.Status405MethodNotAllowed));
        map.Write("/v1/operator/raft/peer", [HttpMethods.Delete], RemovePeer, () => OperatorDocs.RemovePeer);
        map.RejectOtherMethods("/v1/operator/raft/peer", OperatorErrors.WrongMethod);
        map.RejectOtherMethods("/v1/operator/raft/transfer-leadership", RequestErrors.InvalidMethod);
        map.RejectOtherMethods("/v1/operator/raft/{id}", OperatorErrors.WrongMethod);
    }

    private static Response Read(ReadRequest request, in Permission permission, Func<byte[]> body) =>
        request.Authorize(permission, out var error) ? Response.Json(body()) : error;

    private Response ReadScheduler(ReadRequest request)
    {
        if (!request.Authorize(Permission.OperatorRead, out var error))
        {
            return error;
        }

        var config = configurations.Scheduler;
        return Response.Read(config.ModifyIndex, WireBytes.Of(config, SchedulerForms.WriteRead));
    }

    private async ValueTask<Response> SetSchedulerAsync(WriteRequest request)
    {
        if (!(await ReadSchedulerAsync(request)).Succeeded(out var config, out var error)
            || !ReadCas(request, out var expected, out error)
            || !request.Authorize(Permission.OperatorWrite, out error))
        {
            return error;
        }

        var change = await configurations.SetAsync(config, expected);
        return Response.Written(change.Index, WireBytes.Of(change, SchedulerForms.WriteChange));
    }

    private static async ValueTask<Outcome<OperatorSchedulerConfiguration>> ReadSchedulerAsync(WriteRequest request)
    {
        if (!(await request.ReadBodyAsync(SchedulerConfigurationRequest.Form)).Succeeded(out var body, out var error))
        {
            return OperatorErrors.SchedulerUnreadable(error);
        }

        var config = body.ToConfiguration();
        return config.SchedulerAlgorithm is OperatorSchedulerConfiguration.Binpack or OperatorSchedulerConfiguration.Spread
            ? config
            : OperatorErrors.BadAlgorithm(config.SchedulerAlgorithm);
    }

    /// <summary>Nomad: the response states whether the configuration was replaced, and has no index.</summary>
    private async ValueTask<Response> SetAutopilotAsync(WriteRequest request)
    {
        if (!(await ReadAutopilotAsync(request)).Succeeded(out var config, out var error)
            || !ReadCas(request, out var expected, out error)
            || !request.Authorize(Permission.OperatorWrite, out error))
        {
            return error;
        }

        var change = await configurations.SetAsync(config, expected);
        return Response.Json(change.Updated ? "true"u8.ToArray() : "false"u8.ToArray());
    }

    private static async ValueTask<Outcome<AutopilotConfiguration>> ReadAutopilotAsync(WriteRequest request)
    {
        if (!(await request.ReadBodyAsync(AutopilotConfigurationRequest.Form)).Succeeded(out var body, out var error)
            || !body.ToConfiguration().Succeeded(out var config, out error))
        {
            return OperatorErrors.AutopilotUnreadable(error);
        }

        return config;
    }

    /// <summary>Reads the index that the stored configuration must have. It is null if the index is not checked.</summary>
    private static bool ReadCas(WriteRequest request, out ulong? expected, [NotNullWhen(false)] out ApiError? error)
    {
        expected = null;
        error = null;
        if (!request.Query.Has("cas"))
        {
            return true;
        }

        if (GoInt.TryParseUint(request.Query.Get("cas"), out var cas, out var reason))
        {
            expected = cas;
        }
        else
        {
            error = OperatorErrors.BadCas(reason);
        }

        return error is null;
    }

    /// <summary>A cluster has one server, so there is no other server to remove.</summary>
    private static Response RemovePeer(WriteRequest request)
    {
        if (request.Query.Has("address"))
        {
            return OperatorErrors.PeerByAddress;
        }

        var id = request.Query.Get("id");
        if (id.Length == 0)
        {
            return OperatorErrors.PeerWithoutId;
        }

        return request.Authorize(Permission.Management, out var error) ? OperatorErrors.NoPeer(id) : error;
    }
}

/// <summary>The API document of the endpoints for operators.</summary>
internal static class OperatorDocs
{
    public static readonly EndpointDoc Scheduler = new("Read the scheduler's configuration")
    {
        Description = "The request does not wait for changes. The index of the response is the index of the configuration.",
        Responses =
        [
            ResponseDoc.Read(
                "The configuration.",
                """
                {"SchedulerConfig": {"SchedulerAlgorithm": "binpack", "PreemptionConfig": {"SystemSchedulerEnabled": true, "SysBatchSchedulerEnabled": false, "BatchSchedulerEnabled": false,
                "ServiceSchedulerEnabled": false}, "MemoryOversubscriptionEnabled": false, "RejectJobRegistration": false, "PauseEvalBroker": false, "NodeLimitForFeasibilityChecks": 0,
                "CreateIndex": 5, "ModifyIndex": 5}, "Index": 5, "LastContact": 0, "KnownLeader": true, "NextToken": ""}
                """),
        ],
    };

    public static readonly EndpointDoc SetScheduler = new("Replace the scheduler's configuration")
    {
        Description = "Missing members become empty, and the default algorithm is binpack. "
            + "The algorithm and the memory oversubscription have an effect on placements. The other members are only stored.",
        Parameters = [Cas],
        Body = new(
            "The configuration. The server sets the indexes.",
            new Example(
                """{"SchedulerAlgorithm": "spread", "PreemptionConfig": {"SystemSchedulerEnabled": true}}""",
                typeof(SchedulerConfigurationRequest))),
        Responses =
        [
            ResponseDoc.Written("Updated is true if the configuration was replaced.", """{"Updated": true, "Index": 19}"""),
            CommonDocs.Error("The body cannot be parsed", OperatorErrors.SchedulerUnreadable(RequestErrors.EmptyBody)),
            CommonDocs.Error("The algorithm is unknown", OperatorErrors.BadAlgorithm("foo")),
            CasError,
        ],
    };

    public static readonly EndpointDoc Autopilot = StatusDocs.Plain(
        "Read the autopilot's configuration", "The configuration has no effect, because there is only one server.",
        """{"LastContactThreshold": "200ms", "ServerStabilizationTime": "10s", "CleanupDeadServers": true, "MaxTrailingLogs": 250, "MinQuorum": 0, "EnableRedundancyZones": false, "DisableUpgradeMigration": false, "EnableCustomUpgrades": false, "CreateIndex": 4, "ModifyIndex": 4}""");

    public static readonly EndpointDoc SetAutopilot = new("Replace the autopilot's configuration")
    {
        Description = "Missing members become empty. The configuration is stored, but has no effect.",
        Parameters = [Cas],
        Body = new(
            "The configuration, with durations as texts.",
            new Example(
                """{"CleanupDeadServers": true, "LastContactThreshold": "300ms", "MaxTrailingLogs": 300}""",
                typeof(AutopilotConfigurationRequest))),
        Responses =
        [
            new ResponseDoc(200, "True if the configuration was replaced.", ResponseDoc.Json, "true"),
            CommonDocs.Error("The body cannot be parsed", OperatorErrors.AutopilotUnreadable(RequestErrors.EmptyBody)),
            CasError,
        ],
    };

    public static readonly EndpointDoc AutopilotHealth = StatusDocs.Plain(
        "Read the health of the servers", "There is one server, which is always healthy.",
        """{"FailureTolerance": 0, "Healthy": true, "Leader": "f6df9286-25ef-ba4d-4156-b15fd0d3ff12", "Servers": [], "Voters": ["f6df9286-25ef-ba4d-4156-b15fd0d3ff12"]}""");

    public static readonly EndpointDoc Raft = StatusDocs.Plain(
        "Read the Raft configuration", "There is one server.",
        """{"Servers": [{"ID": "7e6ba7f6-95f9-84bc-49f8-07efba33d6ab", "Node": "nomadnodes.global", "Address": "127.0.0.1:4647", "Leader": true, "Voter": true, "RaftProtocol": "3"}], "Index": 0}""");

    public static readonly EndpointDoc RemovePeer = new("Remove a server")
    {
        Description = "The request always fails, because there is no other server.",
        Parameters = [ParameterDoc.Text("id", "The ID of the server.", "7e6ba7f6-95f9-84bc-49f8-07efba33d6ab")],
        Responses =
        [
            CommonDocs.Error("The ID is missing", OperatorErrors.PeerWithoutId),
            CommonDocs.Error("The request contains an address", OperatorErrors.PeerByAddress),
            CommonDocs.Error("The server does not exist", OperatorErrors.NoPeer("nope")),
        ],
    };

    private static ParameterDoc Cas => ParameterDoc.Number("cas", "Replace the configuration only if it has this ModifyIndex.", "5");

    private static ResponseDoc CasError =>
        CommonDocs.Error("cas is not a number", OperatorErrors.BadCas("strconv.ParseUint: parsing \"x\": invalid syntax"));
}
