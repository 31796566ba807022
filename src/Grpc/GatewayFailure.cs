namespace Ocf.Grpc;

/// <summary>The gateway cannot start. The message says what is wrong and gives the remedy.</summary>
internal sealed class GatewayFailure(string message, int exitCode = GatewayFailure.Usage) : Exception(message)
{
    /// <summary>The exit codes <c>EX_USAGE</c> and <c>EX_UNAVAILABLE</c> of <c>sysexits.h</c>.</summary>
    public const int Usage = 64, Unavailable = 69;

    public int ExitCode => exitCode;
}
