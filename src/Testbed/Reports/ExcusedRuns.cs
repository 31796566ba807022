using System.Text.Json;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Counts the runs that needed an exemption for any invariant. The counts of the individual exemptions cannot give this
/// number, because one run may need several. Counts can be added in any order.
/// </summary>
internal sealed class ExcusedRuns(long runs = 0, long excused = 0)
{
    public long Runs { get; private set; } = runs;

    public long Excused { get; private set; } = excused;

    /// <summary>
    /// The line for the report. The percentage is rounded up, so that 0 % means no run. Null for a single run, because
    /// its exemptions are listed anyway.
    /// </summary>
    public string? Line => Runs > 1
        ? $"{HumanFormat.Number(Excused)} of {HumanFormat.Count(Runs, "run")} needed an exemption ({Percent} %)"
        : null;

    private long Percent => (Excused * 100 + Runs - 1) / Runs;

    /// <summary>
    /// Adds one run, given the results of its claims. A null entry stands for a claim that is not an invariant.
    /// </summary>
    public void Add(IEnumerable<PromiseResult?> invariants)
    {
        Runs++;
        if (invariants.Any(each => each is { Exemptions.Count: > 0 })) Excused++;
    }

    public void Add(ExcusedRuns other)
    {
        Runs += other.Runs;
        Excused += other.Excused;
    }

    /// <summary>
    /// Adds the counts that a scenario's JSON object holds. Files of earlier releases lack them.
    /// </summary>
    public void Add(JsonElement parent)
    {
        if (!parent.TryGetProperty("excusedRuns", out var counts)) return;
        Runs += counts.GetProperty("of").GetInt64();
        Excused += counts.GetProperty("runs").GetInt64();
    }

    public Entry ToEntry() => new(Runs: Excused, Of: Runs);

    /// <summary>
    /// The counts as they appear in JSON, to be read as "<paramref name="Runs"/> of <paramref name="Of"/>": the runs
    /// that needed an exemption, and all runs.
    /// </summary>
    internal sealed record Entry(long Runs, long Of);
}
