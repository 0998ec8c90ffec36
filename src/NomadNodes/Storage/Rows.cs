namespace NomadNodes.Storage;

/// <summary>A row of one of the <see cref="StateTables"/>. The document is the record as UTF-8 JSON.</summary>
internal sealed record StoredRow(string Key, ulong CreateIndex, ulong ModifyIndex, byte[] Document);

/// <summary>A value that belongs to the whole state (<see cref="MetaKeys"/>).</summary>
internal sealed record MetaRow(string Key, string Value)
{
    internal const string Table = "meta";
}

/// <summary>A <see cref="TableIndex"/>, whose key is the name of the table.</summary>
internal sealed record TableIndexRow(string Key, ulong Index)
{
    internal const string Table = "table_indexes";
}

/// <summary>The keys of the meta table.</summary>
internal static class MetaKeys
{
    /// <summary>The version of the schema (<see cref="SchemaUpgrade.Version"/>). Only migrations set it.</summary>
    internal const string SchemaVersion = "schema_version";

    /// <summary>The <see cref="StorageBatch.RaftIndex"/> of the latest batch. Only the storage sets it.</summary>
    internal const string RaftIndex = "raft_index";

    /// <summary>The ID of the server. The caller sets it.</summary>
    internal const string ServerId = "server_id";

    /// <summary>The ID of the signing key. The caller sets it.</summary>
    internal const string SigningKeyId = "signing_key_id";
}

/// <summary>The index of the latest write that changed a table.</summary>
internal readonly record struct TableIndex(string Table, ulong Index);
