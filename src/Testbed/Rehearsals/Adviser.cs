using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// The advice for one row of a rehearsal: a configuration change, and the row's result before and after it.
/// </summary>
/// <param name="After">The row's result with the change; null if there is no change, or it was not rehearsed.</param>
/// <param name="Change">The change as a sentence; null if no tried change helps.</param>
/// <param name="Rejected">The changes that were tried and did not help.</param>
internal sealed record Advice(RehearsalRow Before, RehearsalRow? After, string? Change, IReadOnlyList<string> Rejected)
{
    /// <summary>
    /// Whether the problem affects Pacemaker, Ocf or both; null if the input is a <c>cluster.yaml</c>.
    /// </summary>
    public Attribution? Attribution { get; init; }

    /// <summary>The shell commands that apply the change to the Pacemaker cluster.</summary>
    public IReadOnlyList<string> Commands { get; init; } = [];

    /// <summary>The parts of the change.</summary>
    public IReadOnlyList<Fix> Fixes { get; init; } = [];

    public string Remedy => Describe(Change, Rejected);

    public static string Describe(string? change, IReadOnlyList<string> rejected)
    {
        if (change is not null) return $"{char.ToUpperInvariant(change[0])}{change[1..]}.";
        if (rejected.Count == 0) return "The rehearsal knows no change to try for this.";
        return $"No tried change helps. Tried: {string.Join(" / ", rejected)}.";
    }
}

