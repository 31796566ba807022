using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Finds members whose wall clocks differ, because skew shifts date rules and confuses logs. The result is only a
/// warning, and no decision depends on it.
/// </summary>
/// <remarks>
/// The coordinator, which the code also calls the head of the view, works in rounds:
/// <list type="number">
/// <item>It reads its own clock, and sends <c>ClockWanted</c> with the offsets that earlier rounds have found.</item>
/// <item>Each member stores these offsets, reads its clock, and answers with a <c>ClockReport</c>.</item>
/// <item>The coordinator records the member's offset from its own clock, unless the answer was too slow.</item>
/// </list>
/// </remarks>
internal sealed class ClockComparison(ManagerView view)
{
    private const long ToleratedSeconds = 5;

    /// <summary>The error of a reading: dates have whole seconds, and an answer takes up to one more.</summary>
    private const long MeasurementErrorSeconds = 2;

    private static readonly FindingKind ClockSkewFinding = new(
        "clock-skew", "finds a clock skew: {peer} is {seconds} s {direction} {reference}; {remedy}",
        "synchronize the clocks by NTP");

    private static readonly TimeSpan MaxRoundTrip = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RoundInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(3);

    // By node: how many seconds its clock is ahead of the head's.
    private readonly SortedDictionary<NodeId, long> _offsets = [];

    // The current round: its number, and the monotonic time and wall-clock date at which it began.
    private (long Number, Instant At, long Date) _round;
    private bool _isEnabled;

    /// <summary>
    /// The clock skew warnings. The median clock is the reference, so that one wrong clock is blamed rather than all
    /// the others.
    /// </summary>
    public IEnumerable<Finding> Findings
    {
        get
        {
            var sortedOffsets =
                _offsets.Where(each => view.Members.Contains(each.Key)).OrderBy(each => each.Value).ToList();
            foreach (var (node, offset) in sortedOffsets)
            {
                var median = sortedOffsets[sortedOffsets.Count / 2];
                var skew = offset - median.Value;
                if (Math.Abs(skew) <= ToleratedSeconds) continue;
                yield return ClockSkewFinding.About(
                    view.Configuration.NameOf(node), $"{Math.Abs(skew)}", skew > 0 ? "ahead of" : "behind",
                    view.Configuration.NameOf(median.Key));
            }
        }
    }

