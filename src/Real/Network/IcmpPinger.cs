using System.Net;
using System.Net.NetworkInformation;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Sends the pings that components ask for. .NET uses a raw socket, or runs the program <c>ping</c> if the process may
/// not open one.
/// </summary>
/// <param name="postReply">Receives the index of the asking component and the reply, on any thread.</param>
internal sealed class IcmpPinger(Action<int, Reply> postReply) : IPinger
{
    public void Ask(int component, PingCall call) =>
        _ = Task.Run(async () => postReply(component, await PingAsync(call).ConfigureAwait(false)));

    private static async Task<Hosting.PingReply> PingAsync(PingCall call)
    {
        try
        {
            using var ping = new Ping();
            var reply = await ping.SendPingAsync(IPAddress.Parse(call.Address), call.Timeout).ConfigureAwait(false);
            return new(call.Id, reply.Status == IPStatus.Success);
        }
        catch (Exception fault) when (fault is PingException or NotSupportedException)
        {
            return new(call.Id, IsAnswered: false, fault.GetBaseException().Message);
        }
    }
}
