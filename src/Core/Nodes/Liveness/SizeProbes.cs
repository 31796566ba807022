using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Finds links that carry heartbeats and lose large packets (paper 4.2.1), as a router with a small MTU does. When a
/// delivery stalls, both ends test all their links with pairs of a small and a large probe. That shows which end is at
/// fault. No probe is sent while all messages arrive.
/// </summary>
internal sealed class SizeProbes
{
    public const int Level = 2;

    private const int BeatsOfTest = 10;
    private const int BeatsToTell = 5;
    private const int MissedToAskAll = 2;
    private const int MissedToDoubt = 5;

    private static readonly SizeProbe Small = new();
    private static readonly SizeProbe Large = new(new Payload(new byte[SizeProbe.MaxPadding]));

    // By node index: the small probes that came since the last large one.
    private int[] _missed = [];
    private NodeSet _stalled;
    private int _asksLeft;
    private int _testsLeft;
    private int _narrowBeats;

    /// <summary>The peers of which small probes come, and large ones do not.</summary>
    public NodeSet Narrow { get; private set; }

    /// <summary>A link is narrow, and the others have had the time to tell of their own links.</summary>
    public bool IsCertain => _narrowBeats == BeatsToTell;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case DeliveryStalled stalled:
                (_stalled, _asksLeft) = (_stalled | stalled.Peers, BeatsOfTest);
                break;
            case ProbesAsked { IsForAll: true }:
                _testsLeft = BeatsOfTest;
                break;
            case ProbesAsked:
                SendPair(NodeSet.Of(input.From), effects);
                break;
            case SizeProbe probe:
                Hear(input.From, probe);
                break;
        }

        Invariant.That(_stalled.IsEmpty || _asksLeft > 0);
    }

    /// <summary>A narrow link is tested until it has healed.</summary>
    public void Beat(NodeSet peers, Effects effects)
    {
        Invariant.That(_asksLeft >= 0 && _testsLeft >= 0);
        _narrowBeats = Narrow.Overlaps(peers) ? Math.Min(_narrowBeats + 1, BeatsToTell) : 0;
        var asked = _stalled & peers;
        // If all links were narrow and only the two ends tested theirs, these two would be blamed.
        foreach (var peer in asked)
            if (_missed.ElementAtOrDefault(peer.Index) >= MissedToAskAll)
                asked = peers;
        if (!asked.IsEmpty) effects.Send(asked, new ProbesAsked(IsForAll: true));
        if (_asksLeft > 0 && --_asksLeft == 0) _stalled = NodeSet.Empty;
        var tested = _testsLeft > 0 ? peers : Narrow & peers;
        if (!tested.IsEmpty) effects.Send(tested, new ProbesAsked(IsForAll: false));
        if (_testsLeft == 0) return;
        _testsLeft--;
        SendPair(peers, effects);
    }

    private void Hear(NodeId from, SizeProbe probe)
    {
        // Most stalls are towards a node that has died. Its silence is no reason for a test.
        if (_stalled.Contains(from)) _testsLeft = BeatsOfTest;
        NodeSet.Of(from).MakeRoomIn(ref _missed);
        ref var missed = ref _missed[from.Index];
        missed = probe.Padding.Bytes.IsEmpty ? Math.Min(missed + 1, MissedToDoubt) : 0;
        Narrow = missed == MissedToDoubt ? Narrow + from : Narrow - from;
        Invariant.That(probe.Padding.Bytes.IsEmpty || !Narrow.Contains(from));
    }

    private static void SendPair(NodeSet to, Effects effects)
    {
        effects.Send(to, Small);
        effects.Send(to, Large);
    }
}

/// <summary>Asks for a small and a large <see cref="SizeProbe"/>.</summary>
/// <param name="IsForAll">A delivery has stalled, so the receiver is to test all its links.</param>
[Wire(1, 5), Since(SizeProbes.Level)]
public sealed partial record ProbesAsked(bool IsForAll) : Message;

/// <summary>Shows that packets of its size come through.</summary>
/// <param name="Padding">Empty, or enough to fill the largest packet that a node sends.</param>
[Wire(1, 6), Since(SizeProbes.Level)]
public sealed partial record SizeProbe([Max(SizeProbe.MaxPadding)] Payload Padding = default) : Message
{
    public const int MaxPadding = 1232;
}
