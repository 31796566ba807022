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
/// <remarks>
/// The node reads the slot repeatedly, and a read that finds no pill lets it feed its watchdog. Each read returns two
/// numbers. <c>Life</c> is the incarnation that the pill names, or zero if there is no pill. <c>Reader</c> is the last
/// incarnation of this node that has registered, that is, has written its own number to the slot.
/// <para>
/// Finding no pill keeps the node alive only if the disk is "trusted": known to be the one on which the others would
/// write a pill. After a reboot with unchanged settings it is trusted at once. After a restart of the daemon it is
/// trusted when it shows a registration from this boot, or when <see cref="TrustDisk"/> is called.
/// </para>
/// </remarks>
internal sealed class SharedPoisonPill(NodeId self, FencingDevice device)
{
    private ulong _incarnation;

    // The record of this boot and its first incarnation, until OnView has stored it; otherwise null.
    private WatchedBoot? _unwrittenBootRecord;

    // The first incarnation since the machine booted. A pill applies if it names that incarnation or a later one.
    // Zero if the start of the boot is unknown, so that every pill applies.
    private ulong _firstIncarnationOfBoot;
    private long _lastCallId;

    // Whether the disk is known to be the one to which the others would write a pill. Only then may a read feed the
    // watchdog.
    private bool _isDiskTrusted;

    // Whether the running watchdog was armed with a different timeout or disk than is configured now.
    private bool _haveSettingsChanged;

    /// <summary>
    /// Whether the machine has not rebooted since the node's previous process, whose resources may therefore still run.
    /// </summary>
    public bool IsSameBoot { get; private set; }

    /// <summary>
    /// Whether this incarnation has written its number to the disk, which proves to the others that it reads that disk.
    /// The incarnation registers only once. If a later read lacks its number, the disk was replaced, and no longer
    /// keeps the node alive (scenario <c>a-node-whose-pill-disk-is-replaced-resets-itself</c>).
    /// </summary>
    public bool IsRegistered { get; private set; }

    /// <summary>
    /// Whether the last read has just shown that this is the disk on which an earlier incarnation registered.
    /// </summary>
    public bool HasJustRecognisedDisk { get; private set; }

    /// <summary>Why the disk cannot be read; empty if it can.</summary>
    public string Problem { get; private set; } = "";

    /// <summary>Finds out when the current boot began, and whether the disk can be trusted at once.</summary>
    /// <param name="haveSettingsChanged">
    /// The running watchdog was armed with a different timeout or disk than is configured now.
    /// </param>
    public void OnStarted(Started started, bool haveSettingsChanged)
    {
        Invariant.That(_incarnation == 0 && started.Incarnation > 0);
        _incarnation = started.Incarnation;
        var lastBoot = started.Records.OfType<WatchedBoot>().SingleOrDefault();
        IsSameBoot = lastBoot?.Boot == started.Boot;
        // With an empty store it is unknown when the machine booted, so any poison pill may apply.
        if (lastBoot is null) _firstIncarnationOfBoot = 0;
        else _firstIncarnationOfBoot = IsSameBoot ? lastBoot.FirstLife : _incarnation;
        if (!IsSameBoot) _unwrittenBootRecord = new WatchedBoot(started.Boot, _firstIncarnationOfBoot);
        _isDiskTrusted = !IsSameBoot && !haveSettingsChanged;
        _haveSettingsChanged = haveSettingsChanged;
    }

    /// <summary>
    /// Trusts the disk. Called once every later quorum knows this incarnation, and so will look for its registration.
    /// Until then, the other nodes may write a pill to the disk that an earlier incarnation used. So no other disk may
    /// feed the watchdog (scenario <c>a-restart-on-a-replaced-pill-disk-does-not-feed-the-watchdog</c>).
    /// </summary>
    public void TrustDisk() => _isDiskTrusted = true;

