using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// One client's replica of its process group's state, which is a digest of everything that the client has received
/// there. A joining client gets the state from another member. Replicas must be equal after receiving the same message,
/// unless their nodes have been partitioned.
/// </summary>
/// <param name="replicaId">A number that is unique to this replica.</param>
/// <param name="matchesOtherReplicas">
/// Receives each message and the digest after it, and returns whether other replicas had the same digest.
/// </param>
internal sealed class GroupReplica(ulong replicaId, Func<ReceivedGroupEvent, ulong, bool> matchesOtherReplicas)
{
    // The 64-bit FNV hash prime.
    private const ulong FnvPrime = 1_099_511_628_211;

    // The events that have arrived while this replica waits for a state transfer.
    private readonly List<ReceivedGroupEvent> _buffered = [];
    private ulong _digest;
    private bool _isAwaitingState;
    private bool _isJoined;

    // Identifies the replicas that must equal this one. A joining replica adopts the lineage together with the state.
    // When a member is lost with its node, the digest is mixed into the lineage. So the replicas on the two sides of a
    // partition get different lineages, and are no longer compared with each other.
    private ulong _lineage = replicaId;

    /// <summary>The state that a joining client is sent: eight bytes of digest, then eight of lineage.</summary>
    public Payload SerializedState =>
        new((byte[])[.. BitConverter.GetBytes(_digest), .. BitConverter.GetBytes(_lineage)]);

    /// <summary>Applies a membership change, a batch of messages, or a step of a state transfer.</summary>
    /// <returns>False if another replica has another state.</returns>
    public bool Receive(ClientAnswer answer)
    {
        switch (answer)
        {
            case GroupChanged when !_isJoined:
                // Skip the first change, because it lists members that the other replicas have long known.
                _isJoined = true;
                return true;
            case GroupChanged changed:
                var isMemberLostWithNode = changed.Gone.Any(gone => gone.Reason == GoneReason.NodeGone);
                // Hash the lost members, because they differ on each side of a partition.
                var changeHash = changed.Gone.Aggregate(
                    (ulong)changed.Joined.Count,
                    (hash, gone) => StableHash.Mix(StableHash.Mix(hash, gone.Id.Node.Index + 1UL), gone.Id.Number));
                return Apply(new ReceivedGroupEvent(From: default, unchecked((int)changeHash), isMemberLostWithNode));
            case GroupSaid delivered:
                for (var i = 0; i < delivered.Messages.Count; i++)
                {
                    var message = delivered.Messages[i];
                    if (!Apply(new ReceivedGroupEvent(message.From, BitConverter.ToInt32(message.Content.Bytes.Span))))
                        return false;
                }

                return true;
            // A state transfer to this replica begins. Events are buffered until the state has arrived.
            case GroupStateTold { Step: GroupStateStep.Coming or GroupStateStep.Begins }:
                _isAwaitingState = true;
                _buffered.Clear();
                return true;
            case GroupStateTold { Step: GroupStateStep.Ends, Content.Bytes: var content }:
                _digest = BitConverter.ToUInt64(content.Span);
                _lineage = BitConverter.ToUInt64(content.Span[8..]);
                return ApplyBuffered();
            // No member that had the state is left, so this replica goes on with its own.
            case GroupStateTold { Step: GroupStateStep.Lost }:
                return ApplyBuffered();
            default:
                return true;
        }
    }

    private bool ApplyBuffered()
    {
        _isAwaitingState = false;
        return _buffered.All(Apply);
    }

    private bool Apply(ReceivedGroupEvent groupEvent)
    {
        if (_isAwaitingState)
        {
            _buffered.Add(groupEvent);
            return true;
        }

        ReadOnlySpan<ulong> parts =
            [groupEvent.From.Node.Index, groupEvent.From.Number, unchecked((ulong)groupEvent.Content)];
        foreach (var part in parts) _digest = unchecked((_digest ^ part) * FnvPrime);
        if (groupEvent.IsLoss) _lineage = unchecked(_lineage * FnvPrime ^ _digest);
        // A membership change has no sender, and is not compared.
        var isMembershipChange = groupEvent.From == default;
        return isMembershipChange || matchesOtherReplicas(groupEvent with { Lineage = _lineage }, _digest);
    }
}

/// <summary>An event that a client has received in a group: a message, or a membership change.</summary>
/// <param name="From">The sender of a message; the default value for a membership change.</param>
/// <param name="Content">The number in a message, or a hash of the membership change.</param>
/// <param name="IsLoss">Whether the change has removed a member together with its node.</param>
/// <param name="Lineage">The lineage of the replica that has received the event.</param>
internal readonly record struct ReceivedGroupEvent(
    ProgramCall From, int Content, bool IsLoss = false, ulong Lineage = 0);
