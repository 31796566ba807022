using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Options;

namespace Ocf.Grpc;

/// <summary>
/// Kestrel's transport for a Unix socket. It recreates the socket if its file is removed, and accepts a new client only
/// while enough file descriptors remain for the existing clients' connections to the node.
/// </summary>
internal sealed class LocalTransport(IOptions<SocketTransportOptions> options, ILoggerFactory logs)
    : IConnectionListenerFactory
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);

    public async ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken)
    {
        var sockets = new SocketTransportFactory(options, logs);
        return new Listener(sockets, await Listener.BindAsync(sockets, endpoint));
    }

    /// <summary>Wraps Kestrel's listener, <paramref name="current"/>, and replaces it if its file is removed.</summary>
    private sealed class Listener(SocketTransportFactory sockets, IConnectionListener current) : IConnectionListener
    {
        // Clients may use half of the descriptors, because each needs a second one for its connection to the node.
        private readonly long _maxClientDescriptor = ReadDescriptorLimit() / 2;
        private readonly SemaphoreSlim _bindLock = new(1);
        private bool _isUnbound;
        private bool _isFull;

        public EndPoint EndPoint { get; } = current.EndPoint;

        public static async Task<IConnectionListener> BindAsync(SocketTransportFactory sockets, EndPoint path)
        {
            var listener = await sockets.BindAsync(path);
            if (!OperatingSystem.IsWindows())
                File.SetUnixFileMode($"{path}", UnixFileMode.UserRead | UnixFileMode.UserWrite);
            return listener;
        }

        public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken)
        {
            while (await AcceptNextAsync(cancellationToken) is { } client)
            {
                var wasFull = _isFull;
                // The kernel assigns the lowest free descriptor, so its number shows how many are in use.
                _isFull = client.Features
                    .GetRequiredFeature<IConnectionSocketFeature>().Socket.Handle >= _maxClientDescriptor;
                if (!_isFull) return client;
                if (!wasFull) Console.WriteLine("refused a client: too few descriptors are free; raise LimitNOFILE");
                await client.DisposeAsync();
            }

            return null;
        }

        public async ValueTask UnbindAsync(CancellationToken cancellationToken)
        {
            await _bindLock.WaitAsync(CancellationToken.None);
            _isUnbound = true;
            _bindLock.Release();
            await current.UnbindAsync(cancellationToken);
        }

        public ValueTask DisposeAsync() => current.DisposeAsync();

        /// <summary>Returns the soft limit of open files, from the line "Max open files SOFT HARD files".</summary>
        private static long ReadDescriptorLimit()
        {
            const int softLimitColumn = 3;
            var limitLine = File.ReadLines("/proc/self/limits")
                .First(line => line.StartsWith("Max open files", StringComparison.Ordinal));
            var columns = limitLine.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            return long.Parse(columns[softLimitColumn], CultureInfo.InvariantCulture);
        }

        /// <summary>
        /// Accepts the next connection, and recreates the socket if its file disappears. Returns null once Kestrel has
        /// unbound the socket.
        /// </summary>
        private async Task<ConnectionContext?> AcceptNextAsync(CancellationToken stop)
        {
            while (true)
            {
                var accepting = current.AcceptAsync(stop).AsTask();
                do
                {
                    // Wake up periodically to check that the socket file still exists.
                    await ((Task)accepting).WaitAsync(CheckInterval, CancellationToken.None)
                        .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                    if (accepting.IsCompleted) return await accepting;
                }
                while (Path.Exists($"{EndPoint}"));

                // Unbind before binding again, because unbinding deletes the file. Do not dispose the listener: open
                // connections still use its memory.
                await current.UnbindAsync(stop);
                while (true)
                {
                    var wasRecreated = await TryRebindAsync();
                    if (wasRecreated is null) return null; // Kestrel has unbound the socket meanwhile.
                    if (wasRecreated is true) break;
                    await Task.Delay(CheckInterval, stop);
                }
            }
        }

        /// <returns>Whether the socket was recreated, or null if the gateway is stopping.</returns>
        private async Task<bool?> TryRebindAsync()
        {
            await _bindLock.WaitAsync();
            try
            {
                if (_isUnbound) return null;
                current = await BindAsync(sockets, EndPoint);
                Console.WriteLine($"the socket {EndPoint} was removed, and is made again");
                return true;
            }
            catch (Exception fault) when (
                fault is IOException or SocketException or UnauthorizedAccessException or AddressInUseException)
            {
                // The folder may be gone too. Do not create it, because only its owner knows the right mode.
                return false;
            }
            finally
            {
                _bindLock.Release();
            }
        }
    }
}
