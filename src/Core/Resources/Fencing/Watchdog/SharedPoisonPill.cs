using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Reads this node's poison-pill slot on a disk that all nodes share (paper 4.4.3). Another node writes there the
/// newest incarnation of this node that must end. A machine that has been reset since then has already obeyed the pill,
/// so a pill never needs to be cleared.
/// </summary>
internal sealed class SharedPoisonPill(NodeId self, FencingDevice device)
{
    private ulong _incarnation;
    private WatchedBoot? _boot;
    private ulong _firstOfBoot;
    private long _call;
    private bool _isTrusted;
    private bool _hasChanged;

    /// <summary>
    /// Whether the machine has not rebooted since the node's previous process, whose resources may therefore still run.
    /// </summary>
    public bool IsSameBoot { get; private set; }

    /// <summary>
    /// Whether this incarnation has written its number to the disk, which proves to the others that it reads that disk.
    /// It registers only once, and afterwards trusts no disk without that number
    /// (a-node-whose-pill-disk-is-replaced-resets-itself).
    /// </summary>
    public bool IsRegistered { get; private set; }

    /// <summary>
    /// Whether the last read has just shown that this is the disk on which an earlier incarnation registered.
    /// </summary>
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
        // With an empty store it is unknown when the machine booted, so any poison pill may apply.
        _firstOfBoot = last is null ? 0 : IsSameBoot ? last.FirstLife : _incarnation;
        if (!IsSameBoot) _boot = new WatchedBoot(started.Boot, _firstOfBoot);
        _isTrusted = !IsSameBoot && !hasChanged;
        _hasChanged = hasChanged;
    }

    /// <summary>
    /// Trusts the disk, because every later quorum knows this incarnation and will look for its registration. Until
    /// then the others may write a pill for an earlier incarnation to the disk that it used, so no other disk may feed
    /// the watchdog (a-restart-on-a-replaced-pill-disk-does-not-feed-the-watchdog).
    /// </summary>
    public void Trust() => _isTrusted = true;

    /// <summary>
    /// Persists the first incarnation of this boot. The next process needs that record, so it is written before any
    /// resource starts here.
    /// </summary>
    /// <param name="isKnown">
    /// Every later quorum knows this incarnation (see <see cref="Trust"/>). Then no node is waiting on an earlier pill,
    /// and a node with an empty store has not fed the watchdog yet. So such a pill no longer applies
    /// (an-old-pill-spares-a-node-with-a-new-disk).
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
    /// Whether the pill names a later incarnation than this one, which happens when the store is new and the clock has
    /// gone back. Such a pill would end every incarnation below it
    /// (an-old-pill-spares-a-node-of-a-reinstalled-cluster).
    /// </summary>
    public bool IsForLaterIncarnation(PowerReply reply) =>
        reply.Outcome == PowerOutcome.On && reply.Life > _incarnation && reply.Life < Incarnations.Max;

    public void Ask(long call, Effects effects)
    {
        Invariant.That(call > _call);
        _call = call;
        var timeout = WatchdogTimes.Of(device).Fires;
        // Do not register too early: the next incarnation would treat the registration as proof that this is the right
        // disk.
        var incarnation = IsRegistered || !(_isTrusted || _hasChanged) ? 0 : _incarnation;
        effects.Ask(new PowerCall(call, device, self, PowerAction.ReadSentence, timeout) { Life = incarnation });
    }

    /// <summary>
    /// Handles the result of a read. Returns true if this node may keep running, false if it must reset, and null if
    /// the reply decides neither.
    /// </summary>
    public bool? OnReply(PowerReply reply)
    {
        IsRegistered |= reply.Reader == _incarnation; // Even a reply that is too late to feed the watchdog counts.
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
