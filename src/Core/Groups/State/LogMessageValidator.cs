using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Checks each message about the replicated log before its handler runs. A bad command in the log would be applied by
/// every member, and again after each restart. So the leader checks each command, and each follower checks it again.
/// </summary>
/// <remarks>
/// A message is invalid if its sender is certainly at fault, and inconsistent if it only contradicts this node's state.
/// <para>
/// A log point (<c>At</c>) is an entry's position and term. The term is the packed id of the view in which the entry
/// was written. An entry's <c>Caller</c> identifies the request that the entry came from.
/// </para>
/// </remarks>
internal sealed class LogMessageValidator(
    NodeId self, LogMember logMember, ReplicatedLog log, StateMachine machine, PendingRequests requests)
{
    /// <summary>Returns whether the message may be handled. Otherwise it is reported, and must be dropped.</summary>
    public bool Validate(NodeId from, Message message, Effects effects)
    {
        // A message of another view needs no check, because its handler ignores it.
        if (logMember.View is not { } view || GetViewId(message) != view.Id) return true;
        if (!view.Contains(from) || !IsWellFormed(from, message, view))
        {
            effects.ReportInvalid(from, message);
            return false;
        }

        if (IsConsistent(from, message)) return true;
        effects.ReportInconsistent(from, message);
        return false;
    }

    private static ViewId GetViewId(Message message) => message switch
    {
        EntriesGiven batch => batch.View,
        EntriesKept acknowledgement => acknowledgement.View,
        CommitAdvanced commit => commit.View,
        CommandGiven forwardedCommand => forwardedCommand.View,
        NewestWanted request => request.View,
        NewestIs reply => reply.View,
        LogReport report => report.View,
        LogLed leaderAnnouncement => leaderAnnouncement.View,
        SnapshotOffered offer => offer.View,
        PieceWanted chunkRequest => chunkRequest.View,
        PieceGiven chunk => chunk.View,
        _ => ViewId.None,
    };

    /// <summary>Checks the properties of a message whose violation can only be the sender's fault.</summary>
    private bool IsWellFormed(NodeId from, Message message, View view) => message switch
    {
        EntriesGiven batch => batch.Entries.All(entry => IsWellFormed(entry, view)),

        // A follower acknowledges the entries that it has stored. Only the leader can check that.
        EntriesKept acknowledgement =>
            logMember.LocalLeader is not { } leader || leader.IsPlausibleAcknowledgement(acknowledgement),
        CommandGiven forwardedCommand => CommandValidator.IsValid(forwardedCommand.Command, hasCaller: true, machine),

        // Only the coordinator names the log's leader, which must be a member.
        LogLed announcement => from == view.Coordinator && view.Contains(announcement.Leader),
        _ => true,
    };

    private bool IsWellFormed(LogEntry entry, View view)
    {
        if (!CommandValidator.IsValid(entry.Command, entry.Caller is not null, machine)) return false;
        // Only a request from this view can be checked further. The leader's own entries have no caller.
        if (entry.At.Term != view.Id.Packed || entry.Caller is not { } caller) return true;

        // A request of this view must come from the incarnation of its node that is in the view.
        var callerIncarnation = caller.Life;
        return callerIncarnation == view.IncarnationOf(caller.Node);
    }

    /// <summary>
    /// Checks that a message is consistent with this node's log and leader. A mismatch need not be the sender's fault:
    /// a faulty coordinator can name two leaders, or one whose log is too short.
    /// </summary>
    private bool IsConsistent(NodeId from, Message message) => message switch
    {
        EntriesGiven batch =>
            CanBeLeader(from) && CanAppend(batch) && batch.Entries.All(entry => IsPlausibleCaller(entry.Caller)),
        SnapshotOffered { Head: var head } => CanBeLeader(from) && head.Callers.All(caller => IsPlausibleCaller(caller))
            && !IsLaterPositionInOlderTerm(head.At),

        // A newly committed point must be in this node's log.
        CommitAdvanced { At: var at } =>
            from == logMember.Leader && (at.Position <= logMember.CommitIndex || log.Contains(at)),

        // A chunk of a snapshot.
        PieceGiven => from == logMember.Leader,

        // The leader's reply to this node's numbered request for the newest position.
        NewestIs newest => from == logMember.Leader && requests.HasIssuedNumber(newest.Number),
        _ => true,
    };

    /// <summary>
    /// Whether the point lies after the last applied entry, yet has an older term. No log that includes the applied
    /// entry can have such a point, because terms never decrease along a log.
    /// </summary>
    private bool IsLaterPositionInOlderTerm(LogPoint point) =>
        point.Position > machine.LastApplied.Position && point.Term < machine.LastApplied.Term;

    /// <summary>Whether the sender is the known leader, or no leader is known yet.</summary>
    private bool CanBeLeader(NodeId from) => logMember.Leader is null || from == logMember.Leader;

    /// <summary>Returns false if the caller names a request of this incarnation that was never sent.</summary>
    private bool IsPlausibleCaller(ProgramCall? caller)
    {
        if (caller is not { } call) return true;
        var isOfThisIncarnation = call.Node == self && call.Life == requests.Incarnation;
        return !isOfThisIncarnation || requests.HasSent(call.Number);
    }

    /// <summary>Whether the entries start within this log and replace no committed entry.</summary>
    private bool CanAppend(EntriesGiven batch)
    {
        // Points before the snapshot cannot be compared, because the log no longer has them.
        var snapshotPosition = log.Snapshot.At.Position;
        if (batch.Previous.Position >= snapshotPosition && !log.Contains(batch.Previous)) return false;
        foreach (var entry in batch.Entries)
        {
            var isAtCommittedPosition =
                entry.At.Position >= snapshotPosition && entry.At.Position <= logMember.CommitIndex;
            if (isAtCommittedPosition && !log.Contains(entry.At)) return false;
        }

        return true;
    }
}