    /// <summary>
    /// Forgets departed nodes and schedules a round. The delay lets the members install the view first.
    /// </summary>
    public void RestartRounds(Effects effects)
    {
        foreach (var node in _offsets.Keys.Where(each => !view.Members.Contains(each)).ToList()) _offsets.Remove(node);
        if (!_isEnabled) return;
        _round.Number++;
        effects.After(MaxRoundTrip, new ClockRoundDue(_round.Number));
    }

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case ClockComparisonWanted when !_isEnabled:
                OnClockComparisonWanted(effects);
                break;
            case ClockRoundDue due when due.After == _round.Number:
                StartRound(input.Now, due.Date, effects);
                break;
            case ClockWanted request when view.IsFromCoordinator(input.From, request.View):
                OnClockRequest(request, effects);
                break;
            case ClockReadDue due when due.View == view.Id:
                OnClockRead(due, effects);
                break;
            case ClockReport report
                when view.IsReportToThisHead(input.From, report.View) && report.Round == _round.Number:
                if (input.Now - _round.At <= MaxRoundTrip) RecordOffset(input.From, report.Date - _round.Date, effects);
                break;
        }
    }

    private void OnClockComparisonWanted(Effects effects)
    {
        _isEnabled = true;
        RestartRounds(effects);
    }

    private void OnClockRequest(ClockWanted request, Effects effects)
    {
        _offsets.Clear();
        // The wire format has no negative numbers here, so each offset is split into Ahead and Behind.
        foreach (var each in request.Offsets) _offsets[each.Node] = each.Ahead - each.Behind;
        // A component cannot read the wall clock, but the host sets the date on a DatedAlarm when it fires.
        effects.After(TimeSpan.Zero, new ClockReadDue(request.View, request.Round));
    }

    private void OnClockRead(ClockReadDue due, Effects effects)
    {
        var date = Math.Clamp(due.Date, 0, Lifetime.LastDate);
        effects.Send(view.Coordinator, new ClockReport(due.View, due.Round, date));
    }

    /// <summary>On the head of the view: asks the members for their clocks, and sends the known offsets.</summary>
    private void StartRound(Instant now, long date, Effects effects)
    {
        // Clock comparison came with the same protocol level as countdowns.
        var isLevelTooLow = view.Current?.Level < FeatureLevel.Countdowns;
        if (!view.IsHead || isLevelTooLow || view.Members.Count == 1) return;
        _round = (_round.Number + 1, now, Math.Clamp(date, 0, Lifetime.LastDate));
        // If this node's own offset is not zero, the offsets came from an earlier head, and are relative to its clock.
        if (_offsets.GetValueOrDefault(view.Self) != 0) _offsets.Clear();
        _offsets[view.Self] = 0;
        var offsets =
            _offsets.Select(entry => new ClockOffset(entry.Key, Math.Max(0, entry.Value), Math.Max(0, -entry.Value)));
        effects.Send(view.Members - view.Self, new ClockWanted(view.Id, _round.Number, [.. offsets]));
        var unmeasured = view.Members.Where(node => !_offsets.ContainsKey(node));
        effects.After(unmeasured.IsEmpty ? RoundInterval : RetryInterval, new ClockRoundDue(_round.Number));
    }

    /// <summary>
    /// Records a node's offset. A change within the measurement error is ignored, so that noise does not alter the text
    /// of a warning. After a real change, the next round starts early, to share the new offset with the members.
    /// </summary>
    private void RecordOffset(NodeId node, long offset, Effects effects)
    {
        if (_offsets.TryGetValue(node, out var previousOffset)
            && Math.Abs(offset - previousOffset) <= MeasurementErrorSeconds) return;
        _offsets[node] = Math.Abs(offset) <= MeasurementErrorSeconds ? 0 : offset;
        effects.After(MaxRoundTrip, new ClockRoundDue(_round.Number));
    }
}

/// <summary>Enables the comparison: from now on this node compares the clocks whenever it heads a view.</summary>
internal sealed record ClockComparisonWanted : Event;

/// <summary>The timer for the next round.</summary>
/// <param name="After">The number of the round that set the timer. The timer is stale in any later round.</param>
internal sealed record ClockRoundDue(long After) : DatedAlarm;

/// <summary>A timer without delay, by which a member reads its wall clock to answer a request.</summary>
internal sealed record ClockReadDue(ViewId View, long Round) : DatedAlarm;

/// <summary>
/// By how many seconds the wall clock of a node differs from that of the head of its view. At most one of <c>Ahead</c>
/// and <c>Behind</c> is above zero.
/// </summary>
[Wire]
internal readonly partial record struct ClockOffset(
    NodeId Node, [Max(Lifetime.LastDate)] long Ahead, [Max(Lifetime.LastDate)] long Behind);

/// <summary>The head of a view asks for a <see cref="ClockReport"/>, and shares the offsets that it knows.</summary>
[Wire(7, 37), Since(FeatureLevel.Countdowns)]
internal sealed partial record ClockWanted(
    ViewId View, long Round, [Max(NodeSet.Capacity)] IReadOnlyList<ClockOffset> Offsets) : Message
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>The sender's wall clock, in seconds since 1970.</summary>
[Wire(7, 38), Since(FeatureLevel.Countdowns)]
internal sealed partial record ClockReport(ViewId View, long Round, [Max(Lifetime.LastDate)] long Date) : Message
{
    public override Channel Channel => Channel.Repeated;
}
