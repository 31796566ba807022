using System.Net.NetworkInformation;

namespace Ocf.Tests;

/// <summary>
/// Ports that stay free until a test binds them. Each is given out once, and lies below 32768, where the ports begin
/// that Linux gives to other sockets.
/// </summary>
internal static class FreePort
{
    /// <summary>Two runs of the tests on one machine seldom begin at the same port.</summary>
    private static int _last = 10_000 + Environment.ProcessId % 100 * 200;

    public static int Take()
    {
        var machine = IPGlobalProperties.GetIPGlobalProperties();
        var bound = machine.GetActiveUdpListeners().Concat(machine.GetActiveTcpListeners());
        var port = Interlocked.Increment(ref _last);
        return bound.Any(each => each.Port == port) ? Take() : port;
    }
}
