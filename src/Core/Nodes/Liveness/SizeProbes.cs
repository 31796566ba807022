using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Finds links that carry heartbeats and lose large packets (paper 4.2.1), as a router with a small MTU does. When a
/// delivery stalls, its two ends exchange pairs of a small and a large probe. If the large ones are lost, both ends test
/// all their links, which shows the end that is at fault. No probe is sent while all messages arrive.
/// </summary>
internal sealed class SizeProbes
{
    public const int Level = 2;

    private const int BeatsOfStall = 3;
    private const int BeatsOfTest = 10;
    private const int BeatsToTell = 5;
    private const int MissedToTest = 2;
    private const int MissedToDoubt = 5;

    private static readonly SizeProbe Small = new();
    private static readonly SizeProbe Large = new(new Payload(new byte[SizeProbe.MaxPadding]));

    // By node index: the small probes that came since the last large one.
    private int[] _missed = [];
    private NodeSet _stalled;
    private int _stallLeft;
    private int _testLeft;
    private NodeSet _losing;
    private int _steadyBeats;

    /// <summary>The peers of which small probes come and large ones do not, or did not until a token ago.</summary>
    public NodeSet Narrow { get; private set; }

    /// <summary>
    /// The same, but none for a token after a change. Where all links break or heal at once, the first nodes to notice
    /// the fault, or the last to notice its end, would else be blamed.
    /// </summary>
    public NodeSet Settled => _steadyBeats == BeatsToTell ? Narrow : NodeSet.Empty;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case DeliveryStalled stalled:
                (_stalled, _stallLeft) = (_stalled | stalled.Peers, BeatsOfStall);
                break;
            case ProbesAsked { IsForAll: true }:
                BeginTest();
                break;
            case ProbesAsked:
                SendPair(NodeSet.Of(input.From), effects);
                break;
            case SizeProbe probe:
                Hear(input.From, probe, effects);
                break;
        }

        Invariant.That(_stalled.IsEmpty || _stallLeft > 0);
    }

    /// <summary>A narrow link is tested until it has healed.</summary>
    /// <param name="peers">The peers that are heard, and can bear the load of probes.</param>
    public void Beat(NodeSet peers, Effects effects)
    {
        _steadyBeats = Math.Min(_steadyBeats + 1, BeatsToTell);
        Narrow = _steadyBeats == BeatsToTell ? _losing : Narrow | _losing;
        var tested = _testLeft > 0 ? peers : _stalled & peers;
        var asked = tested | (Narrow & peers);
        if (!asked.IsEmpty) effects.Send(asked, new ProbesAsked(IsForAll: false));
        if (!tested.IsEmpty) SendPair(tested, effects);
        if (_testLeft > 0) _testLeft--;
        if (_stallLeft > 0 && --_stallLeft == 0) _stalled = NodeSet.Empty;
        Invariant.That(_stalled.IsEmpty || _stallLeft > 0);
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
        missed = probe.Padding.Bytes.IsEmpty ? Math.Min(missed + 1, MissedToDoubt) : 0;
        var losing = missed == MissedToDoubt ? _losing + from : _losing - from;
        if (losing != _losing) (_losing, _steadyBeats) = (losing, 0);
        Invariant.That(probe.Padding.Bytes.IsEmpty || !_losing.Contains(from));
        // The large probe of this pair has yet to come.
        if (missed is <= MissedToTest or MissedToDoubt) return;
        BeginTest();
        effects.Send(from, new ProbesAsked(IsForAll: true));
    }

    private void BeginTest()
    {
        Invariant.That(_testLeft is >= 0 and <= BeatsOfTest);
        if (_testLeft == 0) _testLeft = BeatsOfTest;
    }

    private static void SendPair(NodeSet to, Effects effects)
    {
        effects.Send(to, Small);
        effects.Send(to, Large);
    }
}

/// <summary>Asks for a small and a large <see cref="SizeProbe"/>.</summary>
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