    /// <summary>
    /// Persists the first incarnation of this boot. The next process needs that record, so it is written before any
    /// resource starts here.
    /// </summary>
    /// <param name="isKnownToLaterQuorums">
    /// Every later quorum knows this incarnation (see <see cref="TrustDisk"/>). If so, this node ignores pills for
    /// earlier incarnations from now on. That is safe, because no node waits for such a pill any more, and this node
    /// has not fed the watchdog yet. It matters to a node that started with an empty store, and so far had to obey
    /// every pill (scenario <c>an-old-pill-spares-a-node-with-a-new-disk</c>).
    /// </param>
    public void OnView(View view, bool isKnownToLaterQuorums, Effects effects)
    {
        if (_unwrittenBootRecord is null || view.Level < FeatureLevel.WatchdogLeases) return;
        Invariant.That(view.Contains(self));
        if (isKnownToLaterQuorums) _firstIncarnationOfBoot = _incarnation;
        effects.Write(_unwrittenBootRecord with { FirstLife = _firstIncarnationOfBoot });
        _unwrittenBootRecord = null;
    }

    /// <summary>
    /// Whether the pill names a later incarnation than this one, which happens when the store is new and the clock has
    /// gone back. Such a pill would end every incarnation below it, so the node must restart with a higher number
    /// (scenario <c>an-old-pill-spares-a-node-of-a-reinstalled-cluster</c>).
    /// </summary>
    public bool IsForLaterIncarnation(PowerReply reply) =>
        HasReadSucceeded(reply) && reply.Life > _incarnation && reply.Life < Incarnations.MaxReported;

    /// <summary>Reads the slot, and registers this incarnation on the disk if that is due.</summary>
    public void ReadSlot(long callId, Effects effects)
    {
        Invariant.That(callId > _lastCallId);
        _lastCallId = callId;
        // Fires is the time after its last feed at which the watchdog resets the node.
        var timeout = WatchdogTimes.Of(device).Fires;

        // Do not register on a disk that is not trusted yet: the next incarnation would treat the registration as proof
        // that this is the right disk. With changed settings, registering is harmless, because OnReply then accepts no
        // registration as proof.
        var mustRegister = !IsRegistered && (_isDiskTrusted || _haveSettingsChanged);
        var incarnationToRegister = mustRegister ? _incarnation : 0;

        // The action ReadSentence reads the slot. In the call, Life is the number to register, or zero for none.
        effects.Ask(
            new PowerCall(callId, device, self, PowerAction.ReadSentence, timeout) { Life = incarnationToRegister });
    }

    /// <summary>
    /// Handles the result of a read. Returns true if this node may keep running, false if it must reset, and null if
    /// the reply decides neither.
    /// </summary>
    public bool? OnReply(PowerReply reply)
    {
        var registeredIncarnation = reply.Reader;
        var pillIncarnation = reply.Life;

        // A reply to an earlier call is too late to feed the watchdog, but it still proves the registration.
        IsRegistered |= registeredIncarnation == _incarnation;
        HasJustRecognisedDisk = false;
        if (reply.Id != _lastCallId) return null;
        Problem = HasReadSucceeded(reply) ? "" : reply.Reason;
        if (!HasReadSucceeded(reply)) return null;
        if (IsRegistered && registeredIncarnation != _incarnation)
        {
            Problem = "the disk has been replaced or erased; restore it, or restart this node";
            return null;
        }

        Invariant.That(_firstIncarnationOfBoot <= _incarnation);
        var doesPillApply = pillIncarnation > 0 && pillIncarnation >= _firstIncarnationOfBoot;
        if (doesPillApply) return false;
        var wasRegisteredInThisBoot = registeredIncarnation > 0 && registeredIncarnation >= _firstIncarnationOfBoot;
        HasJustRecognisedDisk = !_isDiskTrusted && !_haveSettingsChanged && wasRegisteredInThisBoot;
        _isDiskTrusted |= HasJustRecognisedDisk;
        return _isDiskTrusted ? true : null;
    }

    private static bool HasReadSucceeded(PowerReply reply) => reply.Outcome == PowerOutcome.On;
}
