using System.Text.Json;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Counts the runs in which an invariant held, failed, was not exercised (nothing could have violated it), or was not
/// judged (for example because an exemption applied). Counts can be added in any order.
/// </summary>
internal sealed class JudgementCounts
{
    // The JSON property names and JSON values of the verdicts. Both arrays are indexed by the Judgement enum.
    private static readonly string[] CountKeys = ["held", "failed", "notExercised", "notJudged"];
    private static readonly string[] VerdictNames = ["held", "failed", "not-exercised", "not-judged"];

    private readonly long[] _runsByVerdict = new long[CountKeys.Length];
    private readonly SortedDictionary<string, (long Runs, ulong FirstSeed)> _exemptions = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _unjudgedParts = new(StringComparer.Ordinal);

    /// <summary>The number of runs counted. Zero for a claim that is not an invariant.</summary>
    public long Runs => _runsByVerdict.Sum();

    /// <summary>The number of runs in which the invariant either held or failed.</summary>
    public long Judged => this[Judgement.Held] + this[Judgement.Failed];

    /// <summary>For each exemption, the number of runs that it left unjudged and the lowest of their seeds.</summary>
    public IReadOnlyDictionary<string, (long Runs, ulong FirstSeed)> Exemptions => _exemptions;

    /// <summary>The parts of the invariant that some run could not judge.</summary>
    public IReadOnlyCollection<string> UnjudgedParts => _unjudgedParts;

    /// <summary>The combined verdict of all runs. Null for a claim that is not an invariant.</summary>
    public Judgement? Overall
    {
        get
        {
            if (Runs == 0) return null;
            if (this[Judgement.Failed] > 0) return Judgement.Failed;
            if (this[Judgement.Held] > 0) return Judgement.Held;
            return this[Judgement.NotJudged] > 0 ? Judgement.NotJudged : Judgement.NotExercised;
        }
    }

    public long this[Judgement judgement] => _runsByVerdict[(int)judgement];

    /// <summary>Counts one run. The result is null for a claim that is not an invariant.</summary>
    public void Add(ulong seed, PromiseResult? result)
    {
        if (result is null) return;
        _runsByVerdict[(int)result.Judgement]++;
        if (result.Judgement != Judgement.NotJudged) return;
        foreach (var name in result.Exemptions) Add(name, runs: 1, seed);
        _unjudgedParts.UnionWith(result.UnjudgedParts);
    }

    public void Add(JudgementCounts other)
    {
        for (var i = 0; i < _runsByVerdict.Length; i++) _runsByVerdict[i] += other._runsByVerdict[i];
        foreach (var (name, (runs, seed)) in other._exemptions) Add(name, runs, seed);
        _unjudgedParts.UnionWith(other._unjudgedParts);
    }

    /// <summary>
    /// Adds the counts that a claim's JSON object holds. Files of earlier releases lack them.
    /// </summary>
    public void Add(JsonElement claim)
    {
        if (!claim.TryGetProperty("runs", out var runs)) return;
        for (var i = 0; i < _runsByVerdict.Length; i++) _runsByVerdict[i] += runs.GetProperty(CountKeys[i]).GetInt64();
        foreach (var each in claim.GetProperty("exemptions").EnumerateArray())
            Add(each.GetProperty("name").ToString(), each.GetProperty("runs").GetInt64(),
                each.GetProperty("firstSeed").GetUInt64());
        if (claim.TryGetProperty("unjudgedParts", out var parts))
            _unjudgedParts.UnionWith(parts.EnumerateArray().Select(each => each.ToString()));
    }

    /// <summary>Returns the counts for a JSON report, or null for a claim that is not an invariant.</summary>
    public Entry? ToEntry()
    {
        if (Overall is not { } overall) return null;
        return new Entry(
            VerdictNames[(int)overall], CountKeys.Zip(_runsByVerdict).ToDictionary(),
            _exemptions.Select(each => new ExemptionEntry(each.Key, each.Value.Runs, each.Value.FirstSeed)),
            _unjudgedParts.Count == 0 ? null : _unjudgedParts);
    }

    private void Add(string name, long runs, ulong seed)
    {
        var previous = _exemptions.GetValueOrDefault(name, (0, seed));
        _exemptions[name] = (previous.Runs + runs, Math.Min(previous.FirstSeed, seed));
    }

    /// <summary>The properties that the counts add to a claim's JSON object.</summary>
    internal sealed record Entry(
        string Judgement, Dictionary<string, long> Runs, IEnumerable<ExemptionEntry> Exemptions,
        IEnumerable<string>? UnjudgedParts);

    /// <summary>An exemption as it appears in JSON.</summary>
    internal sealed record ExemptionEntry(string Name, long Runs, ulong FirstSeed);
}
