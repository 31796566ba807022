using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>What the cluster knew when a keeper began a check or a job.</summary>
/// <param name="Known">The WAL that is known to exist. Used only by a restore.</param>
/// <param name="Archived">The archived range, or null if no primary has published it. Used only by a restore.</param>
internal sealed record ProcedureFacts(
    DatabaseRecord Record, DatabaseProcedure Procedure, KnownWal Known, ArchivedRange? Archived)
{
    /// <inheritdoc cref="CopyStep.Replace.PrimaryEnd"/>
    public WalPosition PrimaryEnd { get; init; }
}
