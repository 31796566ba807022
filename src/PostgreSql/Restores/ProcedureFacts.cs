using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>What the cluster knew when a keeper began a check or a job.</summary>
/// <param name="Known">Matters only to a restore, as does the next.</param>
/// <param name="Archived">Null if no primary has published it.</param>
internal sealed record ProcedureFacts(
    DatabaseRecord Record, DatabaseProcedure Procedure, KnownWal Known, ArchivedRange? Archived);
