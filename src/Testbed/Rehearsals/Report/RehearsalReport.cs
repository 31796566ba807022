using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>
/// Derives what all output formats of a rehearsal share: the verdict, and which services are shown first and which are
/// folded away.
/// </summary>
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
                .Union(rehearsal.Swarm.Failures.SelectMany(each => each.Lines)),
        ];
        UnusedAcceptances = [.. accepted.All.Except(Failures.SelectMany(accepted.FindAcceptances))];
        var all = rehearsal.Cluster.Services;
        var auxiliary = AuxiliaryServices.Find(all);
        // Folding must not hide a failure that no other service shows.
        var shownFailures = all.Except(auxiliary).SelectMany(FailurePatternOf).ToHashSet();
        Auxiliary =
            [.. all.Where(each => auxiliary.Contains(each) && FailurePatternOf(each).All(shownFailures.Contains))];
        // Rank one service of each failure pattern first, or hundreds that fail alike would hide the one that differs.
        // Services without a failure have an empty pattern, and come last.
        var ranked = from service in all.Except(Auxiliary)
                     group service by string.Join(' ', FailurePatternOf(service)) into samePattern
                     from each in samePattern.OrderByDescending(
                         candidate => Rows[candidate].Max(row => row.WorstDowntime)).Index()
                     orderby samePattern.Key == "", each.Index
                     select each.Item;
        MainServices = [.. ranked.Take(MaxMainServices).OrderBy(each => each.Index)];
        FurtherServices = [.. all.Except(Auxiliary).Except(MainServices)];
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

    /// <summary>The rows with their worst runs, with those that most deserve a timeline first.</summary>
    public IEnumerable<(RehearsalRow Row, Outage Worst)> Ranked =>
        from row in Rehearsal.Rows
        from worst in new[] { row.WorstOutage }.OfType<Outage>()
        orderby MainServices.Contains(row.Service) descending, Fails(row) descending, worst.Severity descending
        select (row, worst);

    /// <summary>Returns whether the row has a failure that the user has not accepted.</summary>
    public bool Fails(RehearsalRow row) => !FailureLine.FromRow(row).All(Accepted.Covers);

    public bool IsAccepted(RehearsalRow row) => row.HasFailed && !Fails(row);

    public bool IsAccepted(SwarmFailure failure) => failure.Lines.All(Accepted.Covers);

    public string ResultOf(RehearsalRow row) => row.Result + (IsAccepted(row) ? " (accepted)" : "");

    /// <summary>Returns the faults under which a service fails. Services with equal patterns fail alike.</summary>
    private IEnumerable<(string Fault, bool IsUnsafe)> FailurePatternOf(RehearsedService service) =>
        from line in Rows[service].Where(Fails).SelectMany(FailureLine.FromRow)
        select (line.Fault, line.Outcome == FailureLine.Unsafe);
}
