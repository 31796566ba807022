namespace Ocf.Monitor;

/// <summary>The monitor cannot start. The message says what is wrong and gives the remedy.</summary>
internal sealed class MonitorFailure(string message, int exitCode = MonitorFailure.Usage) : Exception(message)
{
    /// <summary>Exit codes, as in sysexits.h: EX_USAGE, EX_UNAVAILABLE and EX_SOFTWARE.</summary>
    public const int Usage = 64, Unavailable = 69, InternalError = 70;

    public int ExitCode => exitCode;
}
