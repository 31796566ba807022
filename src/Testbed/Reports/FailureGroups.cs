using System.Text.Json;
using Ocf.Cli;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Groups the failed and undecided runs of a sweep (one scenario, run with many seeds) by claim and kind of failure.
/// A sweep may be split into shards, whose groups are merged. The result does not depend on the order of merging.
/// </summary>
internal sealed class FailureGroups
{
    private const int MaxSeedsKept = 1000;
    private const int MaxSeedsShown = 100;

    private readonly Dictionary<(string Id, string Symptom), Group> _groups = [];

    private IEnumerable<Group> Ordered => _groups.Values.OrderBy(group => group.Id, StringComparer.Ordinal)
        .ThenBy(group => group.Seeds.Min).ThenBy(group => group.Symptom, StringComparer.Ordinal);

    /// <summary>Returns the progress line to print for a run during the sweep, or null if the run passed.</summary>
    public static string? FormatProgressLine(RunResult run) => CreateGroups(run).FirstOrDefault() is { } first
        ? $"seed {run.Seed}: {first.Id}: {first.Example}"
        : null;

    public void Add(RunResult run)
    {
        foreach (var group in CreateGroups(run)) Add(group);
    }

    public void Add(FailureGroups other)
    {
        foreach (var group in other._groups.Values) Add(group);
    }

    /// <summary>Adds the groups from one scenario's object in a JSON report, such as that of another shard.</summary>
    public void Add(JsonElement scenarioJson)
    {
        if (!scenarioJson.TryGetProperty("failureKinds", out var groups)) return;
        foreach (var json in groups.EnumerateArray())
        {
            SortedSet<ulong> seeds = [.. json.GetProperty("seeds").EnumerateArray().Select(each => each.GetUInt64())];
            Add(new Group(ReadString("id"), ReadString("symptom"), ReadString("example"),
                json.GetProperty("runs").GetInt64(), seeds));

            string ReadString(string name) =>
                json.GetProperty(name).GetString() ?? throw new FormatException($"{name} is null");
        }
    }

    /// <summary>
    /// Returns the lines for the report. Returns none if only one seed failed, because the claims already show it.
    /// </summary>
    public IEnumerable<string> FormatReportLines()
    {
        var hasSeveralSeeds = _groups.Values.SelectMany(group => group.Seeds).Distinct().Skip(1).Any();
        if (!hasSeveralSeeds) yield break;
        yield return "Failures by kind";
        foreach (var (id, _, example, runs, seeds) in Ordered)
        {
            yield return $"  {id} in {HumanFormat.Count(runs, "run")}, first: {example}";
            var more = seeds.Count > MaxSeedsShown ? " and more" : "";
            yield return $"    --seeds {string.Join(',', seeds.Take(MaxSeedsShown))}{more}";
        }
    }

    /// <summary>Returns the groups for a JSON report, or null if there are none.</summary>
    public IEnumerable<Group>? ToEntries() => _groups.Count == 0 ? null : Ordered;

    /// <summary>
    /// Returns a group for each failure of the run, or for each open claim of an undecided run. The open claims of a
    /// failed run are ignored, because they only result from its early end.
    /// </summary>
    private static IEnumerable<Group> CreateGroups(RunResult run)
    {
        const string Open = "not decided";
        return run.Verdict == Scenarios.Verdict.Undecided
            ? run.Undecided.Select(open => new Group(open.Id, Open, $"{Open}: {open.Why}", Runs: 1, [run.Seed]))
            : Failure.FindAll(run)
                .Select(each => new Group(each.Id, each.Symptom, each.Explanation, Runs: 1, [run.Seed]));
    }

    /// <summary>Merges a group into the one with the same id and symptom. Keeps only the lowest seeds.</summary>
    private void Add(Group added)
    {
        var key = (added.Id, added.Symptom);
        if (!_groups.TryGetValue(key, out var merged)) merged = added with { Runs = 0, Seeds = [] };
        var example = added.Seeds.Min < merged.Seeds.Min ? added.Example : merged.Example;
        merged.Seeds.UnionWith(added.Seeds);
        while (merged.Seeds.Count > MaxSeedsKept) merged.Seeds.Remove(merged.Seeds.Max);
        _groups[key] = merged with { Example = example, Runs = merged.Runs + added.Runs };
    }

    /// <summary>The runs that failed in the same way. Its properties are keys in the JSON reports.</summary>
    /// <param name="Id">The id of the claim or invariant.</param>
    /// <param name="Symptom">The kind of failure.</param>
    /// <param name="Example">The explanation of the failure with the lowest seed.</param>
    internal sealed record Group(string Id, string Symptom, string Example, long Runs, SortedSet<ulong> Seeds);
}
