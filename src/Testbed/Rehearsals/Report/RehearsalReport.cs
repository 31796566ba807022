namespace Ocf.Cli;

/// <summary>
/// Derives what all output formats of a rehearsal share: the verdict, and which services are shown first and which are
/// folded away.
/// </summary>
internal sealed class RehearsalReport
{
    /// <summary>More services do not fit on a screen.</summary>
    private const int MostLeading = 20;

    public RehearsalReport(Rehearsal rehearsal, AcceptedFailures accepted)
    {
        Rehearsal = rehearsal;
        Accepted = accepted;
        Rows = rehearsal.Rows.ToLookup(row => row.Service);
        Failures =
        [
            .. rehearsal.Rows.SelectMany(FailureLine.Of).Union(rehearsal.Swarm.Failures.SelectMany(each => each.Lines)),
        ];
        Unused = [.. accepted.All.Except(Failures.SelectMany(accepted.Covering))];
        var all = rehearsal.Cluster.Services;
        var auxiliary = AuxiliaryServices.Among(all);
        // Folding must not hide a failure that no other service shows.
        var shown = all.Except(auxiliary).SelectMany(PatternOf).ToHashSet();
        Auxiliary = [.. all.Where(each => auxiliary.Contains(each) && PatternOf(each).All(shown.Contains))];
        // Rank one service of each failure pattern first, or hundreds that fail alike would hide the one that differs.
        // Services without a failure have an empty pattern, and come last.
        var ranked = from service in all.Except(Auxiliary)
                     group service by string.Join(' ', PatternOf(service)) into same
                     from each in same.OrderByDescending(one => Rows[one].Max(row => row.Worst)).Index()
                     orderby same.Key == "", each.Index
                     select each.Item;
        Leading = [.. ranked.Take(MostLeading).OrderBy(each => each.Index)];
        Further = [.. all.Except(Auxiliary).Except(Leading)];
    }

    public Rehearsal Rehearsal { get; }

    public AcceptedFailures Accepted { get; }

    public ILookup<RehearsedService, RehearsalRow> Rows { get; }

    /// <summary>All failures, whether accepted or not.</summary>
    public IReadOnlyList<FailureLine> Failures { get; }

    /// <summary>The accepted failures that did not occur.</summary>
    public IReadOnlyList<Acceptance> Unused { get; }

    /// <summary>The services that are shown first.</summary>
    public IReadOnlyList<RehearsedService> Leading { get; }

    /// <summary>The other services that clients use. The HTML page collapses them.</summary>
    public IReadOnlyList<RehearsedService> Further { get; }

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
                return $"Every service comes back, apart from {Words.Count(Failures.Count, "accepted failure")}.";
            if (Accepted.All.Count > 0)
                return $"Not accepted: {Rehearsal.List(Unaccepted.Select(each => $"'{each}'"))}.";
            if (Failures.Any(each => each.Outcome == FailureLine.Unsafe))
                return "Some faults can destroy data in this cluster.";
            if (Failures.All(each => each.Outcome == FailureLine.TooSlow))
                return "Some faults cost more downtime than the limit.";
            if (Rehearsal.Rows.All(row => row.IsGood))
                return "This cluster recovers from each fault, but not from several at once.";
            return "This cluster does not recover from every fault.";
        }
    }

    /// <summary>
    /// A caveat about the import's assumptions; empty if there are none. They matter because a device that cannot fence
    /// its nodes would reverse the verdict.
    /// </summary>
    public string Proviso
    {
        get
        {
            var count = Rehearsal.Source.Remarks.Count(each => each.IsAssumption);
            return count > 0 ? $"This rests on {Words.Count(count, "assumption")} of the import, listed below." : "";
        }
    }

    /// <summary>The rows with their worst runs, with those that most deserve a timeline first.</summary>
    public IEnumerable<(RehearsalRow Row, Outage Worst)> Ranked =>
        from row in Rehearsal.Rows
        from worst in new[] { row.WorstOutage }.OfType<Outage>()
        orderby Leading.Contains(row.Service) descending, Fails(row) descending, worst.Severity descending
        select (row, worst);

    /// <summary>Returns whether the row has a failure that the user has not accepted.</summary>
    public bool Fails(RehearsalRow row) => !FailureLine.Of(row).All(Accepted.Covers);

    public bool IsAccepted(RehearsalRow row) => row.HasTrouble && !Fails(row);

    public bool IsAccepted(SwarmFailure failure) => failure.Lines.All(Accepted.Covers);

    public string ResultOf(RehearsalRow row) => row.Result + (IsAccepted(row) ? " (accepted)" : "");

    /// <summary>Returns the faults under which a service fails. Services with equal patterns fail alike.</summary>
    private IEnumerable<(string Fault, bool IsUnsafe)> PatternOf(RehearsedService service) =>
        from line in Rows[service].Where(Fails).SelectMany(FailureLine.Of)
        select (line.Fault, line.Outcome == FailureLine.Unsafe);
}
