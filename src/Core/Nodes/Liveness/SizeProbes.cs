using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Finds links that carry heartbeats and lose large packets (paper 4.2.1), as a router with a small MTU does. When a
/// delivery stalls, each of its two ends asks the other for a large and a small probe. If only small ones come, both
/// ends test all their links, which shows the end that is at fault.
/// </summary>
/// <remarks>
/// One large probe ends a test, and the next pair is asked for when the last has come. More probes would fill a slow
/// link, and stall more deliveries (probes-do-not-choke-a-slow-network).
/// </remarks>
internal sealed class SizeProbes
{
    public const int Level = 2;

    private const int BeatsInToken = 5;
    private const int BeatsOfProof = 10 * BeatsInToken;
    private const int MissedToTestAll = 2;
    private const int MissedToDoubt = 5;

    private static readonly SizeProbe Small = new();
    private static readonly SizeProbe Large = new(new Payload(new byte[SizeProbe.MaxPadding]));

    // By node index: the small probes in a row that came without a large one.
    private int[] _missed = [];
    private NodeSet _tested;
    private NodeSet _awaited;
    private NodeSet _proven;
    private NodeSet _losing;
    private int _beats;
    private int _steadyBeats;

    /// <summary>The peers of which small probes come and large ones do not, or did not until a token ago.</summary>
    public NodeSet Narrow { get; private set; }

    /// <summary>
    /// The same, but none for a token after a change. Where all links break or heal at once, the first nodes to notice
    /// the fault, or the last to notice its end, would else be blamed.
    /// </summary>
    public NodeSet Settled => _steadyBeats == BeatsInToken ? Narrow : NodeSet.Empty;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case DeliveryStalled stalled:
                _tested |= stalled.Peers - _proven;
                break;
            case ProbesAsked { IsForAll: true }:
                TestAll();
                break;
            case ProbesAsked:
                _tested |= NodeSet.Of(input.From) - _proven;
                effects.Send(input.From, Large);
                effects.Send(input.From, Small);
                break;
            case SizeProbe probe:
                Hear(input.From, probe, effects);
                break;
        }

        Invariant.That(!_tested.Overlaps(_proven));
    }

    /// <summary>A narrow link is tested until it has healed.</summary>
    /// <param name="heard">By node index: the last heartbeat of each peer.</param>
    public void Beat(NodeSet peers, Heartbeat[] heard, Effects effects)
    {
        _steadyBeats = Math.Min(_steadyBeats + 1, BeatsInToken);
        Narrow = _steadyBeats == BeatsInToken ? _losing : Narrow | _losing;
        _beats = (_beats + 1) % BeatsOfProof;
        if (_beats == 0) _proven = NodeSet.Empty;
        if (_beats % BeatsInToken == 0) _awaited = NodeSet.Empty; // The question or the answer may have been lost.
        _tested = (_tested | _losing) & peers;
        foreach (var peer in _tested)
            if (heard[peer.Index] is { HasSlowProcessor: true } or { Level: < Level })
                _tested -= peer;
        if (!_awaited.Contains(_tested)) effects.Send(_tested - _awaited, new ProbesAsked(IsForAll: false));
        _awaited |= _tested;
        Invariant.That(Narrow.Contains(_losing));
    }

    /// <summary>A new life may be on another machine, which answers no probe before it has joined.</summary>
    public void Forget(NodeId peer)
    {
        Invariant.That(!_losing.Contains(peer) || peer.Index < _missed.Length);
        if (peer.Index < _missed.Length) _missed[peer.Index] = 0;
        (_losing, Narrow) = (_losing - peer, Narrow - peer);
    }

    private void Hear(NodeId from, SizeProbe probe, Effects effects)
    {
        NodeSet.Of(from).MakeRoomIn(ref _missed);
        ref var missed = ref _missed[from.Index];
        if (probe.Padding.Bytes.IsEmpty) (missed, _awaited) = (Math.Min(missed + 1, MissedToDoubt), _awaited - from);
        else (missed, _tested, _proven) = (-1, _tested - from, _proven + from); // The small probe of its pair follows.
        var losing = missed == MissedToDoubt ? _losing + from : _losing - from;
        if (losing != _losing) (_losing, _steadyBeats) = (losing, 0);
        Invariant.That(missed >= 0 || !_losing.Contains(from));
        if (missed == MissedToDoubt) _proven -= from;
        if (missed is < MissedToTestAll or MissedToDoubt) return;
        TestAll();
        effects.Send(from, new ProbesAsked(IsForAll: true));
    }

    private void TestAll() => (_tested, _proven) = (NodeSet.FirstNodes(NodeSet.Capacity), NodeSet.Empty);
}

/// <summary>Asks for a large and a small <see cref="SizeProbe"/>.</summary>
/// <param name="IsForAll">Large probes of the receiver were lost, so it is to test all its links.</param>
[Wire(1, 5), Since(SizeProbes.Level)]
public sealed partial record ProbesAsked(bool IsForAll) : Message;

/// <summary>Shows that packets of its size come through.</summary>
/// <param name="Padding">Empty, or enough to fill the largest packet that a node sends.</param>
[Wire(1, 6), Since(SizeProbes.Level)]
public sealed partial record SizeProbe([Max(SizeProbe.MaxPadding)] Payload Padding = default) : Message
{
    public const int MaxPadding = 1232;
}
