using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Tells when a lost node has certainly been reset by its watchdog (paper 4.4.3). For that it measures how long the
/// node has been unable to feed the watchdog, across changes of view and coordinator
/// (scenario <c>restarts-of-another-node-do-not-hold-up-a-watchdog</c>).
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>A node may feed its watchdog only while it has a lease, which a majority of the members must grant.</item>
/// <item>A member grants no lease to a node outside its view.</item>
/// <item>
/// So each member measures how long the lost node has been outside its views. That time is the member's "count". The
/// member reports its count to the others in each new view.
/// </item>
/// <item>
/// The lost node has been reset once the counts show that no majority can have granted it a lease within the watchdog's
/// timeout. If the node has a poison pill, the pill must also be older than that timeout.
/// </item>
/// </list>
/// <para>
/// If the view has no electorates (stored quorum rules, such as a witness or zones), there is one count for each
/// member. A member can vouch only for itself, because the others may have been in a view with the lost node meanwhile.
/// </para>
/// <para>
/// With electorates, a quorum need not overlap every earlier quorum, so the lost node may have got leases elsewhere.
/// There is then a single count for the whole cluster, which each member keeps under its own index. The count begins
/// once all members of a quorate view have installed that view, which ends all older leases. It continues as long as
/// quorate views follow each other directly
/// (scenario <c>a-long-absence-does-not-shorten-the-wait-for-a-watchdog</c>).
/// </para>
/// <para>Time is counted in timer periods, so that a briefly wrong clock does not shorten the wait.</para>
/// </remarks>
internal sealed class AbsenceTracker(NodeId self, ClusterConfiguration configuration)
{
    private readonly List<Absence> _absences = [];

    // Reports that arrived before their view was installed: the latest from each member about each node.
    private readonly List<(NodeId From, AbsenceReport Report)> _earlyReports = [];
    private View? _view;

    // With electorates: the last view that was quorate.
    private ViewId _lastQuorateView;
    private long _lastTimerId;

    public void ApplyConfiguration(ClusterConfiguration next) => configuration = next;

    /// <summary>
    /// Starts a count for each newly lost node that has a watchdog, drops the counts that no longer apply, and reports
    /// the remaining ones to the members of the new view.
    /// </summary>
    public void OnView(View view, NodeSet knownOff, Effects effects)
    {
        if (view.Id == _view?.Id || view.Level < FeatureLevel.AbsenceReports || view.Remotes.Contains(self)) return;

        // Restart the counts when the votes change (Votes is their hash). Since the counts began, the node may have got
        // a lease from a majority of the old votes, and such a majority need not overlap a majority of the new ones.
        if (view.Votes != _view?.Votes) _absences.Clear();

        // With electorates, also restart them unless this view directly follows a quorate one. view.After is the packed
        // id of the preceding view, or zero if another view may have come between the two.
        var followsQuorateView = _view?.Id == _lastQuorateView && view.After == _lastQuorateView.Packed;
        if (view.Electorates is not null && !followsQuorateView)
            foreach (var absence in _absences)
            {
                absence.IsCounting = false;
                absence.TimeWithoutLease[self.Index] = TimeSpan.Zero;
            }

        _view = view;
        var lost = configuration.AllNodes - view.Nodes - knownOff;
        // Drop the counts of nodes that are back or known off, and of those for which a newer incarnation is known.
        _absences.RemoveAll(each => !lost.Contains(each.Node) || each.Incarnation != view.LastLifeOf(each.Node));
        foreach (var node in lost)
            if (FindAbsence(node) is null && configuration.FindWatchdog(node) is { } device)
            {
                _lastTimerId++;
                _absences.Add(new Absence(_lastTimerId, node, view.LastLifeOf(node), device));
                effects.After(WatchdogTimes.Of(device).Period, new AbsenceDue(_lastTimerId));
            }

        foreach (var absence in _absences)
        {
            absence.ReportingMembers = NodeSet.Empty;
            SendReport(absence, effects);
        }

        var earlyReports = _earlyReports.ToArray();
        _earlyReports.Clear();
        foreach (var (from, report) in earlyReports) OnReport(from, report);
    }

    /// <summary>With electorates, starts the counts once all members have installed the quorate view.</summary>
    public void OnQuorate(bool isInstalledByAll, Effects effects)
    {
        if (_view?.Electorates is null) return;
        _lastQuorateView = _view.Id;
        foreach (var absence in _absences)
        {
            if (!isInstalledByAll || absence.IsCounting) continue;
            // Start a fresh period now, so that a failover takes no longer than with a majority quorum.
            absence.IsCounting = true;
            _lastTimerId++;
            absence.TimerId = _lastTimerId;
            effects.After(WatchdogTimes.Of(absence.Device).Period, new AbsenceDue(_lastTimerId));
        }
    }

    /// <summary>Merges a member's count. A report for a view that is not installed yet waits for that view.</summary>
    public void OnReport(NodeId from, AbsenceReport report)
    {
        if (_view is null || report.View.CompareTo(_view.Id) > 0)
        {
            _earlyReports.RemoveAll(each => each.From == from && each.Report.Node == report.Node);
            _earlyReports.Add((from, report));
        }
        else if (report.View == _view.Id && FindAbsence(report.Node) is { } absence)
        {
            var reportedTime = absence.BackdateToPeriodStart(report.WithoutLease);
            if (_view.Electorates is null)
            {
                absence.ReportingMembers += from;
                absence.TimeWithoutLease[from.Index] = reportedTime;
            }
            else if (reportedTime > absence.TimeWithoutLease[self.Index])
            {
                // With electorates any member's count is valid for the whole cluster, so adopt the longest.
                absence.IsCounting = true;
                absence.TimeWithoutLease[self.Index] = reportedTime;
            }
            if (report.HasPill) absence.RecordPillAge(report.PillAge);
        }
    }

