using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace NomadNodes.Storage;

/// <summary>
/// Changes no table. The documents have new members, which a server of version 6 would drop from each record that it writes.
/// </summary>
[DbContext(typeof(StateContext))]
[Migration("20261226211500_Version7")]
internal sealed class Version7 : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.Sql("UPDATE meta SET Value = '7' WHERE Key = 'schema_version';");
}
