using System.Text.Json;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>Counts how often an invariant got each of the four verdicts. Counts can be added in any order.</summary>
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

    /// <inheritdoc cref="PromiseResult.UnjudgedParts"/>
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
    /// Adds the counts that <see cref="Write"/> stored in a claim's JSON object. Files of earlier releases lack them.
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

    public void Write(Utf8JsonWriter json)
    {
        if (Overall is not { } overall) return;
        json.WriteString("judgement", VerdictNames[(int)overall]);
        json.WriteStartObject("runs");
        for (var i = 0; i < _runsByVerdict.Length; i++) json.WriteNumber(CountKeys[i], _runsByVerdict[i]);
        json.WriteEndObject();
        json.WriteStartArray("exemptions");
        foreach (var (name, (runs, seed)) in _exemptions)
        {
            json.WriteStartObject();
            json.WriteString("name", name);
            json.WriteNumber("runs", runs);
            json.WriteNumber("firstSeed", seed);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        if (_unjudgedParts.Count == 0) return;
        json.WriteStartArray("unjudgedParts");
        foreach (var part in _unjudgedParts) json.WriteStringValue(part);
        json.WriteEndArray();
    }

    private void Add(string name, long runs, ulong seed)
    {
        var previous = _exemptions.GetValueOrDefault(name, (0, seed));
        _exemptions[name] = (previous.Runs + runs, Math.Min(previous.FirstSeed, seed));
    }
}
