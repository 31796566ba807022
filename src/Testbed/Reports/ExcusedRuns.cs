using System.Text.Json;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// How many runs have needed an exemption, for any invariant. The counts of single exemptions do not give that, since
/// one run may need several. Counts add up in any order.
/// </summary>
internal sealed class ExcusedRuns(long runs = 0, long excused = 0)
{
    private const string Key = "excusedRuns";

    public long Runs { get; private set; } = runs;

    public long Excused { get; private set; } = excused;

    /// <summary>Rounded up, so that 0 % means no run. Null for one run, whose exemptions say it all.</summary>
    public string? Line => Runs > 1
        ? $"{Words.Number(Excused)} of {Words.Count(Runs, "run")} needed an exemption ({Percent} %)"
        : null;

    private long Percent => (Excused * 100 + Runs - 1) / Runs;

    /// <summary>Adds one run by its invariants; null stands for a claim that is none.</summary>
    public void Add(IEnumerable<PromiseResult?> invariants)
    {
        Runs++;
        if (invariants.Any(each => each is { Exemptions.Count: > 0 })) Excused++;
    }

    public void Add(ExcusedRuns other) => (Runs, Excused) = (Runs + other.Runs, Excused + other.Excused);

    /// <summary>Adds what <see cref="Write"/> put into an object. Files of earlier releases have none of it.</summary>
    public void Add(JsonElement parent)
    {
        if (!parent.TryGetProperty(Key, out var counts)) return;
        Runs += counts.GetProperty("of").GetInt64();
        Excused += counts.GetProperty("runs").GetInt64();
    }

    public void Write(Utf8JsonWriter json)
    {
        json.WriteStartObject(Key);
        json.WriteNumber("runs", Excused);
        json.WriteNumber("of", Runs);
        json.WriteEndObject();
    }
}
