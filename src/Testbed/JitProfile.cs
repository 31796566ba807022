using System.CommandLine;
using System.CommandLine.Parsing;
using System.Runtime.CompilerServices;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Turns on profile-guided optimisation (PGO) for long simulations. It compiles each busy method twice, which makes a
/// short job half as long again, so the project turns it off. The runtime reads the setting only when it starts.
/// </summary>
internal static class JitProfile
{
    public const string Variable = "DOTNET_TieredPGO";

    /// <summary>About as long as a profile takes to pay for itself.</summary>
    private const int LongMinutes = 2;

    /// <summary>A run takes from 10 ms to a second, so this is a compromise.</summary>
    private const int LongRuns = 2000;

    /// <summary>What a scenario counts as if the command line has no seeds. Most have 50, but short runs.</summary>
    private const int UsualSeeds = 20;

    /// <summary>Only the command line counts: a scenario may come from a pipe, which can be read only once.</summary>
    /// <param name="setting">The value of <see cref="Variable"/>, by which a user decides.</param>
    public static bool IsWanted(string[] args, string? setting, Terminal terminal)
    {
        if (!RuntimeFeature.IsDynamicCodeSupported || !string.IsNullOrEmpty(setting)) return false;
        if (args is not ["sim" or "rehearse", ..]) return false;
        var parsed = CommandLine.Tree(terminal, args[0]).Parse(args);
        if (parsed.Errors.Count > 0) return false;
        // The benchmark reports the speed of a long search, and the matrix is one.
        if (parsed.CommandResult.Command.Name is "bench" or "matrix") return true;
        if (Given<double?>(parsed, "--minutes") is { } minutes) return minutes >= LongMinutes;
        if (Given<bool>(parsed, "--exhaustive")) return true;
        if (!parsed.CommandResult.Command.Options.Any(each => each.Name is "--seeds" or "--runs")) return false;
        var seeds = (Given<SeedSet>(parsed, "--seeds") ?? Given<SeedSet>(parsed, "--seed"))?.Count
            ?? (ulong)(Given<int?>(parsed, "--runs") ?? UsualSeeds);
        return (Given<Shard>(parsed, "--shard") ?? Shard.Whole).CountOf(seeds) * CountFiles(parsed) >= LongRuns;
    }

    /// <summary>Starts this process again, with a profile.</summary>
    /// <returns>An exit code, if that fails.</returns>
    public static int Restart(string[] args, Terminal terminal)
    {
        ProcessImage.Export(Variable, "1");
        return ProcessImage.Replace([.. ProcessImage.Program, .. args], terminal);
    }

    private static int CountFiles(ParseResult parsed) => Math.Max(1, parsed.CommandResult.Children
        .OfType<ArgumentResult>()
        .SelectMany(each => each.Tokens)
        .Sum(name => Directory.Exists(name.Value)
            ? Directory.GetFiles(name.Value, "*.yaml", new EnumerationOptions { RecurseSubdirectories = true }).Length
            : 1));

    /// <summary>Another command may have an option of that name with another type.</summary>
    private static T? Given<T>(ParseResult parsed, string name) => parsed.CommandResult.Children
        .OfType<OptionResult>()
        .Where(each => !each.Implicit && each.Option.Name == name)
        .Select(each => each.GetValueOrDefault<object>())
        .OfType<T>()
        .FirstOrDefault();
}