/// <summary>
/// Finds configuration changes that improve the bad rows of a rehearsal. It applies each candidate remedy, rehearses
/// the fault again, and advises the remedy if the result improves and no other fault gets worse.
/// </summary>
/// <remarks>
/// A row is the result of one fault for one service, over several seeds. Its <c>WorstOutage</c> is its worst run, or
/// null if the service never ran. That outage's <c>BlamedViolation</c> is the safety invariant that the service
/// violated, or null if it violated none. A row "recovers safely" if the service always came back and violated no
/// invariant. A remedy consists of fixes, each of which is one change of the configuration.
/// </remarks>
/// <param name="origin">The Pacemaker cluster that was imported; null if the input is a <c>cluster.yaml</c>.</param>
internal sealed class Adviser(
    RehearsedCluster cluster, IReadOnlyList<RehearsalRow> rows, RehearsalRunner runner, PacemakerOrigin? origin)
{
    /// <summary>
    /// The smallest reduction in downtime that is worth a change. The reduction must also be at least a third.
    /// </summary>
    public static readonly TimeSpan MinDowntimeGain = TimeSpan.FromSeconds(15);

    private readonly Remedies _remedies = new(cluster, origin);
    private readonly FindingAttributor? _attributor = origin is null ? null : new(origin, cluster);

    // Each cache saves a repeated translation or rehearsal of the same remedy.
    // The key is Remedy.Key.
    private readonly Dictionary<string, IReadOnlyList<string>> _commands = [];
    // The value is null if Ocf refuses the changed configuration.
    private readonly Dictionary<string, RehearsedCluster?> _changedClusters = [];
    private readonly Dictionary<string, bool> _isHarmless = [];

    /// <summary>
    /// Returns advice for the rows whose service never ran, failed, or was down for long. Rows with the same fault and
    /// cause are handled together, because one remedy may help them all.
    /// </summary>
    public List<Advice> Advise()
    {
        List<Advice> advice = [.. AdviseOnServicesThatNeverRan([.. rows.Where(row => row.WorstOutage is null)])];
        var problems = rows
            .Where(row => row.WorstOutage is not null && (row.HasFailed || row.WorstDowntime > MinDowntimeGain))
            .GroupBy(row => (row.Fault.Name, row.WorstOutage?.Cause, ViolatesInvariant(row)));
        advice.AddRange(problems.SelectMany(relatedRows => Advise([.. relatedRows])));
        return advice;
    }

    /// <summary>
    /// Returns a failure under random faults with its advice: the first harmless remedy with which it no longer occurs.
    /// </summary>
    public SwarmFailure Advise(SwarmFailure failure)
    {
        var rejected = new List<string>();
        foreach (var remedy in _remedies.ProposeForRandomFaults(failure.Service))
        {
            if (TryApplyRemedy(remedy) is not { } changed) continue;
            var swarm = new RehearsalSwarm(changed, runner.Seeds, cluster.SettleTime);
            var seeds = runner.Seeds.All().Union(failure.Seeds).ToList();
            runner.Run(swarm, seeds, seeds.Count, $"trying: {remedy.Text}");
            var isFailureGone = swarm.Failures.TrueForAll(each => each.Name != failure.Name);
            if (isFailureGone && IsHarmless(remedy, changed))
                return failure with
                {
                    Remedy =
                        $"{Advice.Describe(remedy.Text, rejected: [])} With that it happens in 0 of {swarm.Runs} runs.",
                    Change = remedy.Text,
                    Fixes = remedy.Fixes,
                    Attribution = _attributor?.Attribute(failure, remedy),
                    Commands = GetCommands(remedy),
                };
            rejected.Add(remedy.Text);
        }

        return failure with
        {
            Remedy = Advice.Describe(change: null, rejected),
            Attribution = _attributor?.Attribute(failure, remedy: null),
        };
    }

    private static bool ViolatesInvariant(RehearsalRow row) => row.WorstOutage?.BlamedViolation is not null;

    /// <summary>Advises on services that never ran. A remedy helps if it makes the service run.</summary>
    private IEnumerable<Advice> AdviseOnServicesThatNeverRan(List<RehearsalRow> neverRanRows)
    {
        List<Remedy> remedies = neverRanRows.Count == 0 ? [] : [.. _remedies.ProposeForOutage(neverRanRows)];
        return neverRanRows.Select(row =>
        {
            var helpful = remedies.Find(remedy => MakesServiceRun(remedy, row));
            // The remedies before the helpful one were tried in vain. If none helps, that is all of them.
            var rejected = remedies.TakeWhile(remedy => remedy != helpful).Select(remedy => remedy.Text);
            return CreateAdvice(row, after: null, helpful, rejected);
        });
    }

    private bool MakesServiceRun(Remedy remedy, RehearsalRow row) =>
        TryApplyRemedy(remedy) is { } changed && changed.RunningServices.Any(service => service.Id == row.Service.Id);

    /// <summary>
    /// Builds the advice for a row. A problem that only Ocf has gets no commands for the Pacemaker cluster.
    /// </summary>
    private Advice CreateAdvice(RehearsalRow before, RehearsalRow? after, Remedy? remedy, IEnumerable<string> rejected)
    {
        var attribution = _attributor?.Attribute(before, remedy);
        return new Advice(before, after, remedy?.Text, [.. rejected])
        {
            Attribution = attribution,
            Fixes = remedy?.Fixes ?? [],
            Commands = remedy is null || attribution?.Owner == FindingOwner.OnlyOcf ? [] : GetCommands(remedy),
        };
    }

    private IReadOnlyList<string> GetCommands(Remedy remedy)
    {
        if (origin is null) return [];
        if (_commands.TryGetValue(remedy.Key, out var cached)) return cached;
        var commands = new FixCommands(origin).Translate(remedy.Fixes);
        _commands[remedy.Key] = commands;
        return commands;
    }

    /// <summary>
    /// Tries the candidate remedies on the rows of one fault, and returns the advice for those rows. A row that a
    /// remedy helps is removed from <paramref name="unresolved"/>.
    /// </summary>
    private IEnumerable<Advice> Advise(List<RehearsalRow> unresolved)
    {
        var rejected = new List<string>();
        // First try the remedies that proved harmless for an earlier fault. They are probably advised already, and then
        // cost the administrator nothing more.
        var candidates =
            _remedies.ProposeForOutage(unresolved).OrderByDescending(each => _isHarmless.GetValueOrDefault(each.Key))
                .ToList();
        foreach (var remedy in candidates)
        {
            if (unresolved.Count == 0 || TryApplyRemedy(remedy) is not { } changed) continue;
            var (improved, isHarmful) = EvaluateRemedy(remedy, changed, unresolved);
            var (smallestRemedy, gains) = MinimizeRemedy(remedy, improved);
            foreach (var (before, after) in gains)
            {
                unresolved.Remove(before);
                yield return CreateAdvice(before, after, smallestRemedy, rejected);
            }

            rejected.Add(remedy.Text + (isHarmful ? " (then another fault is not survived)" : ""));
        }

        // No remedy makes the remaining rows recover. Try at least to make them safe, and report the other failures.
        foreach (var advice in AdviseForSafety(unresolved)) yield return advice;
        foreach (var row in unresolved.Where(each => each.HasFailed))
            yield return CreateAdvice(row, after: null, remedy: null, rejected);
    }

    /// <summary>
    /// Rehearses a remedy in three stages of growing cost. Returns the rows that it improves, and whether it was
    /// rejected because it makes another fault worse.
    /// </summary>
    private (List<(RehearsalRow Before, RehearsalRow After)> Improved, bool IsHarmful) EvaluateRemedy(
        Remedy remedy, RehearsedCluster changed, List<RehearsalRow> unresolved)
    {
        List<(RehearsalRow Before, RehearsalRow After)> none = [];

        // 1. Does the remedy help with the worst seed alone?
        var worstSeed = unresolved.Select(row => row.WorstOutage).MaxBy(each => each?.Severity)?.Seed ?? 1;
        var helps = FindImprovedRows(unresolved, changed, SingleSeed(worstSeed), phase: "").Count > 0;
        if (!helps) return (none, false);

        // 2. Does the changed cluster still survive the other faults?
        if (!IsHarmless(remedy, changed)) return (none, true);

        // 3. Which rows does the remedy improve over all seeds?
        return (FindImprovedRows(unresolved, changed, runner.Seeds, $"trying: {remedy.Text}"), false);
    }

    /// <summary>
    /// Looks for a smaller remedy with the same gains. A remedy is built for all rows of a fault, so if only some rows
    /// gain, the part for those rows may suffice.
    /// </summary>
    private (Remedy Smallest, List<(RehearsalRow Before, RehearsalRow After)> Gains) MinimizeRemedy(
        Remedy remedy, List<(RehearsalRow Before, RehearsalRow After)> gains)
    {
        if (gains.Count == 0) return (remedy, gains);
        var helped = gains.ConvertAll(each => each.Before);
        foreach (var part in _remedies.ProposeForOutage(helped))
        {
            if (!IsSmallerVersion(part, remedy)) continue;
            if (TryApplyRemedy(part) is not { } changed || !IsHarmless(part, changed)) continue;
            var partGains = FindImprovedRows(helped, changed, runner.Seeds, $"trying: {part.Text}");
            if (partGains.Count == gains.Count) return (part, partGains);
        }

        return (remedy, gains);
    }

    /// <summary>Returns whether a remedy has only some of another one's fixes, but at least one of each type.</summary>
    private static bool IsSmallerVersion(Remedy part, Remedy remedy)
    {
        var isProperSubset = part.Fixes.Count < remedy.Fixes.Count && part.Fixes.All(remedy.Fixes.Contains);
        if (!isProperSubset) return false;
        var partTypes = part.Fixes.Select(fix => fix.GetType()).ToHashSet();
        return partTypes.SetEquals(remedy.Fixes.Select(fix => fix.GetType()));
    }

    /// <summary>
    /// Advises changes that make an unsafe row safe, even if something else then keeps the service down.
    /// </summary>
    private IEnumerable<Advice> AdviseForSafety(List<RehearsalRow> unresolved)
    {
        // Advise() groups the rows by whether they violate an invariant, so the first row speaks for all.
        if (unresolved.Count == 0 || !ViolatesInvariant(unresolved[0])) yield break;
        foreach (var remedy in _remedies.ProposeForOutage(unresolved).ToList())
        {
            if (unresolved.Count == 0 || TryApplyRemedy(remedy) is not { } changed || !IsHarmless(remedy, changed))
                continue;
            foreach (var (before, after) in RunTrial(unresolved, changed, runner.Seeds, $"trying: {remedy.Text}"))
            {
                var runsSafely = after.WorstOutage is { BlamedViolation: null };
                if (!runsSafely) continue;
                var wasUnresolved = unresolved.Remove(before);
                if (wasUnresolved) yield return CreateAdvice(before, after, remedy, rejected: []);
            }
        }
    }

    /// <summary>
    /// Runs a trial, and returns the rows that now recover safely and are better than before. A row that recovered
    /// safely before is better if its downtime shrank by <see cref="MinDowntimeGain"/> and by a third, or no longer
    /// exceeds the user's limit.
    /// </summary>
    private List<(RehearsalRow Before, RehearsalRow After)> FindImprovedRows(
        List<RehearsalRow> unresolved, RehearsedCluster changed, SeedSet seeds, string phase) =>
    [
        .. from each in RunTrial(unresolved, changed, seeds, phase)
           let gain = each.Before.WorstDowntime - each.After.WorstDowntime
           let isWorthIt = (gain >= MinDowntimeGain && 3 * gain >= each.Before.WorstDowntime)
               || (each.Before.IsTooSlow && !each.After.IsTooSlow)
           where each.After.RecoversSafely && (!each.Before.RecoversSafely || isWorthIt)
           select each,
    ];

    /// <summary>Rehearses the rows' fault on the changed cluster, and pairs each row with its new result.</summary>
    /// <param name="phase">The text for the progress line.</param>
    private List<(RehearsalRow Before, RehearsalRow After)> RunTrial(
        List<RehearsalRow> unresolved, RehearsedCluster changed, SeedSet seeds, string phase) =>
    [
        .. from fault in unresolved[0].Fault.FindEquivalentIn(changed.Original)
           from after in runner.Run(changed, fault, seeds, phase)
           join before in unresolved on after.Name equals before.Name
           select (before, after),
    ];

    /// <summary>
    /// Returns whether the changed cluster survives every fault that the original survives, checked with one seed.
    /// </summary>
    private bool IsHarmless(Remedy remedy, RehearsedCluster changed)
    {
        // A remedy that turns fencing on or off is not checked. A cluster without fencing seems to recover from every
        // fault, but only by luck. Compared with such results, turning fencing on would always look harmful.
        if (changed.Original.Properties.FencingEnabled != cluster.Original.Properties.FencingEnabled) return true;
        if (_isHarmless.TryGetValue(remedy.Key, out var cached)) return cached;
        var recoveringRowNames = rows.Where(row => row.RecoversSafely).Select(row => row.Name).ToHashSet();
        var safeRowNames = rows.Where(row => !ViolatesInvariant(row)).Select(row => row.Name).ToHashSet();
        var isHarmless = changed.RunningServices.Count >= cluster.RunningServices.Count && SurvivesOtherFaults();
        _isHarmless[remedy.Key] = isHarmless;
        return isHarmless;

        bool SurvivesOtherFaults()
        {
            var results = runner.Run(
                changed, [.. RehearsedFault.ListForCluster(changed.Original)], SingleSeed(runner.Seeds.All().First()),
                $"checking the other faults: {remedy.Text}");
            return !results.Any(HasRegressed);
        }

        // A row has regressed if it now violates an invariant and did not before, or if it no longer recovers.
        bool HasRegressed(RehearsalRow row)
        {
            if (row.RecoversSafely) return false;
            return ViolatesInvariant(row) ? safeRowNames.Contains(row.Name) : recoveringRowNames.Contains(row.Name);
        }
    }

    /// <summary>Returns the cluster with the remedy applied, or null if Ocf refuses that configuration.</summary>
    private RehearsedCluster? TryApplyRemedy(Remedy remedy)
    {
        if (_changedClusters.TryGetValue(remedy.Key, out var cached)) return cached;
        var changed = cluster.TryApply(remedy);
        // One fault kills a service's "victim": the member whose death takes longest to notice. A remedy that adds a
        // monitor would change which member that is. Keep the original victim, so that the same fault is rehearsed.
        foreach (var (before, after) in cluster.Services.Zip(changed?.Services ?? []))
            after.VictimIndex = before.VictimIndex;
        _changedClusters[remedy.Key] = changed;
        return changed;
    }

    private static SeedSet SingleSeed(ulong seed) => new([new SeedRange(seed, Count: 1)]);
}
