namespace NomadNodes.Http;

/// <summary>The steps for the examples that need something which the demo cluster lacks. Files/steps.js executes them.</summary>
internal static class DemoSteps
{
    private const string Any = "{}";
    private const string NotStopped = """{"Stop": false}""";
    private const string Manual = """{"Mode": "manual"}""";
    private const string Scheduler = "/v1/operator/scheduler/configuration";
    private const string Groups = """
        "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]
        """;

    private static readonly DemoStep Scheduling = Broker("Replace the scheduler's configuration, so that it is not paused", "false");
    private static readonly DemoStep Web = new("Register the job web", "/v1/job/web", "PUT /v1/jobs") { Shows = NotStopped };
    private static readonly DemoStep ScalingPolicy = Web with { Find = "/v1/scaling/policies", Shows = Any };
    private static readonly DemoStep Service = Web with { Find = "/v1/service/web", Shows = Any, IsNewVersion = true, TakesTime = true };
    private static readonly DemoStep Scaled =
        new("Scale the job webapp", "/v1/job/webapp/deployment", "PUT /v1/job/{id}/scale") { Shows = Any };

    private static readonly DemoStep Deployment = new("Deploy a new version of the job example", "/v1/job/example/deployment")
    {
        Make = "PUT /v1/job/{id}",
        Shows = """{"Status": "running", "TaskGroups": {"cache": {"Promoted": false, "PlacedAllocs": 1}}}""",
        IsNewVersion = true,
        Copy = "ID",
    };

    private static readonly DemoStep HealthyCanary = Deployment with
    {
        Shows = """{"Status": "running", "TaskGroups": {"cache": {"Promoted": false, "HealthyAllocs": 1}}}""",
        TakesTime = true,
    };

    // The list of auth methods needs no token, and fails if ACLs are off.
    private static readonly DemoStep AclsOn =
        new("Reset the cluster with ACLs on. ALL CHANGES TO THE CLUSTER ARE LOST", "/v1/acl/auth-methods", "POST /_emulator/reset")
        {
            Body = """{"Acl": true}""",
        };

    private static readonly DemoStep[] Acls =
        [AclsOn, new("Bootstrap ACLs, and authorize this page", "/v1/acl/tokens", "PUT /v1/acl/bootstrap") { Authorizes = true }];

    private static readonly DemoStep[] Policy =
        [.. Acls, new("Create the policy readonly", "/v1/acl/policy/{id}", "PUT /v1/acl/policy/{id}")];

    private static readonly DemoStep[] AuthMethod =
        [.. Acls, new("Create the auth method ci", "/v1/acl/auth-method/{id}", "PUT /v1/acl/auth-method")];

    private static readonly DemoStep Token =
        new("Create the token ci", "/v1/acl/tokens", "PUT /v1/acl/token") { Shows = """{"Name": "ci"}""", Copy = "AccessorID" };

    // The name differs from the example's, so that the example can still create its role.
    private static readonly DemoStep Role = new("Create the role operators", "/v1/acl/roles", "PUT /v1/acl/role")
    {
        Shows = """{"Name": "operators"}""",
        Body = """{"Name": "operators", "Policies": [{"Name": "readonly"}]}""",
    };

    private static readonly DemoStep BindingRule =
        new("Create a binding rule", "/v1/acl/binding-rules", "PUT /v1/acl/binding-rule") { Shows = """{"AuthMethod": "ci"}""" };

    private static readonly DemoStep Fault =
        new("Add the fault rule busy", "/_emulator/faults", "POST /_emulator/faults") { Shows = """{"Faults": {"Name": "busy"}}""" };

