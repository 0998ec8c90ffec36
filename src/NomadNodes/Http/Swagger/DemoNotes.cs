namespace NomadNodes.Http;

/// <summary>
/// Tells users of the Swagger page what to do first, if the demo cluster lacks what an example needs. TryItOutTests follows these
/// instructions, so they keep the forms "`METHOD PATH`", "with `BODY`" and "copy `MEMBER`".
/// </summary>
internal static class DemoNotes
{
    private const string ResetWithAcls = """ACLs are off. First execute `POST /_emulator/reset` with `{"Acl": true}`.""";
    private const string Acls = $"{ResetWithAcls} Execute `PUT /v1/acl/bootstrap`, and enter its SecretID under Authorize.";
    private const string Policy = $"{Acls} Then execute `PUT /v1/acl/policy/{{id}}`.";
    private const string AuthMethod = $"{Acls} Then execute `PUT /v1/acl/auth-method`.";
    private const string Web = "First execute `PUT /v1/jobs`, which registers the job web.";
    private const string Canary = "First execute `PUT /v1/job/{id}`, which starts a deployment.";
    private const string Deployment = $"{Canary} Execute `GET /v1/deployments`, and copy `ID` over the example's ID.";
    private const string Groups = """
        "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]
        """;

    private static readonly (string Note, string[] OperationIds)[] All =
    [
        ("Every pool is in use or built in. First execute `PUT /v1/node/pools`, which creates this one.", ["deleteNodePoolById"]),
        ("First execute `PUT /v1/namespace`, which creates this namespace.", ["deleteNamespaceById"]),
        ("First execute `PUT /v1/var/{id}`, which creates a variable.", ["getVars", "getVarById"]),

        (Web, ["getJobActions", "getJobSubmission", "getScalingPolicies", "getServices", "getServiceById", "getJobServices"]),
        ($"{Web} Execute `GET /v1/scaling/policies`, and copy `ID`.", ["getScalingPolicyById"]),
        ($"{Web} Execute `GET /v1/service/{{id}}`, and copy `ID` after the slash.", ["deleteServiceById"]),
        ($"{Web} Execute `GET /v1/service/{{id}}`, and copy `AllocID`.", ["getAllocationServices"]),
        ("First execute `PUT /v1/job/{id}/scale`, which creates a version and a deployment.",
            ["putJobRevert", "getJobDeployments", "getJobDeployment"]),
        ("First execute `PUT /v1/job/{id}/tag`, which sets this tag.", ["deleteJobTag"]),
        ($$$"""First execute `PUT /v1/jobs` with `{"Job": {"ID": "enc", "Type": "batch", """
            + $$$""" "ParameterizedJob": {"MetaOptional": ["input"]}, {{{Groups}}}}}`.""",
            ["putJobDispatch", "putJobDispatchPayload"]),
        ($$$"""First execute `PUT /v1/jobs` with `{"Job": {"ID": "beat", "Type": "batch", """
            + $$$""" "Periodic": {"Spec": "@daily"}, {{{Groups}}}}}`.""",
            ["putJobPeriodicForce"]),

        ("The IDs of evaluations are random. First execute `GET /v1/evaluations`, and copy `ID`.", ["getEvaluationById"]),
        ("The IDs of evaluations are random. First execute `GET /v1/allocations`, and copy `EvalID`.", ["getEvaluationAllocations"]),
        ("""First execute `PUT /v1/operator/scheduler/configuration` with `{"PauseEvalBroker": true}`.""", ["deleteEvaluations"]),
        (Canary, ["getDeployments"]),
        (Deployment,
        [
            "getDeploymentById", "getDeploymentAllocationsById", "putDeploymentPromoteById", "putDeploymentFailById",
            "putDeploymentPauseById", "putDeploymentUnblockById",
        ]),
        ($"{Deployment} Execute `GET /v1/deployment/allocations/{{id}}`, and copy `ID` to HealthyAllocationIDs.",
            ["putDeploymentAllocationHealthById"]),

        (ResetWithAcls, ["putAclBootstrap"]),
        (Acls,
        [
            "getAclTokens", "putAclTokenOnetime", "putAclPolicyById", "putAclAuthMethod", "putAclAuthMethodById", "getAgentHost",
            "getAgentPprofById",
        ]),
        ($"{Acls} Then execute `PUT /v1/acl/token/onetime`, and copy `OneTimeSecretID`.", ["putAclTokenOnetimeExchange"]),
        (Policy, ["getAclPolicies", "getAclPolicySelf", "getAclPolicyById", "deleteAclPolicyById", "putAclToken", "putAclRole"]),
        ($"{Policy} Execute `PUT /v1/acl/token`, and copy `AccessorID`.", ["getAclTokenById", "putAclTokenById", "deleteAclTokenById"]),
        ($"{Policy} Execute `PUT /v1/acl/role`.", ["getAclRoles"]),
        ($"{Policy} Execute `PUT /v1/acl/role`, and copy `ID`.", ["getAclRoleById", "putAclRoleById", "deleteAclRoleById"]),
        (AuthMethod, ["getAclAuthMethods", "getAclAuthMethodById", "deleteAclAuthMethodById", "putAclBindingRule"]),
        ($"{AuthMethod} Execute `PUT /v1/acl/binding-rule`.", ["getAclBindingRules"]),
        ($"{AuthMethod} Execute `PUT /v1/acl/binding-rule`, and copy `ID`.",
            ["getAclBindingRuleById", "putAclBindingRuleById", "deleteAclBindingRuleById"]),

        ("The agent is not a client. Start the server with the setting Client:Enabled.", ["getAgentServers", "putAgentServers"]),
        ("There is no other server. Start one, and enter its address.", ["putAgentJoin"]),

        ("First execute `PUT /_emulator/snapshots/{name}`, which saves this snapshot.",
            ["getEmulatorSnapshotsByName", "deleteEmulatorSnapshotsByName", "postEmulatorSnapshotsRestore"]),
        ("First execute `POST /_emulator/clusters/{name}`, which creates this cluster.", ["deleteEmulatorClustersByName"]),
        ("""The clock runs. First execute `PUT /_emulator/clock` with `{"Mode": "manual"}`.""", ["postEmulatorClockStep"]),
        ("First execute `POST /_emulator/faults`, which adds this rule.", ["deleteEmulatorFaultsById"]),
        ("First execute `POST /_emulator/faults`. Then execute `GET /v1/node/{id}`, which the rule makes fail.",
            ["getEmulatorFaultsCheck"]),
        ("The journal is empty at first. Execute `GET /v1/nodes` to fill it.", ["getEmulatorRequestsCheck", "getEmulatorRequestsWait"]),
        ("No client watches, so the response is 408. Start a client that sends blocking queries.", ["getEmulatorRequestsWatchers"]),
        ("The server needs a data directory. The command nomadnodes has one by default.", ["postEmulatorRestart"]),

        ("The stream does not end, so this page shows its first second.", ["getEventStream", "getEmulatorFeed"]),
        ("The stream does not end, so this page shows its first second. It sends a request in that time, for a line in the log.",
            ["getAgentMonitor"]),
    ];

    public static string? Of(string operationId) => Array.Find(All, entry => entry.OperationIds.Contains(operationId)).Note;
}
