using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The state that a client keeps in common with its group: a digest of everything that it has heard there. A client
/// that joins gets it from another one. Replicas that hear the same message must then be equal, unless their nodes have
/// been apart.
/// </summary>
/// <param name="number">Tells the replica from all others.</param>
/// <param name="judge">Is told the state after each message, and says whether other replicas have the same.</param>
internal sealed class GroupReplica(ulong number, Func<HeardInGroup, ulong, bool> judge)
{
    private const ulong Prime = 1_099_511_628_211;

    private readonly List<HeardInGroup> _early = [];
    private ulong _digest;
    private bool _isWaiting;
    private bool _isJoined;

    // Replicas of one line that have lost the same others, in the same state, stay equal.
    private ulong _line = number;

    public Payload Content => new((byte[])[.. BitConverter.GetBytes(_digest), .. BitConverter.GetBytes(_line)]);

    /// <returns>False if another replica has another state.</returns>
    public bool Receive(ClientAnswer answer)
    {
        switch (answer)
        {
            case GroupChanged when !_isJoined:
                // The first one names members that the others have known for long.
                _isJoined = true;
                return true;
            case GroupChanged changed:
                var isLoss = changed.Gone.Any(gone => gone.Reason == GoneReason.NodeGone);
                // Each side of a cut network has lost other members.
                var lost = changed.Gone.Aggregate(
                    (ulong)changed.Joined.Count,
                    (hash, gone) => StableHash.Mix(StableHash.Mix(hash, gone.Id.Node.Index + 1UL), gone.Id.Number));
                return Take(new HeardInGroup(default, unchecked((int)lost), isLoss));
            case GroupSaid said:
                for (var i = 0; i < said.Messages.Count; i++)
                {
                    var message = said.Messages[i];
                    if (!Take(new HeardInGroup(message.From, BitConverter.ToInt32(message.Content.Bytes.Span))))
                        return false;
                }

                return true;
            case GroupStateTold { Step: GroupStateStep.Coming or GroupStateStep.Begins }:
                _isWaiting = true;
                _early.Clear();
                return true;
            case GroupStateTold { Step: GroupStateStep.Ends, Content.Bytes: var content }:
                _digest = BitConverter.ToUInt64(content.Span);
                _line = BitConverter.ToUInt64(content.Span[8..]);
                return TakeEarly();
            case GroupStateTold { Step: GroupStateStep.Lost }:
                return TakeEarly();
            default:
                return true;
        }
    }

    private bool TakeEarly()
    {
        _isWaiting = false;
        return _early.All(Take);
    }

    private bool Take(HeardInGroup heard)
    {
        if (_isWaiting)
        {
            _early.Add(heard);
            return true;
        }

        ReadOnlySpan<ulong> parts = [heard.From.Node.Index, heard.From.Number, unchecked((ulong)heard.Content)];
        foreach (var part in parts) _digest = unchecked((_digest ^ part) * Prime);
        if (heard.IsLoss) _line = unchecked(_line * Prime ^ _digest);
        return heard.From == default || judge(heard with { Line = _line }, _digest);
    }
}

/// <summary>What a client has heard in a group: a message, or a change of the members.</summary>
internal readonly record struct HeardInGroup(ProgramCall From, int Content, bool IsLoss = false, ulong Line = 0);
