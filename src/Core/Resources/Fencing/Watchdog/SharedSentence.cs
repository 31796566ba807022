using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The place of this node on a disk that all nodes share (a poison pill, paper 4.4.3). There another node writes up to
/// which life this one is to end. A machine that has been reset since then has carried that out, so nothing is ever
/// taken back.
/// </summary>
internal sealed class SharedSentence(NodeId self, FencingDevice device)
{
    private ulong _life;
    private WatchedBoot? _boot;
    private ulong _firstOfBoot;
    private long _call;

    /// <summary>What an earlier process of the node began may still run.</summary>
    public bool IsSameBoot { get; private set; }

    /// <summary>
    /// This incarnation has written its number to the disk, which the others take as proof that it reads there. So it
    /// does that once, and relies on no disk without that number (a-node-whose-pill-disk-is-replaced-resets-itself).
    /// </summary>
    public bool IsRegistered { get; private set; }

    /// <summary>Why the disk cannot be read; empty if it can.</summary>
    public string Problem { get; private set; } = "";

    public void OnStarted(Started started)
    {
        Invariant.That(_life == 0 && started.Incarnation > 0);
        _life = started.Incarnation;
        var last = started.Records.OfType<WatchedBoot>().SingleOrDefault();
        IsSameBoot = last?.Boot == started.Boot;
        // On an empty disk nothing says since when the machine runs, so any sentence may concern it.
        _firstOfBoot = last is null ? 0 : IsSameBoot ? last.FirstLife : _life;
        if (!IsSameBoot) _boot = new WatchedBoot(started.Boot, _firstOfBoot);
    }

    /// <summary>Before anything is started here, the next process must know since when the machine runs.</summary>
    public void OnView(View view, Effects effects)
    {
        if (_boot is null || view.Level < LeaseAsked.Level) return;
        Invariant.That(view.Contains(self));
        effects.Write(_boot);
        _boot = null;
    }

    public void Ask(long call, Effects effects)
    {
        Invariant.That(call > _call);
        _call = call;
        var timeout = WatchdogTimes.Of(device).Fires;
        var life = IsRegistered ? 0 : _life;
        effects.Ask(new PowerCall(call, device, self, PowerAction.ReadSentence, timeout) { Life = life });
    }

    /// <summary>True if this node may go on, false if it must end; null if this is no answer to that.</summary>
    public bool? OnReply(PowerReply reply)
    {
        IsRegistered |= reply.Reader == _life; // Also by an answer that is too late to feed the watchdog.
        if (reply.Id != _call) return null;
        Problem = reply.Outcome == PowerOutcome.On ? "" : reply.Reason;
        if (reply.Outcome != PowerOutcome.On) return null;
        if (IsRegistered && reply.Reader != _life)
        {
            Problem = "the disk has been replaced or erased; restore it, or restart this node";
            return null;
        }

        Invariant.That(_firstOfBoot <= _life);
        return reply.Life == 0 || reply.Life < _firstOfBoot;
    }
}
