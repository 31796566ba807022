namespace Ocf.Grpc;

/// <summary>The gateway cannot start. The message says what is wrong and gives the remedy.</summary>
internal sealed class GatewayFailure(string message, int exitCode = GatewayFailure.Usage) : Exception(message)
{
    public const int Usage = 64, Unavailable = 69;

    public int ExitCode => exitCode;
}