    /// <summary>
    /// Records that this node has written the poison pill for an incarnation, on the disk that the target reads.
    /// </summary>
    public void OnPillWritten(NodeId node, ulong incarnation, Effects effects)
    {
        if (FindAbsence(node) is not { PillAge: null } absence || incarnation < absence.Incarnation) return;
        absence.RecordPillAge(TimeSpan.Zero);
        SendReport(absence, effects);
    }

    /// <summary>Adds one period to the counts for a lost node.</summary>
    /// <param name="isQuorate">
    /// Without quorum only this node's count advances, because the other members may have moved to a view with the
    /// node.
    /// </param>
    public void OnPeriodElapsed(AbsenceDue due, NodeSet knownOff, bool isQuorate, Effects effects)
    {
        _absences.RemoveAll(each => knownOff.Contains(each.Node));
        if (_absences.Find(each => each.TimerId == due.Id) is not { } absence) return;
        var period = WatchdogTimes.Of(absence.Device).Period;
        if (_view?.Electorates is null || absence.IsCounting)
        {
            var countingMembers = (isQuorate ? absence.ReportingMembers : NodeSet.Empty) + self;
            foreach (var member in countingMembers) absence.TimeWithoutLease[member.Index] += period;
        }

        absence.PillAge += period;
        effects.After(period, due);
    }

    /// <summary>Whether the node's watchdog has certainly reset it.</summary>
    /// <param name="armedTimeout">
    /// The timeout that the node has reported. It is used if it is longer than the configured one.
    /// </param>
    public bool HasBeenReset(NodeId node, TimeSpan armedTimeout = default)
    {
        if (FindAbsence(node) is not { Device: var device } absence) return false;
        var timeout = armedTimeout > device.Timeout ? armedTimeout : device.Timeout;
        if (device.IsPoisonPill && (absence.PillAge ?? TimeSpan.Zero) < timeout) return false;
        if (_view?.Electorates is not null) return absence.TimeWithoutLease[self.Index] >= timeout;

        // Without electorates, the members that may have granted a lease within the timeout must be too few for one.
        var withoutRecentGrant =
            (absence.ReportingMembers + self).Where(member => absence.TimeWithoutLease[member.Index] >= timeout);
        var mayHaveGranted = configuration.MemberNodes - withoutRecentGrant;
        var votes = new Votes(configuration.Nodes);
        var isNeverReconfigured = configuration.Agreed.Number == 0;
        if (isNeverReconfigured) return !votes.IsMajority(mayHaveGranted);

        // Counts that were made under other votes prove nothing about a majority of the configured votes.
        var doesViewUseConfiguredVotes = _view?.Votes == VoteChange.HashOf(configuration);
        if (!doesViewUseConfiguredVotes) return false;

        // With two-node, one node has quorum alone, so the true majority that is demanded below cannot be required.
        if (PairRules.HalfHasQuorum(configuration)) return !votes.IsMajority(mayHaveGranted);

        // After a reconfiguration, the lost node may count its grants by the previous or the next votes. If only half
        // of the current votes have stopped granting, the rest may still be a majority by those other votes. So more
        // than half must have stopped.
        return votes.IsMajority(configuration.MemberNodes - mayHaveGranted);
    }

    private Absence? FindAbsence(NodeId node) => _absences.Find(each => each.Node == node);

    private void SendReport(Absence absence, Effects effects)
    {
        Invariant.That(_view is not null && !_view.Contains(absence.Node));
        // A new pill has a negative age, because ages are backdated to the start of the period.
        var pillAge = absence.PillAge is { Ticks: > 0 } age ? age : TimeSpan.Zero;
        effects.Send(
            _view.Nodes - _view.Remotes - self,
            new AbsenceReport(
                _view.Id, absence.Node, absence.TimeWithoutLease[self.Index], absence.PillAge is not null, pillAge));
    }

    /// <summary>
    /// The counts for one lost node. All times are lower bounds, as of the start of the current period.
    /// </summary>
    private sealed record Absence(long TimerId, NodeId Node, ulong Incarnation, FencingDevice Device)
    {
        /// <summary>Identifies the current timer.</summary>
        public long TimerId { get; set; } = TimerId;

        /// <summary>
        /// With electorates: the count has begun, because no view can grant the node a lease any more.
        /// </summary>
        public bool IsCounting { get; set; }

        /// <summary>
        /// The time for which each member has granted no lease. Valid for this node and the
        /// <see cref="ReportingMembers"/>.
        /// </summary>
        public TimeSpan[] TimeWithoutLease { get; } = new TimeSpan[NodeSet.Capacity];

        /// <summary>The members that have reported in this view.</summary>
        public NodeSet ReportingMembers { get; set; }

        /// <summary>The age of the node's poison pill; null until one is known to be written.</summary>
        public TimeSpan? PillAge { get; set; }

        /// <summary>
        /// Converts a duration measured now into a lower bound as of the start of the current period.
        /// </summary>
        public TimeSpan BackdateToPeriodStart(TimeSpan duration) => duration - WatchdogTimes.Of(Device).Period;

        /// <summary>Records an age that was measured now, unless a greater one is known.</summary>
        public void RecordPillAge(TimeSpan age)
        {
            if (PillAge is null || PillAge < BackdateToPeriodStart(age)) PillAge = BackdateToPeriodStart(age);
        }
    }
}
