using System.Globalization;

namespace Ocf.Tests;

/// <summary>What <c>failovers.sh</c> has left in its folder.</summary>
internal sealed class FailoverSeries
{
    private const int Machines = 3;

    private readonly string _folder;

    public FailoverSeries(string folder)
    {
        _folder = folder;
        var writes = Read("witness", words => (Node: words[0], Token: ulong.Parse(words[1])));
        var handovers = writes.Zip(writes.Skip(1)).Where(pair => pair.First != pair.Second).ToList();
        (Writes, Handovers) = (writes.Count, handovers.Count);
        LateWrites = handovers.Count(pair => pair.First.Token >= pair.Second.Token);
        var counts = Read("counts", words => (At: long.Parse(words[0]), Value: long.Parse(words[1])));
        var steps = counts.Zip(counts.Skip(1)).ToList();
        (Increments, Setbacks) = (counts.Count, steps.Count(step => step.First.Value >= step.Second.Value));
        var faults = Read("faults", words => (At: long.Parse(words[0]), Kind: words[1], Load: words[2]));
        long[] times = [.. faults.Select(fault => fault.At)];
        Rounds =
        [
            .. from step in steps
               let found = Array.BinarySearch(times, step.Second.At)
               group step.Second.At - step.First.At by (found < 0 ? ~found : found) - 1 into pauses
               where pauses.Key >= 0
               let fault = faults[pauses.Key]
               select new Round(
                   fault.At, fault.Kind, pauses.Max(), double.Parse(fault.Load, CultureInfo.InvariantCulture)),
        ];
        Took = TimeSpan.FromMilliseconds(counts[^1].At - times[0]);
        FurtherBoots = Read("boots", words => words[0]).Count - Machines - LostMachines;
    }

    /// <summary>One for each fault after which the database answered again.</summary>
    public IReadOnlyList<Round> Rounds { get; }

    public TimeSpan Took { get; }

    public int Writes { get; }

    public int Handovers { get; }

    /// <summary>How often the witness of an earlier owner wrote after that of a later one.</summary>
    public int LateWrites { get; }

    public int Increments { get; }

    /// <summary>How often the counter was not above a value that the database had acknowledged.</summary>
    public int Setbacks { get; }

    public int LostMachines => Rounds.Count(round => round.Kind != "failed-resource");

    /// <summary>Machines that were fenced without a fault of the series.</summary>
    public int FurtherBoots { get; }

    private List<T> Read<T>(string file, Func<string[], T> parse) =>
        [.. File.ReadLines(Path.Combine(_folder, file)).Select(line => parse(line.Split(' ')))];

    /// <param name="At">The time of the fault, in ms.</param>
    /// <param name="Outage">The longest time without an acknowledged write until the next fault, in ms.</param>
    /// <param name="Load">The load average of the host at the fault.</param>
    internal sealed record Round(long At, string Kind, long Outage, double Load);
}
