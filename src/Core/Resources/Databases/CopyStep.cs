using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>All that the keeper of a copy decides from (paper 4.4.4).</summary>
/// <param name="Nodes">Those that may hold a copy.</param>
/// <param name="Members">Those of the node's view. No safety rests on them.</param>
/// <param name="State">Null while unknown. It is never older than one that any keeper on this node has had.</param>
/// <param name="Local">Observed after the state was taken, and after the last step has ended.</param>
/// <param name="Attempt">Zero for a standby. Each promotion draws another number, and the primary keeps it.</param>
/// <param name="Age">Since that promotion began, and then since the server became the primary.</param>
internal sealed record CopyInput(
    DatabaseSettings Settings, NodeId Self, NodeSet Nodes, NodeSet Members, DatabaseState? State, LocalCopy Local,
    ulong Attempt, TimeSpan Age)
{
    public CopyName Name => new(Self, Local.Id);
}

/// <summary>What a keeper does next. It then observes, and decides again.</summary>
internal abstract record CopyStep
{
    /// <param name="IsUrgent">Clients may be waiting for what the server does next.</param>
    public sealed record Wait(bool IsUrgent = false) : CopyStep;

    /// <summary>Creates a database, and leaves its server down.</summary>
    public sealed record Create : CopyStep;

    /// <summary>Starts the server as a standby without an upstream, whatever it was before.</summary>
    public sealed record Start : CopyStep;

    public sealed record Stop : CopyStep;

    /// <param name="Node">It may run a standby too.</param>
    public sealed record Follow(NodeId Node) : CopyStep;

    /// <summary>Drops the upstream, and cancels a job.</summary>
    public sealed record Detach : CopyStep;

    /// <summary>Begins that job. The copy gets another id before its data changes.</summary>
    public sealed record Rewind(NodeId Node) : CopyStep;

    /// <inheritdoc cref="Rewind"/>
    public sealed record Copy(NodeId Node) : CopyStep;

    /// <summary>Replaces the record, if its entry still has the revision of the input.</summary>
    public sealed record Commit(DatabaseRecord Record) : CopyStep;

    public sealed record Apply(SyncRule Rule) : CopyStep;

    /// <summary>Applies the rule, and only then promotes the server to exactly that timeline.</summary>
    public sealed record Promote(int Timeline, SyncRule Rule) : CopyStep;

    /// <summary>Ends the attempt, and its action with <see cref="DatabaseSettings.Declined"/>.</summary>
    public sealed record Decline : CopyStep;

    /// <summary>The record no longer names this primary: stops the server, and lets the instance fail.</summary>
    public sealed record Resign : CopyStep;
}
