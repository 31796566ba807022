using Ocf.Kernel;
using Ocf.Monitoring;
using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>
/// Compares successive snapshots, and creates entries (<see cref="Change"/>) for the monitor's feed of changes. It
/// tracks two verdicts: the cluster's health, and the forecast, which says whether the services would survive the
/// failure of one node. A new verdict is reported only after it has "settled", that is, lasted for some time.
/// </summary>
internal sealed class VerdictChanges(TimeProvider time)
{
    private const string NoOutageText = "no service is lost if one node fails";

    /// <summary>How long a new verdict must last to be reported, so that a quick move raises no alert.</summary>
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(3);

    /// <summary>
    /// How long an unknown forecast must last to be reported. It is unknown during each action and while it is
    /// recomputed.
    /// </summary>
    private static readonly TimeSpan UnknownForecastTime = TimeSpan.FromMinutes(1);

    // Start from the healthy verdicts, so that a cluster that is healthy at the start is not reported.
    private readonly Topic _health = new() { ReportedKey = HealthLevel.Ok.ToLowerName() };
    private readonly Topic _forecast = new() { ReportedKey = NoOutageText };

    /// <summary>
    /// Whether a verdict has just begun to differ from the reported one, and will be reported if that lasts.
    /// </summary>
    public bool IsSettling => HasRecentlyChanged(_health) || HasRecentlyChanged(_forecast);

    /// <summary>
    /// Restores the reported verdict from a feed entry, so that a restart neither repeats it nor misses its end.
    /// </summary>
    public void Restore(Change change)
    {
        if (change.Kind == ChangeKind.HealthChanged) _health.ReportedKey = ComparisonKeyOf(change);
        if (change.Kind == ChangeKind.ForecastChanged) _forecast.ReportedKey = ComparisonKeyOf(change);
    }

    /// <summary>
    /// Returns the verdict changes to report. Returns none while the node does not answer, which is reported
    /// separately.
    /// </summary>
    public IReadOnlyList<Change> Observe(Snapshot snapshot)
    {
        if (!snapshot.IsAnswering)
        {
            _health.DiffersSince = null;
            _forecast.DiffersSince = null;
            return [];
        }

        var verdict = snapshot.EvaluateHealth();
        var isForecastKnown = snapshot.Forecast != SurvivalVerdict.Unknown;
        var health = CreateChange(
            snapshot, ChangeKind.HealthChanged, verdict.Level, verdict.Findings.Count,
            $"the cluster's health is "
            + $"{verdict.Level.ToLowerName()}{(verdict.Summary == "" ? "" : ": ")}{verdict.Summary}");
        var outageCount = snapshot.Survival.Count(each => each.Verdict == SurvivalVerdict.Outage);
        var forecast = CreateChange(
            snapshot, ChangeKind.ForecastChanged, snapshot.Forecast, outageCount, DescribeForecast(snapshot));

        // A forecast of an outage causes a health warning. While the forecast is recomputed it is unknown, so the
        // warning disappears and the health looks OK, although the warning will probably return. In that case wait as
        // long as for an unknown forecast before reporting that the health is OK.
        var mayWarningReturn =
            !isForecastKnown && verdict.Level == HealthLevel.Ok && _forecast.ReportedKey != NoOutageText;
        var isForecastComplete =
            isForecastKnown && snapshot.Survival.All(each => each.Verdict != SurvivalVerdict.Unknown);
        return
        [
            .. ReportIfSettled(_health, health, mayWarningReturn ? UnknownForecastTime : SettleTime),
            .. ReportIfSettled(_forecast, forecast, isForecastComplete ? SettleTime : UnknownForecastTime),
        ];
    }

    /// <summary>
    /// Returns the text that is compared to detect a change. Normally that is the state, such as "ok". For a known
    /// forecast it is the whole text, so that different nodes or causes count as a change too.
    /// </summary>
    private static string ComparisonKeyOf(Change change) =>
        change is { Kind: ChangeKind.ForecastChanged, State: not "unknown" } ? change.Text : change.State;

    private static string DescribeForecast(Snapshot snapshot) => snapshot.Forecast switch
    {
        SurvivalVerdict.Survives => NoOutageText,
        SurvivalVerdict.Outage => string.Join("; ",
            from node in snapshot.Survival
            from outage in node.Outages
            select $"a failure of {node.Node} would lose {outage.Services} "
                + $"{(outage.Services == 1 ? "service" : "services")} ({outage.Reason})"),
        _ => "it is unknown what the next failure would lose: "
            + (snapshot.Survival.FirstOrDefault(each => each.WhyUnknown != "")?.WhyUnknown ?? "there is no forecast"),
    };

    /// <summary>
    /// Creates a feed entry. Its text is truncated as the monitor's journal on disk would truncate it, so that the text
    /// still compares equal when <see cref="Restore"/> gets it back after a restart.
    /// </summary>
    private static Change CreateChange(Snapshot snapshot, ChangeKind kind, Enum state, int count, string text)
    {
        // The converted bytes are discarded. The call only measures how many characters fit into the byte limit.
        System.Text.Unicode.Utf8.FromUtf16(text, stackalloc byte[WireBounds.Text], out var fittingLength, out _);
        var status = snapshot.Status;
        var localNode = status.Nodes.FirstOrDefault(each => each.Name == status.Details.Node);
        return new Change(
            kind, status.Details.Node, Subject: "", state.ToString().ToLowerInvariant(), text[..fittingLength],
            snapshot.TakenAt.ToUnixTimeMilliseconds(),
            snapshot.Inventory?.Incarnation ?? 0,
            NodeSequence: 0,
            status.View,
            status.IsQuorate, localNode.Number, count);
    }

    private bool HasRecentlyChanged(Topic verdictState) =>
        verdictState.DiffersSince is { } since && time.GetElapsedTime(since) <= SettleTime;

    /// <summary>
    /// Returns the change once the verdict has differed from the reported one for long enough. The time counts from the
    /// first difference, so flapping between two faults is reported.
    /// </summary>
    private Change[] ReportIfSettled(Topic verdictState, Change change, TimeSpan minDuration)
    {
        if (ComparisonKeyOf(change) == verdictState.ReportedKey) verdictState.DiffersSince = null;
        else verdictState.DiffersSince ??= time.GetTimestamp();
        if (verdictState.DiffersSince is not { } since || time.GetElapsedTime(since) < minDuration) return [];
        verdictState.ReportedKey = ComparisonKeyOf(change);
        verdictState.DiffersSince = null;
        return [change];
    }

    /// <summary>The last reported value of a verdict, and the timestamp since which it has differed, if so.</summary>
    private sealed class Topic
    {
        /// <summary>The comparison key of the last reported change. See <see cref="ComparisonKeyOf"/>.</summary>
        public required string ReportedKey { get; set; }

        /// <summary>The timestamp of the first difference. Null while the verdict equals the reported one.</summary>
        public long? DiffersSince { get; set; }
    }
}
