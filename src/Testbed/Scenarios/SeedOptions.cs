using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>The command-line options that select seeds: <c>--seed 42</c>, <c>--seeds 1..200,300</c>.</summary>
internal static class SeedOptions
{
    /// <summary>The limit on seeds. Nobody would wait for more, so a larger number is probably a typo.</summary>
    private const ulong MaxSeeds = 1_000_000_000;

    public static Option<SeedSet?> CreateSeedOption() => new("--seed")
    {
        Description = "Run with this seed only",
        HelpName = "N",
        CustomParser = result =>
            Read(result, text => ParseNumber(text) is { } seed ? [new SeedRange(seed, Count: 1)] : null),
    };

    public static Option<SeedSet?> CreateSeedsOption() => new("--seeds")
    {
        Description = "Run with these seeds instead of the scenario's own",
        HelpName = "A..B",
        CustomParser = result => Read(result, text => ParseRanges(text)),
    };

    public static void RefuseBoth(Command command, Option seedOption, Option seedsOption) =>
        command.Validators.Add(result =>
        {
            if (result.GetResult(seedOption) is { Implicit: false }
                && result.GetResult(seedsOption) is { Implicit: false })
                result.AddError("--seed and --seeds exclude each other");
        });

    /// <summary>
    /// Parses a comma-separated list of seeds and ranges. Returns null if it is invalid or has too many seeds.
    /// </summary>
    public static IReadOnlyList<SeedRange>? ParseRanges(string text)
    {
        var ranges = new List<SeedRange>();
        ulong count = 0;
        foreach (var part in text.Split(','))
        {
            if (ParseRange(part) is not { } range) return null;
            ranges.Add(range);
            if (range.Count > MaxSeeds) return null;
            count += range.Count;
            if (count > MaxSeeds) return null;
        }

        return ranges;
    }

    private static SeedRange? ParseRange(string text)
    {
        var ends = text.Split("..");
        if (ends.Length > 2 || ParseNumber(ends[0]) is not { } first) return null;
        if (ends.Length == 1) return new SeedRange(first, Count: 1);
        if (ParseNumber(ends[1]) is not { } last || last < first || last - first >= MaxSeeds) return null;
        return new SeedRange(first, last - first + 1);
    }

    private static ulong? ParseNumber(string text) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static SeedSet? Read(ArgumentResult result, Func<string, IReadOnlyList<SeedRange>?> parse)
    {
        var text = result.Tokens[0].Value;
        if (parse(text) is { } ranges) return new SeedSet(ranges);
        result.AddError($"'{text}' says no seeds; write a number for --seed, and 1..200 or 1,5,9..12 for --seeds");
        return null;
    }
}
