using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// One client's replica of its process group's state, which is a digest of everything that the client has received
/// there. A joining client gets the state from another member. Replicas must be equal after receiving the same message,
/// unless their nodes have been partitioned.
/// </summary>
/// <param name="number">A number that is unique to this replica.</param>
/// <param name="judge">
/// Receives the state after each message, and returns whether other replicas had the same state.
/// </param>
internal sealed class GroupReplica(ulong number, Func<HeardInGroup, ulong, bool> judge)
{
    // The 64-bit FNV hash prime.
    private const ulong Prime = 1_099_511_628_211;

    // The events that have arrived while this replica waits for a state transfer.
    private readonly List<HeardInGroup> _buffered = [];
    private ulong _digest;
    private bool _isWaiting;
    private bool _isJoined;

    // The replica's lineage. Replicas of one lineage stay equal if they lose the same members in the same state.
    private ulong _lineage = number;

    /// <summary>The state that a joining client is sent: eight bytes of digest, then eight of lineage.</summary>
    public Payload Content => new((byte[])[.. BitConverter.GetBytes(_digest), .. BitConverter.GetBytes(_lineage)]);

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
                var isLoss = changed.Gone.Any(gone => gone.Reason == GoneReason.NodeGone);
                // Hash the lost members, because they differ on each side of a partition.
                var lost = changed.Gone.Aggregate(
                    (ulong)changed.Joined.Count,
                    (hash, gone) => StableHash.Mix(StableHash.Mix(hash, gone.Id.Node.Index + 1UL), gone.Id.Number));
                return Apply(new HeardInGroup(From: default, unchecked((int)lost), isLoss));
            case GroupSaid delivered:
                for (var i = 0; i < delivered.Messages.Count; i++)
                {
                    var message = delivered.Messages[i];
                    if (!Apply(new HeardInGroup(message.From, BitConverter.ToInt32(message.Content.Bytes.Span))))
                        return false;
                }

                return true;
            case GroupStateTold { Step: GroupStateStep.Coming or GroupStateStep.Begins }:
                _isWaiting = true;
                _buffered.Clear();
                return true;
            case GroupStateTold { Step: GroupStateStep.Ends, Content.Bytes: var content }:
                _digest = BitConverter.ToUInt64(content.Span);
                _lineage = BitConverter.ToUInt64(content.Span[8..]);
                return ApplyBuffered();
            case GroupStateTold { Step: GroupStateStep.Lost }:
                return ApplyBuffered();
            default:
                return true;
        }
    }

    private bool ApplyBuffered()
    {
        _isWaiting = false;
        return _buffered.All(Apply);
    }

    private bool Apply(HeardInGroup heard)
    {
        if (_isWaiting)
        {
            _buffered.Add(heard);
            return true;
        }

        ReadOnlySpan<ulong> parts = [heard.From.Node.Index, heard.From.Number, unchecked((ulong)heard.Content)];
        foreach (var part in parts) _digest = unchecked((_digest ^ part) * Prime);
        if (heard.IsLoss) _lineage = unchecked(_lineage * Prime ^ _digest);
        // A membership change has no sender, and is not compared.
        return heard.From == default || judge(heard with { Line = _lineage }, _digest);
    }
}

/// <summary>An event that a client has received in a group: a message, or a membership change.</summary>
/// <param name="From">The sender of a message; the default value for a membership change.</param>
/// <param name="Content">The number in a message, or a hash of the membership change.</param>
/// <param name="IsLoss">Whether the change has removed a member together with its node.</param>
/// <param name="Line">The lineage of the replica that has received the event.</param>
internal readonly record struct HeardInGroup(ProgramCall From, int Content, bool IsLoss = false, ulong Line = 0);
