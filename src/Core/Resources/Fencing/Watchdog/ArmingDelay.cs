using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Keeps a node whose processor stays slow from arming its watchdog in every boot (paper 4.4.3). Such a node may be too
/// slow to feed the watchdog, and would be reset each time that it gets quorum. So if it has armed the watchdog with a
/// slow processor in an earlier boot, it now waits until the processor has recovered, or the <c>fence-loop-window</c>
/// has passed (scenario <c>a-starved-node-is-not-reset-a-third-time</c>).
/// </summary>
/// <remarks>
/// Meanwhile the node is like one whose watchdog cannot be opened: it holds no lease, and starts no resources. Nothing
/// is written once the watchdog is armed, because a stalled disk would then hold back the feeds.
/// </remarks>
internal sealed class ArmingDelay
{
    public static readonly FindingKind DelayedFinding = new(
        "watchdog-delayed",
        "starts no resources, because its processor is slow, as in its last boot, and its watchdog may reset it again",
        "end the load on that node; to arm the watchdog at once, restart Ocf there");

    private SlowBoot? _storedRecord;
    private string _boot = "";
    private bool _wasSlowInEarlierBoot;
    private bool _wasLastAttemptPutOff;

    public bool IsProcessorSlow { get; set; }

    /// <summary>
    /// Whether the last attempt to arm the watchdog was put off, and the next one would be too. A node without quorum
    /// makes no attempts, so the last one alone may be outdated.
    /// </summary>
    public bool IsInForce => _wasLastAttemptPutOff && MustWait;

    private bool MustWait => _wasSlowInEarlierBoot && IsProcessorSlow;

    public void OnStarted(Started started, TimeSpan fenceLoopWindow, Effects effects)
    {
        _boot = started.Boot;
        _storedRecord = started.Records.OfType<SlowBoot>().SingleOrDefault();
        _wasSlowInEarlierBoot = _storedRecord is not null && _storedRecord.Boot != _boot;
        if (_wasSlowInEarlierBoot) effects.After(fenceLoopWindow, new ArmingDue());
    }

    public void OnWindowPassed() => _wasSlowInEarlierBoot = false;

    /// <summary>Returns whether to arm the watchdog now. Stores for the next boot whether the node is slow.</summary>
    public bool MayArm(int protocolLevel, Effects effects)
    {
        var record = IsProcessorSlow && protocolLevel >= FeatureLevel.SlowBoots ? new SlowBoot(_boot) : null;
        if (record != _storedRecord)
        {
            if (record is null) effects.Delete(new RecordRange(SlowBoot.Wire.Tag, First: 0, Last: 0));
            else effects.Write(record);
            _storedRecord = record;
        }

        _wasLastAttemptPutOff = MustWait;
        return !MustWait;
    }
}

/// <summary>Records that the processor was slow when the node last was to arm its watchdog.</summary>
/// <param name="Boot">The id of the machine's boot in which that was so.</param>
[Wire(15, 34), Since(FeatureLevel.SlowBoots)]
internal sealed partial record SlowBoot([Max(255)] string Boot) : Record;

/// <summary>The timer that ends an <see cref="ArmingDelay"/>.</summary>
internal sealed record ArmingDue : Alarm;
