using System.Diagnostics;
using System.Globalization;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>
/// Executes the same runs of a scenario in two child processes and compares them, to detect nondeterminism.
/// </summary>
internal sealed class TwoProcessComparer(string file, int jobs)
{
    /// <summary>The command that starts a child process, without its arguments. Tests replace it.</summary>
    public static IReadOnlyList<string> CommandLine { get; set; } = [Lab.InstalledPrograms.Testbed];

    /// <summary>
    /// Returns the seeds in 1..<paramref name="runs"/> for which the two processes produced different runs.
    /// </summary>
    public async Task<IReadOnlyList<ulong>> CompareAsync(int runs, Action reportProgress, CancellationToken stop)
    {
        string[] arguments = ["sim", "hash", file, "--seeds", $"1..{runs}", "--jobs", $"{jobs}"];
        using var first = Start(disableTieredJit: false, arguments);
        using var second = Start(disableTieredJit: true, [.. arguments, "--backwards"]);
        var hashes = await Task.WhenAll(
            ReadHashesAsync(first, runs, reportProgress, stop), ReadHashesAsync(second, runs, reportProgress, stop));
        var differingSeeds = new List<ulong>();
        for (var i = 0; i < runs; i++)
            if (hashes[0][i] != hashes[1][i])
                differingSeeds.Add((ulong)i + 1);
        return differingSeeds;
    }

    /// <summary>
    /// Returns the first event in which the two processes differ, as each printed it. The text is empty for a run that
    /// has ended.
    /// </summary>
    public async Task<(long Entry, string Left, string Right)> FindFirstDifferenceAsync(
        ulong seed, CancellationToken stop)
    {
        string[] arguments = ["sim", "hash", file, "--seeds", $"{seed}", "--trace"];
        using var first = Start(disableTieredJit: false, arguments);
        using var second = Start(disableTieredJit: true, arguments);
        for (var entry = 0L; ; entry++)
        {
            var left = await first.StandardOutput.ReadLineAsync(stop);
            var right = await second.StandardOutput.ReadLineAsync(stop);
            if (left == right && left is not null) continue;
            first.Kill();
            second.Kill();
            return (entry, left ?? "", right ?? "");
        }
    }

    /// <summary>Reads a child's lines of the form "SEED HASH", and returns the hashes in seed order.</summary>
    private static async Task<ulong[]> ReadHashesAsync(
        Process process, int runs, Action reportProgress, CancellationToken stop)
    {
        var hashes = new ulong[runs];
        var count = 0;
        while (await process.StandardOutput.ReadLineAsync(stop) is { } line)
        {
            var parts = line.Split(' ');
            var seed = int.Parse(parts[0], CultureInfo.InvariantCulture);
            hashes[seed - 1] = ulong.Parse(parts[1], NumberStyles.HexNumber, CultureInfo.InvariantCulture);
            count++;
            reportProgress();
        }

        await process.WaitForExitAsync(stop);
        if (process.ExitCode == 0 && count == runs) return hashes;
        throw new CommandFailure(
            ExitCode.InternalError, $"a process that made runs ended with exit code {process.ExitCode} after {count}");
    }

    private static Process Start(bool disableTieredJit, IEnumerable<string> arguments)
    {
        var start = new ProcessStartInfo(CommandLine[0], [.. CommandLine.Skip(1), .. arguments])
        {
            RedirectStandardOutput = true,
        };
        // The results must also be independent of how the JIT compiles the program.
        if (disableTieredJit) start.Environment["DOTNET_TieredCompilation"] = "0";
        return Process.Start(start)
            ?? throw new CommandFailure(ExitCode.Unavailable, $"cannot start '{CommandLine[0]}' once more");
    }
}
