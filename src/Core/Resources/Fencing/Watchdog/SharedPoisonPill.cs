using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The place of this node on a disk that all nodes share (a poison pill, paper 4.4.3). There another node writes up to
/// which incarnation this one is to end. A machine that has been reset since then has carried that out, so nothing is
/// ever taken back.
/// </summary>
internal sealed class SharedPoisonPill(NodeId self, FencingDevice device)
{
    private ulong _incarnation;
    private WatchedBoot? _boot;
    private ulong _firstOfBoot;
    private long _call;
    private bool _isTrusted;
    private bool _hasChanged;

    /// <summary>What an earlier process of the node began may still run.</summary>
    public bool IsSameBoot { get; private set; }

    /// <summary>
    /// This incarnation has written its number to the disk, which the others take as proof that it reads there. So it
    /// does that once, and relies on no disk without that number (a-node-whose-pill-disk-is-replaced-resets-itself).
    /// </summary>
    public bool IsRegistered { get; private set; }

    /// <summary>The last question has only shown that this is the disk of an earlier incarnation.</summary>
    public bool HasJustRecognised { get; private set; }

    /// <summary>Why the disk cannot be read; empty if it can.</summary>
    public string Problem { get; private set; } = "";

    /// <param name="hasChanged">The watchdog that runs has another timeout or disk.</param>
    public void OnStarted(Started started, bool hasChanged)
    {
        Invariant.That(_incarnation == 0 && started.Incarnation > 0);
        _incarnation = started.Incarnation;
        var last = started.Records.OfType<WatchedBoot>().SingleOrDefault();
        IsSameBoot = last?.Boot == started.Boot;
        // On an empty disk nothing says since when the machine runs, so any poison pill may concern it.
        _firstOfBoot = last is null ? 0 : IsSameBoot ? last.FirstLife : _incarnation;
        if (!IsSameBoot) _boot = new WatchedBoot(started.Boot, _firstOfBoot);
        (_isTrusted, _hasChanged) = (!IsSameBoot && !hasChanged, hasChanged);
    }

    /// <summary>
    /// Each later quorum knows this incarnation, and looks for its registration. Until then the others may put a pill
    /// for an earlier one on the disk that it has read, so no other disk may feed the watchdog
    /// (a-restart-on-a-replaced-pill-disk-does-not-feed-the-watchdog).
    /// </summary>
    public void Trust() => _isTrusted = true;

    /// <summary>Before anything is started here, the next process must know since when the machine runs.</summary>
    /// <param name="isKnown">
    /// See <see cref="Trust"/>. Then no node waits for an earlier pill any more, and an empty store has not fed the
    /// watchdog until now. So that pill is spent (an-old-pill-spares-a-node-with-a-new-disk).
    /// </param>
    public void OnView(View view, bool isKnown, Effects effects)
    {
        if (_boot is null || view.Level < FeatureLevel.WatchdogLeases) return;
        Invariant.That(view.Contains(self));
        if (isKnown) _firstOfBoot = _incarnation;
        effects.Write(_boot with { FirstLife = _firstOfBoot });
        _boot = null;
    }

    /// <summary>
    /// The store is new and the clock has gone back. The pill would end each incarnation below it
    /// (an-old-pill-spares-a-node-of-a-reinstalled-cluster).
    /// </summary>
    public bool IsForLaterIncarnation(PowerReply reply) =>
        reply.Outcome == PowerOutcome.On && reply.Life > _incarnation && reply.Life < Incarnations.Max;

    public void Ask(long call, Effects effects)
    {
        Invariant.That(call > _call);
        _call = call;
        var timeout = WatchdogTimes.Of(device).Fires;
        // The next incarnation would take a registration for the proof that this is the right disk.
        var incarnation = IsRegistered || !(_isTrusted || _hasChanged) ? 0 : _incarnation;
        effects.Ask(new PowerCall(call, device, self, PowerAction.ReadSentence, timeout) { Life = incarnation });
    }

    /// <summary>True if this node may go on, false if it must end; null if this is no answer to that.</summary>
    public bool? OnReply(PowerReply reply)
    {
        IsRegistered |= reply.Reader == _incarnation; // Also by an answer that is too late to feed the watchdog.
        HasJustRecognised = false;
        if (reply.Id != _call) return null;
        Problem = reply.Outcome == PowerOutcome.On ? "" : reply.Reason;
        if (reply.Outcome != PowerOutcome.On) return null;
        if (IsRegistered && reply.Reader != _incarnation)
        {
            Problem = "the disk has been replaced or erased; restore it, or restart this node";
            return null;
        }

        Invariant.That(_firstOfBoot <= _incarnation);
        if (reply.Life > 0 && reply.Life >= _firstOfBoot) return false;
        HasJustRecognised = !_isTrusted && !_hasChanged && reply.Reader >= Math.Max(1, _firstOfBoot);
        _isTrusted |= HasJustRecognised;
        return _isTrusted ? true : null;
    }
}
