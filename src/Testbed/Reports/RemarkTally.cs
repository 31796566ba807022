using System.Text.Json;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// A remark, which is a warning about missing evidence such as a step that never ran, added up over a scenario's runs.
/// </summary>
/// <param name="Remark">The remark as worded by the run with the first seed.</param>
/// <param name="Runs">The number of runs that the remark applies to.</param>
internal sealed record ReportedRemark(Remark Remark, long Runs, ulong FirstSeed)
{
    /// <summary>
    /// The remark for display. A claim that held only before its fault took effect is reported even if just some runs
    /// show that, so its text adds the number of runs and a seed.
    /// </summary>
    public string Text => Remark.Kind == RemarkKind.HeldBeforeFault
        ? $"line {Remark.Line}: {Remark.Text} (in {HumanFormat.Count(Runs, "run")}, first with seed {FirstSeed})"
        : $"line {Remark.Line}: {Remark.Text}";

    /// <summary>The kind as JSON, JUnit and CSV name it.</summary>
    public string KindName => NameOf(Remark.Kind);

    public static string NameOf(RemarkKind kind) => JsonNamingPolicy.KebabCaseLower.ConvertName(kind.ToString());

    /// <summary>Reads a remark that was stored as a <see cref="RemarkTally.RemarkEntry"/>.</summary>
    /// <exception cref="InvalidOperationException">The kind is unknown, or a value has the wrong JSON type.</exception>
    public static ReportedRemark Read(JsonElement json)
    {
        var kind = Enum.GetValues<RemarkKind>().Single(each => NameOf(each) == json.GetProperty("kind").GetString());
        var remark = new Remark(
            kind, json.GetProperty("subject").ToString(), json.GetProperty("line").GetInt32(),
            json.GetProperty("text").ToString());
        return new ReportedRemark(
            remark, json.GetProperty("runs").GetInt64(), json.GetProperty("firstSeed").GetUInt64());
    }
}

/// <summary>Adds up the remarks of the runs of one scenario, in any order.</summary>
internal sealed class RemarkTally
{
    private readonly Dictionary<(RemarkKind Kind, string Subject), ReportedRemark> _remarks = [];

    /// <summary>
    /// Adds the remarks of one run. Ignores a failed run, because it ends early, so its missing steps and values mean
    /// nothing.
    /// </summary>
    public void Add(ulong seed, Verdict verdict, IEnumerable<Remark> remarks)
    {
        if (verdict == Verdict.Failed) return;
        foreach (var remark in remarks) Add(new ReportedRemark(remark, Runs: 1, seed));
    }

    public void Add(RemarkTally other)
    {
        foreach (var remark in other._remarks.Values) Add(remark);
    }

    /// <summary>Adds the remarks that a scenario's JSON object holds.</summary>
    public void Add(JsonElement scenario)
    {
        if (!scenario.TryGetProperty("remarks", out var remarks)) return;
        foreach (var remark in remarks.EnumerateArray()) Add(ReportedRemark.Read(remark));
    }

    /// <summary>
    /// Returns the remarks to report, in the order of the scenario file. A step that did not run, or a metric without a
    /// value, is reported only if that applies to all runs. A claim that held only because its fault had not yet taken
    /// effect (<c>HeldBeforeFault</c>) is reported even for one run, because a claim is about every run.
    /// </summary>
    /// <param name="runs">The number of all runs.</param>
    public IReadOnlyList<ReportedRemark> GetReportable(long runs) =>
    [
        .. from each in _remarks.Values
           where each.Remark.Kind == RemarkKind.HeldBeforeFault || each.Runs == runs
           orderby each.Remark.Line, each.Remark.Kind, each.Remark.Subject
           select each,
    ];

    /// <summary>Returns the remarks for a JSON report, or null if there are none.</summary>
    public static IEnumerable<RemarkEntry>? ToEntries(IReadOnlyList<ReportedRemark> remarks) => remarks.Count == 0
        ? null
        : remarks.Select(each => new RemarkEntry(
            each.KindName, each.Remark.Subject, each.Remark.Line, each.Remark.Text, each.Runs, each.FirstSeed));

    private void Add(ReportedRemark added)
    {
        var key = (added.Remark.Kind, added.Remark.Subject);
        if (_remarks.TryGetValue(key, out var existing))
        {
            var first = existing.FirstSeed <= added.FirstSeed ? existing : added;
            added = first with { Runs = existing.Runs + added.Runs };
        }

        _remarks[key] = added;
    }

    /// <summary>A remark as it appears in JSON.</summary>
    internal sealed record RemarkEntry(string Kind, string Subject, int Line, string Text, long Runs, ulong FirstSeed);
}
