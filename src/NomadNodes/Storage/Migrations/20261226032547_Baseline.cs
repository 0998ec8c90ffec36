using Microsoft.EntityFrameworkCore.Migrations;

namespace NomadNodes.Storage;

/// <summary>
/// Creates a new database, or adopts one from before the migrations. Schema versions 1 to 6 only added tables, so one script brings all of
/// them to the same schema. It replaces the body that dotnet-ef has generated.
/// </summary>
internal sealed partial class Baseline : Migration
{
    // The tables of records that each version added. Not StateTables, because a released migration must never change.
    private static readonly string[][] TablesByVersion =
    [
        [
            "nodes", "node_pools", "jobs", "job_summaries", "allocs", "evals", "deployments", "namespaces",
            "acl_policies", "acl_tokens", "acl_roles", "scheduler_config",
        ],
        ["autopilot_config"],
        ["variables"],
        ["acl_auth_methods", "acl_binding_rules", "acl_one_time_tokens"],
        ["job_histories"],
        ["scaling_policies", "scaling_events", "service_registrations", "job_submissions"],
    ];

    /// <summary>Gets the tables of records that a database of a schema version has.</summary>
    internal static IEnumerable<string> TablesOf(int version) => TablesByVersion.Take(version).SelectMany(tables => tables);

    protected override void Up(MigrationBuilder migrationBuilder)
    {
        foreach (var table in TablesOf(version: 6))
        {
            Create(table, """ "CreateIndex" INTEGER NOT NULL, "ModifyIndex" INTEGER NOT NULL, "Document" BLOB NOT NULL""");
        }

        Create("table_indexes", """ "Index" INTEGER NOT NULL""");
        Create("meta", """ "Value" TEXT NOT NULL""");
        migrationBuilder.Sql("INSERT OR REPLACE INTO meta VALUES ('schema_version', '6');");

        void Create(string table, string columns) => migrationBuilder.Sql(
            $"""CREATE TABLE IF NOT EXISTS "{table}" ("Key" TEXT NOT NULL CONSTRAINT "PK_{table}" PRIMARY KEY,{columns});""");
    }
}
