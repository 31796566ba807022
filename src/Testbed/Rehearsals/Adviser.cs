using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// The advice for one row of a rehearsal: a configuration change, and the row's result before and after it.
/// </summary>
/// <param name="Change">Null if no tried change helps.</param>
/// <param name="Rejected">The changes that were tried and did not help.</param>
internal sealed record Advice(RehearsalRow Before, RehearsalRow? After, string? Change, IReadOnlyList<string> Rejected)
{
    /// <summary>
    /// Whether the problem affects Pacemaker, Ocf or both; null if the input is a <c>cluster.yaml</c>.
    /// </summary>
    public Attribution? Whose { get; init; }

    /// <summary>The shell commands that apply the change to the Pacemaker cluster.</summary>
    public IReadOnlyList<string> Commands { get; init; } = [];

    /// <summary>The parts of the change.</summary>
    public IReadOnlyList<Fix> Fixes { get; init; } = [];

    public string Remedy => Describe(Change, Rejected);

    public static string Describe(string? change, IReadOnlyList<string> rejected) =>
        change is not null ? $"{char.ToUpperInvariant(change[0])}{change[1..]}."
        : rejected.Count == 0 ? "The rehearsal knows no change to try for this."
        : $"No tried change helps. Tried: {string.Join(" / ", rejected)}.";
}

