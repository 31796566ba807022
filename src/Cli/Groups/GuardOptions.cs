using System.CommandLine;

namespace Ocf.Cli;

/// <summary>
/// The options that say how the command of a <see cref="ExclusiveCommandRunner"/> and its jobs are ended.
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

    public GuardTimeouts Read(ParseResult parsed) => new(
        parsed.GetValue(_keepJobs) ? null : 1000 * (parsed.GetValue(_jobTimeout) ?? DefaultJobSeconds),
        1000 * parsed.GetValue(_killAfter));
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
