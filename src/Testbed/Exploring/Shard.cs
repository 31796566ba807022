using System.CommandLine;
using System.Globalization;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>One machine's part of a campaign: every N-th seed, beginning with the I-th.</summary>
internal sealed record Shard(int Index, int Count)
{
    private const int MaxShards = 100_000;

    public static Shard Whole { get; } = new(Index: 1, Count: 1);

    public static Option<Shard> CreateOption() => new("--shard")
    {
        Description = "Take part I of N of the seeds; the results are put together by 'ocf sim merge'",
        HelpName = "I/N",
        DefaultValueFactory = _ => Whole,
        CustomParser = result =>
        {
            if (Parse(result.Tokens[0].Value) is { } shard) return shard;
            result.AddError($"'{result.Tokens[0].Value}' is no shard; write 1/4 for the first of four");
            return null;
        },
    };

    /// <summary>Parses "I/N", where I counts from 1. Returns null if the text is not a valid shard.</summary>
    public static Shard? Parse(string text)
    {
        var parts = text.Split('/');
        if (parts.Length != 2 || ParseNumber(parts[0]) is not { } index || ParseNumber(parts[1]) is not { } count)
            return null;
        return index >= 1 && index <= count && count <= MaxShards ? new Shard(index, count) : null;
    }

    public IEnumerable<T> SelectItems<T>(IEnumerable<T> all) =>
        Count == 1 ? all : all.Where((_, position) => position % Count == Index - 1);

    /// <summary>Returns how many seeds belong to this shard, out of the given total.</summary>
    public long CountSeeds(ulong seeds) => (long)((seeds + (ulong)(Count - Index)) / (ulong)Count);

    public override string ToString() => $"{Index}/{Count}";

    private static int? ParseNumber(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
