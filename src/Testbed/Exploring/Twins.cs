using System.Diagnostics;
using System.Globalization;

namespace Ocf.Cli;

/// <summary>
/// Executes the same runs of a scenario in two child processes and compares them, to detect nondeterminism.
/// </summary>
internal sealed class Twins(string file, int jobs)
{
    /// <summary>The command that starts a child process, without its arguments. Tests replace it.</summary>
    public static IReadOnlyList<string> Program { get; set; } = [Lab.InstalledPrograms.Testbed];

    /// <summary>
    /// Returns the seeds in 1..<paramref name="runs"/> for which the two processes produced different runs.
    /// </summary>
    public async Task<IReadOnlyList<ulong>> CompareAsync(int runs, Action progress, CancellationToken stop)
    {
        string[] arguments = ["sim", "hash", file, "--seeds", $"1..{runs}", "--jobs", $"{jobs}"];
        using var one = Start(plainly: false, arguments);
        using var other = Start(plainly: true, [.. arguments, "--backwards"]);
        var hashes = await Task.WhenAll(ReadAsync(one, runs, progress, stop), ReadAsync(other, runs, progress, stop));
        var different = new List<ulong>();
        for (var i = 0; i < runs; i++)
            if (hashes[0][i] != hashes[1][i])
                different.Add((ulong)i + 1);
        return different;
    }

    /// <summary>
    /// Returns the first event in which the two processes differ, as each printed it. The text is empty for a run that
    /// has ended.
    /// </summary>
    public async Task<(long Entry, string Left, string Right)> FirstDifferenceAsync(ulong seed, CancellationToken stop)
    {
        string[] arguments = ["sim", "hash", file, "--seeds", $"{seed}", "--trace"];
        using var one = Start(plainly: false, arguments);
        using var other = Start(plainly: true, arguments);
        for (var entry = 0L; ; entry++)
        {
            var left = await one.StandardOutput.ReadLineAsync(stop);
            var right = await other.StandardOutput.ReadLineAsync(stop);
            if (left == right && left is not null) continue;
            one.Kill();
            other.Kill();
            return (entry, left ?? "", right ?? "");
        }
    }

    /// <summary>Reads a child's lines of the form "SEED HASH", and returns the hashes in seed order.</summary>
    private static async Task<ulong[]> ReadAsync(Process process, int runs, Action progress, CancellationToken stop)
    {
        var hashes = new ulong[runs];
        var count = 0;
        while (await process.StandardOutput.ReadLineAsync(stop) is { } line)
        {
            var parts = line.Split(' ');
            var seed = int.Parse(parts[0], CultureInfo.InvariantCulture);
            hashes[seed - 1] = ulong.Parse(parts[1], NumberStyles.HexNumber, CultureInfo.InvariantCulture);
            count++;
            progress();
        }

        await process.WaitForExitAsync(stop);
        if (process.ExitCode == 0 && count == runs) return hashes;
        throw new CommandFailure(
            ExitCode.InternalError, $"a process that made runs ended with exit code {process.ExitCode} after {count}");
    }

    private static Process Start(bool plainly, IEnumerable<string> arguments)
    {
        var start = new ProcessStartInfo(Program[0], [.. Program.Skip(1), .. arguments])
        {
            RedirectStandardOutput = true,
        };
        // The results must also be independent of how the JIT compiles the program.
        if (plainly) start.Environment["DOTNET_TieredCompilation"] = "0";
        return Process.Start(start)
            ?? throw new CommandFailure(ExitCode.Unavailable, $"cannot start '{Program[0]}' once more");
    }
}
