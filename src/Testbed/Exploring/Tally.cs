using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Accumulates the results of the runs of one scenario. A seed may have many runs, because a search can try several
/// orders of events for it. A choice point is a moment in a run at which the search picks one of these orders.
/// Tallies can be merged in any order, so a test campaign that is split over several machines gives the same totals as
/// on a single machine.
/// </summary>
/// <param name="Digest">The hash of the scenario file.</param>
internal sealed record Tally(string File, string Name, string Digest, Outcome Outcome)
{
    public List<ClaimTally> Claims { get; } = [];

    /// <summary>
    /// The results for each limit that the scenario sets on a metric. <c>Repeat</c> is the command that reproduces the
    /// seed with the worst value.
    /// </summary>
    public List<(LimitTally Counts, string Repeat)> Limits { get; } = [];

    /// <summary>The failed and undecided seeds, grouped by claim and kind of failure.</summary>
    public FailureGroups Groups { get; } = new();

    /// <summary>Counts the runs in which an exemption kept an invariant from being demanded.</summary>
    public ExcusedRuns Excused { get; } = new();

    public RemarkTally Remarks { get; } = new();

    public IReadOnlyList<ReportedRemark> ReportedRemarks => Remarks.GetReportable(Runs);

    public int BrokenLimits => Limits.Count(limit => limit.Counts.IsBroken);

    public long Seeds { get; private set; }

    /// <summary>The number of seeds for which the search tried every order within its bounds.</summary>
    public long ExhaustedSeeds { get; private set; }

    /// <summary>
    /// The number of seeds whose depth-first search met no choice point. The single run of such a seed shows no more
    /// than an ordinary run.
    /// </summary>
    public long SeedsWithoutChoice { get; set; }

    /// <summary>The largest number of choice points in one run.</summary>
    public long MaxChoicePoints { get; set; }

    public long Runs { get; private set; }

    public long Failed { get; private set; }

    public long Undecided { get; private set; }

    /// <summary>The number of runs that ended with an internal error of Ocf.</summary>
    public long Bugs { get; private set; }

    /// <summary>The number of runs that passed.</summary>
    public long Passed => Runs - Failed - Undecided - Bugs;

    public long Events { get; private set; }

    public TimeSpan VirtualTime { get; private set; }

    /// <summary>
    /// The sum of the hashes of all runs. A sum does not depend on the order in which runs are added.
    /// </summary>
    public ulong Hash { get; private set; }

    /// <summary>Adds the result of one run.</summary>
    /// <param name="reproduceCommand">The command that reproduces the run.</param>
    /// <param name="index">The zero-based index of the run among those of its seed.</param>
    /// <param name="trace">The run's choices, if they are to be kept should it fail.</param>
    public void Add(ulong seed, long index, RunResult run, string reproduceCommand, RunTrace? trace = null)
    {
        Runs++;
        Events += run.Events;
        VirtualTime += run.VirtualTime;
        Hash = unchecked(Hash + StableHash.Mix(StableHash.Mix(seed, (ulong)index), run.TraceHash));
        Groups.Add(run);
        Remarks.Add(seed, run.Verdict, run.Remarks);
        var claims = SimulatedRun.ToClaimOutcomes(run);
        Excused.Add(claims.Select(claim => claim.Invariant));
        if (run.Bug != "") Bugs++;
        else if (run.Verdict == Verdict.Failed) Failed++;
        else if (run.Verdict == Verdict.Undecided) Undecided++;
        foreach (var claim in claims)
        {
            var failure = new FoundFailure(
                seed, index, JsonText.ToSeconds(claim.At), claim.Failure?.ToString().ToLowerInvariant() ?? "",
                claim.Explanation, reproduceCommand)
            {
                Trace = trace,
                Status = claim.Status,
            };
            var claimTally = GetOrAddClaim(claim.Id, claim.Kind, claim.Text, claim.Line);
            claimTally.Add(claim.Verdict, claim.Seen, failure);
            claimTally.Judgements.Add(seed, claim.Invariant);
        }

        // A bug of Ocf itself is listed as the failure of a pseudo-claim.
        if (run.Bug == "") return;
        var bug = new FoundFailure(
            seed, index, JsonText.ToSeconds(run.VirtualTime), Kind: "", run.Bug.Split('\n')[0], reproduceCommand)
        {
            Trace = trace,
        };
        GetOrAddClaim(ClaimTally.Bug, ClaimTally.Bug, "Ocf itself goes on", line: 0)
            .Add(Verdict.Failed, seen: true, bug);
    }

    /// <summary>Records that the search has finished the single seed of this tally.</summary>
    /// <param name="exhausted">Whether the search has tried every order within its bounds.</param>
    public void EndSeed(bool exhausted)
    {
        Seeds++;
        if (exhausted && MaxChoicePoints == 0) SeedsWithoutChoice++;
        else if (exhausted) ExhaustedSeeds++;
    }

    /// <summary>Merges another tally of the same scenario into this one.</summary>
    public void Add(Tally other)
    {
        AddCounts(
            other.Seeds, other.ExhaustedSeeds, other.Runs, other.Failed, other.Undecided, other.Bugs, other.Events,
            other.VirtualTime, other.Hash);
        foreach (var claim in other.Claims)
        {
            var claimTally = GetOrAddClaim(claim.Id, claim.Kind, claim.Text, claim.Line);
            claimTally.Add(claim.Failed, claim.Undecided, claim.Seen, claim.Failures);
            claimTally.Judgements.Add(claim.Judgements);
        }

        SeedsWithoutChoice += other.SeedsWithoutChoice;
        MaxChoicePoints = Math.Max(MaxChoicePoints, other.MaxChoicePoints);
        AddLimits(other.Limits);
        Groups.Add(other.Groups);
        Excused.Add(other.Excused);
        Remarks.Add(other.Remarks);
    }

    /// <summary>
    /// Merges each limit into the entry at the same position, and keeps the command of the worst seed.
    /// </summary>
    /// <param name="limits">In the order of the scenario file.</param>
    public void AddLimits(IEnumerable<(LimitTally Counts, string Repeat)> limits)
    {
        foreach (var (i, (counts, reproduceCommand)) in limits.Index())
        {
            if (i == Limits.Count)
            {
                Limits.Add((counts, reproduceCommand));
                continue;
            }

            var sum = Limits[i].Counts.Plus(counts);
            var hasWorstSeed = counts.Count > 0 && sum.WorstSeed == counts.WorstSeed;
            Limits[i] = (sum, hasWorstSeed ? reproduceCommand : Limits[i].Repeat);
        }
    }

    public void AddCounts(
        long seeds, long exhausted, long runs, long failed, long undecided, long bugs, long events,
        TimeSpan virtualTime, ulong hash)
    {
        Seeds += seeds;
        ExhaustedSeeds += exhausted;
        Runs += runs;
        Failed += failed;
        Undecided += undecided;
        Bugs += bugs;
        Events += events;
        VirtualTime += virtualTime;
        Hash = unchecked(Hash + hash);
    }

    /// <summary>
    /// Finds or adds the tally of a claim. The entry for bugs always stays last, no matter when the first bug is found.
    /// </summary>
    public ClaimTally GetOrAddClaim(string id, string kind, string text, int line)
    {
        foreach (var claim in Claims)
            if (claim.Id == id)
                return claim;
        var added = new ClaimTally(id, kind, text, line);
        var isLastEntryForBugs = Claims.Count > 0 && Claims[^1].Kind == ClaimTally.Bug;
        Claims.Insert(isLastEntryForBugs ? Claims.Count - 1 : Claims.Count, added);
        return added;
    }
}