/// <summary>
/// Finds configuration changes that improve the bad rows of a rehearsal. It applies each candidate remedy, rehearses
/// the fault again, and advises the remedy if the result improves and no other fault gets worse.
/// </summary>
/// <param name="origin">The Pacemaker cluster that was imported; null if the input is a <c>cluster.yaml</c>.</param>
internal sealed class Adviser(
    RehearsedCluster cluster, IReadOnlyList<RehearsalRow> rows, RehearsalRunner runner, PacemakerOrigin? origin)
{
    /// <summary>
    /// The smallest reduction in downtime that is worth a change. The reduction must also be at least a third.
    /// </summary>
    public static readonly TimeSpan LeastGain = TimeSpan.FromSeconds(15);

    private readonly Remedies _remedies = new(cluster, origin);
    private readonly Ownership? _ownership = origin is null ? null : new(origin, cluster);
    private readonly Dictionary<string, IReadOnlyList<string>> _commands = [];
    private readonly Dictionary<string, RehearsedCluster?> _changed = [];
    private readonly Dictionary<string, bool> _isHarmless = [];

    public List<Advice> Advise() =>
    [
        .. ForIdle([.. rows.Where(row => row.WorstOutage is null)]),
        .. rows.Where(row => row.WorstOutage is not null && (row.HasTrouble || row.Worst > LeastGain))
            .GroupBy(row => (row.Fault.Name, row.WorstOutage?.Cause, row.WorstOutage?.Broken is null))
            .SelectMany(same => Advise([.. same])),
    ];

    public SwarmFailure Advise(SwarmFailure failure)
    {
        var rejected = new List<string>();
        foreach (var remedy in _remedies.ForRandomFaults(failure.Service))
        {
            if (Apply(remedy) is not { } changed) continue;
            var again = new RehearsalSwarm(changed, runner.Seeds, cluster.AtRest);
            var seeds = runner.Seeds.All().Union(failure.Seeds).ToList();
            runner.Run(again, seeds, seeds.Count, $"trying: {remedy.Text}");
            if (again.Failures.TrueForAll(each => each.Name != failure.Name) && IsHarmless(remedy, changed))
                return failure with
                {
                    Remedy =
                        $"{Advice.Describe(remedy.Text, rejected: [])} With that it happens in 0 of {again.Runs} runs.",
                    Change = remedy.Text,
                    Fixes = remedy.Fixes,
                    Whose = _ownership?.Of(failure, remedy),
                    Commands = CommandsOf(remedy),
                };
            rejected.Add(remedy.Text);
        }

        return failure with { Remedy = Advice.Describe(
            change: null, rejected), Whose = _ownership?.Of(failure, remedy: null) };
    }

    /// <summary>Advises on services that never ran. A remedy helps if it makes the service run.</summary>
    private IEnumerable<Advice> ForIdle(List<RehearsalRow> idle)
    {
        List<Remedy> remedies = idle.Count == 0 ? [] : [.. _remedies.For(idle)];
        return from row in idle
               let helpful = remedies.Find(each => Apply(each)?.Running.Any(it => it.Id == row.Service.Id) == true)
               select AdviceOf(
                   row, after: null, helpful, remedies.TakeWhile(each => each != helpful).Select(it => it.Text));
    }

    /// <summary>
    /// Builds the advice for a row. A problem that only Ocf has gets no commands for the Pacemaker cluster.
    /// </summary>
    private Advice AdviceOf(RehearsalRow before, RehearsalRow? after, Remedy? remedy, IEnumerable<string> rejected)
    {
        var whose = _ownership?.Of(before, remedy);
        return new Advice(before, after, remedy?.Text, [.. rejected])
        {
            Whose = whose,
            Fixes = remedy?.Fixes ?? [],
            Commands = remedy is null || whose?.Owner == FindingOwner.OnlyOcf ? [] : CommandsOf(remedy),
        };
    }

    private IReadOnlyList<string> CommandsOf(Remedy remedy) => origin is null ? []
        : _commands.TryGetValue(remedy.Key, out var known) ? known
        : _commands[remedy.Key] = new FixCommands(origin).Of(remedy.Fixes);

    private IEnumerable<Advice> Advise(List<RehearsalRow> open)
    {
        var rejected = new List<string>();
        // Try changes that are already advised first, because they cost the administrator nothing more.
        foreach (var remedy in _remedies.For(open).OrderBy(each => !_isHarmless.GetValueOrDefault(each.Key)).ToList())
        {
            if (open.Count == 0 || Apply(remedy) is not { } changed) continue;
            var worst = open.Select(row => row.WorstOutage).MaxBy(each => each?.Severity)?.Seed ?? 1;
            var helps = Improved(open, changed, Only(worst), phase: "").Count > 0;
            var isHarmful = helps && !IsHarmless(remedy, changed);
            var (least, gains) = Narrow(
                remedy, helps && !isHarmful ? Improved(open, changed, runner.Seeds, $"trying: {remedy.Text}") : []);
            foreach (var (before, after) in gains)
            {
                open.Remove(before);
                yield return AdviceOf(before, after, least, rejected);
            }

            rejected.Add(remedy.Text + (isHarmful ? " (then another fault is not survived)" : ""));
        }

        foreach (var advice in AdviseForSafety(open)) yield return advice;
        foreach (var row in open.Where(each => each.HasTrouble))
            yield return AdviceOf(row, after: null, remedy: null, rejected);
    }

    /// <summary>
    /// Looks for a smaller remedy with the same gains. A remedy is built for all rows of a fault, so if only some rows
    /// gain, the part for those rows may suffice.
    /// </summary>
    private (Remedy Least, List<(RehearsalRow Before, RehearsalRow After)> Gains) Narrow(
        Remedy remedy, List<(RehearsalRow Before, RehearsalRow After)> gains)
    {
        var helped = gains.ConvertAll(each => each.Before);
        foreach (var part in helped.Count == 0 ? [] : _remedies.For(helped))
            if (part.Fixes.Count < remedy.Fixes.Count && part.Fixes.All(remedy.Fixes.Contains)
                && part.Fixes.Select(fix => fix.GetType()).ToHashSet()
                .SetEquals(remedy.Fixes.Select(fix => fix.GetType()))
                && Apply(part) is { } changed && IsHarmless(part, changed)
                && Improved(helped, changed, runner.Seeds, $"trying: {part.Text}") is var same
                && same.Count == gains.Count)
                return (part, same);
        return (remedy, gains);
    }

    /// <summary>
    /// Advises changes that make an unsafe row safe, even if something else then keeps the service down.
    /// </summary>
    private IEnumerable<Advice> AdviseForSafety(List<RehearsalRow> open)
    {
        foreach (var remedy in open is [{ WorstOutage.Broken: not null }, ..] ? _remedies.For(open).ToList() : [])
        {
            if (open.Count == 0 || Apply(remedy) is not { } changed || !IsHarmless(remedy, changed)) continue;
            foreach (var (before, after) in Trial(open, changed, runner.Seeds, $"trying: {remedy.Text}"))
                if (after.WorstOutage is { Broken: null } && open.Remove(before))
                    yield return AdviceOf(before, after, remedy, rejected: []);
        }
    }

    private List<(RehearsalRow Before, RehearsalRow After)> Improved(
        List<RehearsalRow> open, RehearsedCluster changed, SeedSet seeds, string phase) =>
    [
        .. from each in Trial(open, changed, seeds, phase)
           let gain = each.Before.Worst - each.After.Worst
           let isWorthIt = (gain >= LeastGain && 3 * gain >= each.Before.Worst)
               || (each.Before.IsTooSlow && !each.After.IsTooSlow)
           where each.After.IsGood && (!each.Before.IsGood || isWorthIt)
           select each,
    ];

    private List<(RehearsalRow Before, RehearsalRow After)> Trial(
        List<RehearsalRow> open, RehearsedCluster changed, SeedSet seeds, string phase) =>
    [
        .. from fault in open[0].Fault.RepeatIn(changed.Given)
           from after in runner.Run(changed, fault, seeds, phase)
           join before in open on after.Name equals before.Name
           select (before, after),
    ];

    /// <summary>
    /// Returns whether the changed cluster survives every fault that the original survives, checked with one seed.
    /// </summary>
    private bool IsHarmless(Remedy remedy, RehearsedCluster changed)
    {
        // Without fencing, a cluster recovers from everything, but only by luck, so those results need not be
        // preserved.
        if (changed.Given.Properties.FencingEnabled != cluster.Given.Properties.FencingEnabled) return true;
        if (_isHarmless.TryGetValue(remedy.Key, out var known)) return known;
        var good = rows.Where(row => row.IsGood).Select(row => row.Name).ToHashSet();
        var safe = rows.Where(row => row.WorstOutage?.Broken is null).Select(row => row.Name).ToHashSet();
        return _isHarmless[remedy.Key] = changed.Running.Count >= cluster.Running.Count
            && runner.Run(
                    changed, [.. RehearsedFault.For(changed.Given)], Only(runner.Seeds.All().First()),
                    $"checking the other faults: {remedy.Text}")
                .All(row => row.IsGood || !(row.WorstOutage?.Broken is null ? good : safe).Contains(row.Name));
    }

    private RehearsedCluster? Apply(Remedy remedy)
    {
        if (_changed.TryGetValue(remedy.Key, out var known)) return known;
        var changed = cluster.With(remedy);
        // A trial repeats the same fault, even if the remedy gives its victim a monitor.
        foreach (var (before, after) in cluster.Services.Zip(changed?.Services ?? []))
            after.VictimIndex = before.VictimIndex;
        return _changed[remedy.Key] = changed;
    }

    private static SeedSet Only(ulong seed) => new([new SeedRange(seed, Count: 1)]);
}
