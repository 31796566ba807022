using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>What all runs of a cell came to.</summary>
internal sealed class RehearsalRow(RehearsalCell cell, Scenario scenario)
{
    private readonly List<TimeSpan> _downtimes = [];
    private TimeSpan _longestFencing;

    public RehearsalCell Cell => cell;

    public Scenario Scenario => scenario;

    public int Runs { get; private set; }

    /// <summary>Runs in which the service did not come back while the fault lasted.</summary>
    public int Lost { get; private set; }

    /// <summary>The first promise that was broken, and the seed that shows it; null if none was.</summary>
    public (Promise Promise, ulong Seed)? Broken { get; private set; }

    /// <summary>A run that shows the worst.</summary>
    public ulong WorstSeed { get; private set; }

    /// <summary>The run to look at.</summary>
    public ulong ShownSeed => Broken?.Seed ?? WorstSeed;

    /// <summary>What stands in the place of the downtimes; empty if the service always came back.</summary>
    public string Outage => Runs == 0 ? "it never ran"
        : Lost == 0 ? "" : Lost == Runs ? "until repaired" : $"until repaired in {Lost} of {Runs} runs";

    public bool IsGood => Runs > 0 && Lost == 0 && Broken is null;

    /// <summary>What is wrong, and what would cure it.</summary>
    public (string Why, string Cure) Advice => Broken is { } broken
        ? ($"It does not hold that {broken.Promise.Sentence}.", broken.Promise.Help)
        : Runs == 0
            ? ("It does not run before any fault.", "Check its nodes, its constraints and its 'start-timeout'.")
        : cell.Fault.AdviceFor(cell.Service, cell.Cluster);

    /// <summary>What would bring the service back sooner; empty if nothing is known.</summary>
    public string Faster =>
        cell.Fault.FasterFor(cell.Service, cell.Cluster, Median < _longestFencing ? Median : _longestFencing);

    public TimeSpan Median => At(50);

    public TimeSpan Worst => At(100);

    public void Add(RunResult run)
    {
        if (Runs == 0) WorstSeed = run.Seed;
        if (run.Promises.FirstOrDefault(each => each.Verdict == Verdict.Failed) is { } broken)
            Broken ??= (broken.Promise, run.Seed);
        // Nothing can be taken from a service that never ran.
        if (!RehearsalCell.HasRun(run)) return;
        if (run.Deeds.FirstOrDefault(deed => deed.Step.Id == "fault") is not { } fault) return;
        Runs++;
        _longestFencing = run.Metrics[FencingTestbed.FenceSeconds.Name]
            .Select(TimeSpan.FromMicroseconds).Append(_longestFencing).Max();
        var back = RehearsalCell.ReturnIn(run);
        if (back.Verdict == Verdict.Held)
        {
            var downtime = back.At - fault.At;
            if (Lost == 0 && (_downtimes.Count == 0 || downtime > _downtimes.Max())) WorstSeed = run.Seed;
            _downtimes.Add(downtime);
            return;
        }

        if (Lost == 0) WorstSeed = run.Seed;
        Lost++;
    }

    private TimeSpan At(int percentile) =>
        _downtimes.Count == 0
            ? TimeSpan.Zero
            : new TimeSpan(LimitJudge.Percentile([.. _downtimes.Select(each => each.Ticks).Order()], percentile));
}
