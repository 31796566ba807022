using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary>A program that says whatever a test wants.</summary>
public interface IAskingClient : IDisposable
{
    /// <summary>What <c>poll</c> says of its socket.</summary>
    bool IsReadable { get; }

    Task AskAsync(ulong call, Message? request);

    /// <param name="bytes">A frame with its length.</param>
    Task SendAsync(byte[] bytes);

    /// <summary>What it is told next; null at the end of the connection.</summary>
    Task<ClientTold?> ReceiveAsync();
}
