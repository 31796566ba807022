using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>What became of a row with a change.</summary>
/// <param name="Change">Null if no tried change helps.</param>
/// <param name="Rejected">The changes that were tried in vain.</param>
internal sealed record Advice(RehearsalRow Before, RehearsalRow? After, string? Change, IReadOnlyList<string> Rejected)
{
    /// <summary>Null for a <c>cluster.yaml</c>.</summary>
    public Attribution? Whose { get; init; }

    /// <summary>The change for the Pacemaker cluster, as lines for a shell.</summary>
    public IReadOnlyList<string> Commands { get; init; } = [];

    public string Remedy => Describe(Change, Rejected);

    public static string Describe(string? change, IReadOnlyList<string> rejected) =>
        change is not null ? $"{char.ToUpperInvariant(change[0])}{change[1..]}."
        : rejected.Count == 0 ? "The rehearsal knows no change to try for this."
        : $"No tried change helps. Tried: {string.Join(" / ", rejected)}.";
}

/// <summary>Applies remedies to the configuration, runs the faults again, and keeps those that help.</summary>
internal sealed class Adviser(RehearsedCluster cluster, IReadOnlyList<RehearsalRow> rows, RehearsalRunner runner)
{
    /// <summary>A smaller gain, or one of less than a third, is not worth a change.</summary>
    public static readonly TimeSpan LeastGain = TimeSpan.FromSeconds(15);

    private readonly Remedies _remedies = new(cluster);
    private readonly Dictionary<string, RehearsedCluster?> _changed = [];
    private readonly Dictionary<string, bool> _isHarmless = [];

    public List<Advice> Advise() =>
    [
        .. rows.Where(row => row.Shown is null).Select(row => new Advice(row, null, null, [])),
        .. rows.Where(row => row.Shown is not null && (!row.IsGood || row.Worst > LeastGain))
            .GroupBy(row => (row.Fault.Name, row.Shown?.Cause, row.Shown?.Broken is null))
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
                    Remedy = $"{Advice.Describe(remedy.Text, [])} With that it happens in 0 of {again.Runs} runs.",
                };
            rejected.Add(remedy.Text);
        }

        return failure with { Remedy = Advice.Describe(null, rejected) };
    }

    private IEnumerable<Advice> Advise(List<RehearsalRow> open)
    {
        var rejected = new List<string>();
        // A change that is advised already costs the administrator nothing more.
        foreach (var remedy in _remedies.For(open).OrderBy(each => !_isHarmless.GetValueOrDefault(each.Text)).ToList())
        {
            if (open.Count == 0 || Apply(remedy) is not { } changed) continue;
            var worst = open.Select(row => row.Shown).MaxBy(each => each?.Severity)?.Seed ?? 1;
            var helps = Improved(open, changed, Only(worst), "").Count > 0;
            var isHarmful = helps && !IsHarmless(remedy, changed);
            if (helps && !isHarmful)
                foreach (var (before, after) in Improved(open, changed, runner.Seeds, $"trying: {remedy.Text}"))
                {
                    open.Remove(before);
                    yield return new Advice(before, after, remedy.Text, [.. rejected]);
                }

            rejected.Add(remedy.Text + (isHarmful ? " (then another fault is not survived)" : ""));
        }

        foreach (var row in open.Where(each => !each.IsGood)) yield return new Advice(row, null, null, rejected);
    }

    private List<(RehearsalRow Before, RehearsalRow After)> Improved(
        List<RehearsalRow> open, RehearsedCluster changed, SeedSet seeds, string phase) =>
    [
        .. from fault in RehearsedFault.For(changed.Given)
           where fault.Name == open[0].Fault.Name
           from after in runner.Run(changed, fault, seeds, phase)
           join before in open on after.Name equals before.Name
           let gain = before.Worst - after.Worst
           where after.IsGood && (!before.IsGood || (gain >= LeastGain && 3 * gain >= before.Worst))
           select (before, after),
    ];

    /// <summary>Whether the changed cluster survives, with one seed, all that the given one survives.</summary>
    private bool IsHarmless(Remedy remedy, RehearsedCluster changed)
    {
        // Without fencing a cluster recovers from everything, by luck. That is nothing to preserve.
        if (changed.Given.Properties.FencingEnabled != cluster.Given.Properties.FencingEnabled) return true;
        if (_isHarmless.TryGetValue(remedy.Text, out var known)) return known;
        var good = rows.Where(row => row.IsGood).Select(row => row.Name).ToHashSet();
        return _isHarmless[remedy.Text] = changed.Running.Count >= cluster.Running.Count
            && RehearsedFault.For(changed.Given)
                .SelectMany(fault => runner.Run(changed, fault, Only(runner.Seeds.All().First())))
                .All(row => row.IsGood || !good.Contains(row.Name));
    }

    private RehearsedCluster? Apply(Remedy remedy)
    {
        if (_changed.TryGetValue(remedy.Text, out var known)) return known;
        var changed = cluster.With(remedy);
        // A trial repeats the same fault, even if the remedy gives its victim a monitor.
        foreach (var (before, after) in cluster.Services.Zip(changed?.Services ?? []))
            after.VictimIndex = before.VictimIndex;
        return _changed[remedy.Text] = changed;
    }

    private static SeedSet Only(ulong seed) => new([new SeedRange(seed, 1)]);
}
