using System.CommandLine;
using System.CommandLine.Parsing;
using System.Runtime.CompilerServices;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Turns on profile-guided optimisation (PGO) for long simulations. PGO compiles each hot method twice, which makes a
/// short job take 50% longer, so the project turns it off by default. The runtime reads the setting only at startup.
/// </summary>
internal static class JitProfile
{
    public const string Variable = "DOTNET_TieredPGO";

    /// <summary>Roughly the number of minutes after which PGO pays for itself.</summary>
    private const int MinMinutesForPgo = 2;

    /// <summary>
    /// The number of runs from which PGO is used. A run takes from 10 ms to a second, so this is a compromise.
    /// </summary>
    private const int MinRunsForPgo = 2000;

    /// <summary>
    /// The assumed number of seeds per scenario if the command line gives none. Most scenarios have 50, but their runs
    /// are short.
    /// </summary>
    private const int DefaultSeeds = 20;

    /// <summary>
    /// Returns whether the job is long enough for PGO. Only the command line is examined, because a scenario may come
    /// from a pipe, which can be read only once.
    /// </summary>
    /// <param name="setting">The value of <see cref="Variable"/>. If the user has set it, it is left alone.</param>
    public static bool ShouldEnable(string[] args, string? setting, Terminal terminal)
    {
        if (!RuntimeFeature.IsDynamicCodeSupported || !string.IsNullOrEmpty(setting)) return false;
        if (args is not ["sim" or "rehearse", ..]) return false;
        var parsed = CommandLine.BuildTree(terminal, args[0]).Parse(args);
        if (parsed.Errors.Count > 0) return false;
        // The benchmark reports the speed of a long search, and the matrix is a long search.
        if (parsed.CommandResult.Command.Name is "bench" or "matrix") return true;
        if (GetExplicitOption<double?>(parsed, "--minutes") is { } minutes) return minutes >= MinMinutesForPgo;
        if (GetExplicitOption<bool>(parsed, "--exhaustive")) return true;
        var runsManySeeds = parsed.CommandResult.Command.Options.Any(each => each.Name is "--seeds" or "--runs");
        if (!runsManySeeds) return false;

        // Estimate the number of runs: this machine's share (shard) of the seeds, for each scenario file.
        var seedSet = GetExplicitOption<SeedSet>(parsed, "--seeds") ?? GetExplicitOption<SeedSet>(parsed, "--seed");
        var seeds = seedSet?.Count ?? (ulong)(GetExplicitOption<int?>(parsed, "--runs") ?? DefaultSeeds);
        var shard = GetExplicitOption<Shard>(parsed, "--shard") ?? Shard.Whole;
        return shard.CountSeeds(seeds) * CountFiles(parsed) >= MinRunsForPgo;
    }

    /// <summary>Restarts this process with PGO enabled.</summary>
    /// <returns>An exit code, if that fails.</returns>
    public static int Restart(string[] args, Terminal terminal)
    {
        ProcessImage.ExportVariable(Variable, "1");
        return ProcessImage.Replace([.. ProcessImage.SelfCommand, .. args], terminal);
    }

    /// <summary>Counts the scenario files that the arguments name, including those in folders; at least 1.</summary>
    private static int CountFiles(ParseResult parsed)
    {
        var paths = parsed.CommandResult.Children.OfType<ArgumentResult>().SelectMany(each => each.Tokens);
        var count = paths.Sum(name => Directory.Exists(name.Value)
            ? Directory.GetFiles(name.Value, "*.yaml", new EnumerationOptions { RecurseSubdirectories = true }).Length
            : 1);
        return Math.Max(1, count);
    }

    /// <summary>
    /// Returns the value of an explicitly given option if it has type <c>T</c>. Another command may use the same name
    /// with another type.
    /// </summary>
    private static T? GetExplicitOption<T>(ParseResult parsed, string name) => parsed.CommandResult.Children
        .OfType<OptionResult>()
        .Where(each => !each.Implicit && each.Option.Name == name)
        .Select(each => each.GetValueOrDefault<object>())
        .OfType<T>()
        .FirstOrDefault();
}
