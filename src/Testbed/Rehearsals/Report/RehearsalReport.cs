using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>
/// Derives what all output formats of a rehearsal share: the verdict, and which services are shown first and which are
/// folded away.
/// </summary>
/// <remarks>
/// A row is the result of one fault for one service. A failure is accepted if the user has listed it as known, and then
/// does not fail the rehearsal. A service's failure pattern is the list of faults under which it fails.
/// </remarks>
internal sealed class RehearsalReport
{
    /// <summary>More services do not fit on a screen.</summary>
    private const int MaxMainServices = 20;

    public RehearsalReport(Rehearsal rehearsal, AcceptedFailures accepted)
    {
        Rehearsal = rehearsal;
        Accepted = accepted;
        Rows = rehearsal.Rows.ToLookup(row => row.Service);
        Failures =
        [
            .. rehearsal.Rows.SelectMany(FailureLine.FromRow)
                .Union(rehearsal.Swarm.Failures.SelectMany(each => each.FailureLines)),
        ];
        UnusedAcceptances = [.. accepted.All.Except(Failures.SelectMany(accepted.FindAcceptances))];
        var allServices = rehearsal.Cluster.Services;
        var auxiliary = AuxiliaryServices.Find(allServices);
        // An auxiliary service is one that no client uses. Fold it away only if the other services show all its
        // failures too.
        var shownFailures = allServices.Except(auxiliary).SelectMany(FailurePatternOf).ToHashSet();
        Auxiliary =
            [.. allServices.Where(
                each => auxiliary.Contains(each) && FailurePatternOf(each).All(shownFailures.Contains))];
        var ranked = RankServices(allServices.Except(Auxiliary));
        MainServices = [.. ranked.Take(MaxMainServices).OrderBy(each => each.Index)];
        FurtherServices = [.. allServices.Except(Auxiliary).Except(MainServices)];
    }

    public Rehearsal Rehearsal { get; }

    public AcceptedFailures Accepted { get; }

    public ILookup<RehearsedService, RehearsalRow> Rows { get; }

    /// <summary>All failures, whether accepted or not.</summary>
    public IReadOnlyList<FailureLine> Failures { get; }

    /// <summary>The accepted failures that did not occur.</summary>
    public IReadOnlyList<Acceptance> UnusedAcceptances { get; }

    /// <summary>The services that are shown first.</summary>
    public IReadOnlyList<RehearsedService> MainServices { get; }

    /// <summary>The other services that clients use. The HTML page collapses them.</summary>
    public IReadOnlyList<RehearsedService> FurtherServices { get; }

    /// <summary>The services that no client uses, and that show no failure of their own.</summary>
    public IReadOnlyList<RehearsedService> Auxiliary { get; }

    public IEnumerable<FailureLine> Unaccepted => Failures.Where(each => !Accepted.Covers(each));

    public bool Passes => !Unaccepted.Any();

    public string Verdict
    {
        get
        {
            if (Failures.Count == 0) return "Every service comes back after every rehearsed fault.";
            if (Passes)
                return $"Every service comes back, apart from {HumanFormat.Count(Failures.Count, "accepted failure")}.";
            if (Accepted.All.Count > 0)
                return $"Not accepted: {Rehearsal.FormatList(Unaccepted.Select(each => $"'{each}'"))}.";
            if (Failures.Any(each => each.Outcome == FailureLine.Unsafe))
                return "Some faults can destroy data in this cluster.";
            if (Failures.All(each => each.Outcome == FailureLine.TooSlow))
                return "Some faults cost more downtime than the limit.";
            if (Rehearsal.Rows.All(row => row.RecoversSafely))
                return "This cluster recovers from each fault, but not from several at once.";
            return "This cluster does not recover from every fault.";
        }
    }

    /// <summary>
    /// A caveat about the import's assumptions; empty if there are none. They matter because a device that cannot fence
    /// its nodes would reverse the verdict.
    /// </summary>
    public string AssumptionCaveat
    {
        get
        {
            var count = Rehearsal.Source.Remarks.Count(each => each.IsAssumption);
            return count > 0
                ? $"This rests on {HumanFormat.Count(count, "assumption")} of the import, listed below."
                : "";
        }
    }

    /// <summary>
    /// The rows that have an outage, each with its worst one. Those that most deserve a timeline come first: rows of
    /// main services, then rows that fail, and then the more severe.
    /// </summary>
    public IEnumerable<(RehearsalRow Row, Outage Worst)> RankedOutages =>
        from row in Rehearsal.Rows
        from worst in new[] { row.WorstOutage }.OfType<Outage>()
        orderby MainServices.Contains(row.Service) descending, HasUnacceptedFailure(row) descending,
            worst.Severity descending
        select (row, worst);

    /// <summary>Returns whether the row has a failure that the user has not accepted.</summary>
    public bool HasUnacceptedFailure(RehearsalRow row) => !FailureLine.FromRow(row).All(Accepted.Covers);

    public bool IsAccepted(RehearsalRow row) => row.HasFailed && !HasUnacceptedFailure(row);

    public bool IsAccepted(SwarmFailure failure) => failure.FailureLines.All(Accepted.Covers);

    public string ResultOf(RehearsalRow row) => row.ResultText + (IsAccepted(row) ? " (accepted)" : "");

    /// <summary>
    /// Orders services by how much they deserve to be shown: the worst service of each failure pattern, then the second
    /// worst of each, and so on. Otherwise hundreds that fail alike would hide the one that differs. Services without a
    /// failure come last.
    /// </summary>
    private IEnumerable<RehearsedService> RankServices(IEnumerable<RehearsedService> services) =>
        from service in services
        group service by string.Join(' ', FailurePatternOf(service)) into samePattern
        let hasNoFailure = samePattern.Key == ""
        let worstFirst = samePattern.OrderByDescending(candidate => Rows[candidate].Max(row => row.WorstDowntime))
        from ranked in worstFirst.Index()
        orderby hasNoFailure, ranked.Index
        select ranked.Item;

    /// <summary>Returns the faults under which a service fails. Services with equal patterns fail alike.</summary>
    private IEnumerable<(string Fault, bool IsUnsafe)> FailurePatternOf(RehearsedService service) =>
        from line in Rows[service].Where(HasUnacceptedFailure).SelectMany(FailureLine.FromRow)
        select (line.Fault, line.Outcome == FailureLine.Unsafe);
}
