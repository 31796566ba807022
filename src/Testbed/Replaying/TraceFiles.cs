using System.CommandLine;
using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>Reads and writes the trace files of recorded runs, and defines the options that name them.</summary>
internal static class TraceFiles
{
    /// <summary>
    /// The size limit of a trace file. A trace has a few hundred kilobytes, so a larger file must be something else.
    /// </summary>
    private const int MaxBytes = 1 << 28;

    /// <summary>Creates the arguments of a command that shows one run: a scenario with a seed, or a trace.</summary>
    public static (Argument<string> File, Option<ulong?> Seed) CreateRunArguments() => (
        new Argument<string>("FILE|TRACE")
        {
            Description = "A scenario file, or a run that --record or the --results of a search wrote down",
        },
        new Option<ulong?>("--seed") { Description = "The seed of the run of a scenario", HelpName = "N" });

    public static Option<string?> RecordOption() => new("--record")
    {
        Description = "Also write down the one run, with all that was chosen in it, for 'ocf sim replay'",
        HelpName = "TRACE",
    };

    public static void Record(string path, Scenario scenario, ulong seed, Terminal terminal)
    {
        var (_, trace) = RunTrace.Record(scenario, seed, RunOptions.Default, BuildIdentity.Identity, search: "");
        Write(path, trace);
        terminal.Error.WriteLine($"wrote {path}");
    }

    public static void Write(string path, RunTrace trace) =>
        AtomicOutputFile.Write(path, stream => TraceWriter.Write(trace, stream));

    /// <summary>
    /// Returns whether a file begins like a trace. If so it is treated as one, even if the rest is damaged.
    /// </summary>
    public static bool IsTrace(string path)
    {
        if (!File.Exists(path)) return false;
        return ReadOrFail(path, () =>
        {
            Span<byte> start = stackalloc byte[64];
            using var stream = File.OpenRead(path);
            var length = stream.ReadAtLeast(start, start.Length, throwOnEndOfStream: false);
            return TraceReader.IsTrace(start[..length]);
        });
    }

    /// <param name="seed">
    /// The value of <c>--seed</c>, which is refused here because it applies only to scenarios.
    /// </param>
    public static RunTrace Read(string path, ulong? seed = null)
    {
        if (seed is not null)
            throw new CommandFailure(ExitCode.Usage, $"'{path}' is one run already: leave out --seed");
        try
        {
            if (ReadOrFail(path, () => new FileInfo(path).Length) > MaxBytes)
                throw new CommandFailure(ExitCode.Usage, $"'{path}' is longer than 256 MiB: that is no trace of ours");
            return TraceReader.Read(ReadOrFail(path, () => File.ReadAllBytes(path)));
        }
        catch (TraceFault exception)
        {
            throw new CommandFailure(ExitCode.Usage, $"{path}:{exception.Place}: {exception.Message}");
        }
    }

    /// <summary>Returns the seed for running a scenario, and fails if none was given.</summary>
    public static ulong RequireSeed(string path, ulong? seed) => seed ?? throw new CommandFailure(
        ExitCode.Usage, File.Exists(path)
            ? $"'{path}' is a scenario, and no trace of a run: say which run of it with --seed N"
            : $"there is no file '{path}'");

    /// <summary>Runs a read operation, and turns an I/O error into a usage error that names the file.</summary>
    private static T ReadOrFail<T>(string path, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.Usage, $"cannot read '{path}': {exception.Message}");
        }
    }
}