    private static readonly (DemoStep[] Steps, string[] OperationIds)[] All =
    [
        ([new("Create the node pool staging", "/v1/node/pool/staging", "PUT /v1/node/pools")], ["deleteNodePoolById"]),
        ([new("Create the namespace api-prod", "/v1/namespace/api-prod", "PUT /v1/namespace")], ["deleteNamespaceById"]),
        ([new("Write the variable app/db", "/v1/var/{id}", "PUT /v1/var/{id}")], ["getVars", "getVarById"]),

        ([Web], ["getJobActions", "getJobSubmission"]),
        ([ScalingPolicy], ["getScalingPolicies"]),
        ([ScalingPolicy with { Copy = "ID" }], ["getScalingPolicyById"]),
        ([Scheduling, Service], ["getServices", "getServiceById", "getJobServices"]),
        ([Scheduling, Service with { Copy = "ID" }], ["deleteServiceById"]),
        ([Scheduling, Service with { Copy = "AllocID" }], ["getAllocationServices"]),
        ([Scheduling, Scaled], ["getJobDeployments", "getJobDeployment"]),
        ([Scheduling, Scaled, new("Look up its version", "/v1/job/webapp") { Copy = "Version", Into = "EnforcePriorVersion" }],
            ["putJobRevert"]),
        ([
            new("Tag a version of the job webapp", "/v1/job/webapp/versions", "PUT /v1/job/{id}/tag")
            {
                Shows = """{"Versions": {"VersionTag": {"Name": "good"}}}""",
            },
        ], ["deleteJobTag"]),
        ([BatchJob("enc", """ "ParameterizedJob": {"MetaOptional": ["input"]}""")], ["putJobDispatch", "putJobDispatchPayload"]),
        ([BatchJob("beat", """ "Periodic": {"Spec": "@daily"}""")], ["putJobPeriodicForce"]),

        ([new("Look up an evaluation", "/v1/evaluations") { Shows = Any, Copy = "ID" }], ["getEvaluationById"]),
        ([new("Look up an allocation", "/v1/allocations") { Shows = Any, Copy = "EvalID" }], ["getEvaluationAllocations"]),
        ([Broker("Replace the scheduler's configuration, so that it is paused", "true")], ["deleteEvaluations"]),
        ([Scheduling, Deployment with { Copy = null }], ["getDeployments"]),
        ([Scheduling, Deployment],
        [
            "getDeploymentById", "getDeploymentAllocationsById", "putDeploymentFailById", "putDeploymentPauseById",
            "putDeploymentUnblockById",
        ]),
        ([Scheduling, HealthyCanary], ["putDeploymentPromoteById"]),
        ([Scheduling, Deployment, new("Look up its allocation", "/v1/deployment/allocations/{id}") { Shows = Any, Copy = "ID" }],
            ["putDeploymentAllocationHealthById"]),

        ([AclsOn], ["putAclBootstrap"]),
        (Acls, ["getAclTokens", "putAclTokenOnetime", "putAclPolicyById", "putAclAuthMethod", "getAgentHost", "getAgentPprofById"]),
        ([.. Acls, new("Create a one-time token", null, "PUT /v1/acl/token/onetime") { Copy = "OneTimeSecretID" }],
            ["putAclTokenOnetimeExchange"]),
        (Policy, ["getAclPolicies", "getAclPolicySelf", "getAclPolicyById", "deleteAclPolicyById", "putAclToken", "putAclRole"]),
        ([.. Policy, Token], ["getAclTokenById", "putAclTokenById", "deleteAclTokenById"]),
        ([.. Policy, Role], ["getAclRoles"]),
        ([.. Policy, Role with { Copy = "ID" }], ["getAclRoleById", "putAclRoleById", "deleteAclRoleById"]),
        (AuthMethod, ["getAclAuthMethods", "getAclAuthMethodById", "putAclAuthMethodById", "deleteAclAuthMethodById", "putAclBindingRule"]),
        ([.. AuthMethod, BindingRule], ["getAclBindingRules"]),
        ([.. AuthMethod, BindingRule with { Copy = "ID" }], ["getAclBindingRuleById", "putAclBindingRuleById", "deleteAclBindingRuleById"]),

        ([new("Save the snapshot before", "/_emulator/snapshots/{name}", "PUT /_emulator/snapshots/{name}")],
            ["getEmulatorSnapshotsByName", "deleteEmulatorSnapshotsByName", "postEmulatorSnapshotsRestore"]),
        ([
            new("Create the cluster suite-1", "/_emulator/clusters", "POST /_emulator/clusters/{name}")
            {
                Shows = """{"Clusters": {"Name": "suite-1"}}""",
            },
        ], ["deleteEmulatorClustersByName"]),
        ([new("Stop the clock", "/_emulator/clock", "PUT /_emulator/clock") { Shows = Manual, Body = Manual }], ["postEmulatorClockStep"]),
        ([Fault], ["deleteEmulatorFaultsById"]),
        ([
            // With the count 1, the next step uses the rule up.
            Fault with { Body = """{"Name": "busy", "Method": "GET", "Path": "/v1/node/*", "Count": 1, "Status": 503}""" },
            new("Send a request that the rule makes fail", "/_emulator/faults/check", "GET /v1/node/{id}"),
        ], ["getEmulatorFaultsCheck"]),
        ([new("Send a request, so that the journal has an entry", "/_emulator/requests/check", "GET /v1/nodes")],
            ["getEmulatorRequestsCheck", "getEmulatorRequestsWait"]),
    ];

    public static DemoStep[] Of(string operationId) => Array.Find(All, entry => entry.OperationIds.Contains(operationId)).Steps ?? [];

    private static DemoStep Broker(string text, string isPaused) => new(text, Scheduler, $"PUT {Scheduler}")
    {
        Shows = $$$"""{"SchedulerConfig": {"PauseEvalBroker": {{{isPaused}}}}}""",
        Body = $$"""{"PauseEvalBroker": {{isPaused}}}""",
    };

    private static DemoStep BatchJob(string id, string block) => new($"Register the job {id}", $"/v1/job/{id}", "PUT /v1/jobs")
    {
        Shows = NotStopped,
        Body = $$$"""{"Job": {"ID": "{{{id}}}", "Type": "batch", {{{block}}}, {{{Groups}}}}}""",
    };
}
