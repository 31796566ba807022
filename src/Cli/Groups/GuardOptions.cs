using System.CommandLine;

namespace Ocf.Cli;

/// <summary>
/// The command-line options that say how a command is ended which <see cref="ExclusiveCommandRunner"/> runs under a
/// lock or lead. Its "jobs" are the background processes that are still running when the command itself has exited.
/// </summary>
internal sealed class GuardOptions
{
    private const int FallbackJobSeconds = 60;
    private const int MaxSeconds = 7 * 24 * 60 * 60;

    private readonly Option<int?> _jobTimeout = NumberOption.CreateOptional(
        "--job-timeout", "SECONDS",
        $"Wait so long for jobs that the command leaves, then end them (default: {FallbackJobSeconds})",
        min: 0,
        MaxSeconds);

    private readonly Option<bool> _keepJobs = new("--keep-jobs")
    {
        Description = "Let such jobs run on unprotected, and do not wait for them",
    };

    private readonly Option<int?> _killAfter = NumberOption.CreateOptional(
        "--kill-after", "SECONDS",
        "From SIGTERM to SIGKILL (default: 10, but 0.1 after a loss, when the next holder may run)",
        min: 0,
        MaxSeconds);

    public GuardOptions() => _jobTimeout.Validators.Add(result =>
    {
        if (result.GetValue(_keepJobs)) result.AddError("give either --job-timeout or --keep-jobs");
    });

    public Option[] All => [_jobTimeout, _keepJobs, _killAfter];

    private static int DefaultJobSeconds => CompatibilityMode.EndsLeftoverJobsAtOnce ? 0 : FallbackJobSeconds;

    public GuardTimeouts Read(ParseResult parsed)
    {
        const int millisecondsPerSecond = 1000;
        int? jobSeconds = parsed.GetValue(_keepJobs) ? null : parsed.GetValue(_jobTimeout) ?? DefaultJobSeconds;
        var killAfterSeconds = parsed.GetValue(_killAfter);
        return new GuardTimeouts(millisecondsPerSecond * jobSeconds, millisecondsPerSecond * killAfterSeconds);
    }
}

/// <summary>The timeouts for ending a guarded command and its jobs.</summary>
/// <param name="JobTimeoutMs">How long the jobs that a command leaves may take; null if they run on.</param>
/// <param name="KillAfterMs">
/// The time between SIGTERM and SIGKILL, or null if it depends on why the command is ended.
/// </param>
internal readonly record struct GuardTimeouts(int? JobTimeoutMs, int? KillAfterMs)
{
    /// <summary>The time between SIGTERM and SIGKILL when ending the command is not urgent.</summary>
    public int GraceMs => KillAfterMs ?? 10_000;
}
