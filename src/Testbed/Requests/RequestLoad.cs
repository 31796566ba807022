using System.Diagnostics;
using System.Net.Sockets;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>
/// Generates load from many clients that repeat the same request. One thread drives them all and never sleeps, so that
/// the clients add only their system calls to the measured time.
/// </summary>
internal sealed class RequestLoad : IDisposable
{
    private const int BufferSize = 4096;

    private readonly byte[] _request;
    private readonly byte[] _expectedAnswer;
    private readonly byte[] _buffer = new byte[BufferSize];
    private readonly Socket[] _clients;

    public RequestLoad(string path, int clients, byte[] request)
    {
        _request = request;
        _clients = [.. Enumerable.Range(0, clients).Select(_ => Connect(path))];
        // The state does not change, so every answer is like the first one.
        _clients[0].Send(request);
        var answerLength = _clients[0].Receive(_buffer);
        _expectedAnswer = _buffer[..answerLength];
    }

    public void Dispose()
    {
        foreach (var client in _clients) client.Dispose();
    }

    /// <summary>
    /// Sends the given number of requests, one every <paramref name="gap"/>, and returns the latency of each in ticks.
    /// If no client is free, a request waits, and its latency counts from when it was due.
    /// </summary>
    /// <param name="gap">If zero, each client sends again as soon as it has its answer.</param>
    public long[] Measure(int requestCount, TimeSpan gap)
    {
        var latencies = new long[requestCount];
        var idleClients = new Queue<Socket>(_clients);
        var inFlight = new List<(Socket Client, long Due)>();
        var start = Stopwatch.GetTimestamp();
        var gapTicks = (long)(gap.TotalSeconds * Stopwatch.Frequency);
        var sent = 0;
        var answered = 0;
        while (answered < requestCount)
        {
            var now = Stopwatch.GetTimestamp();
            var due = gapTicks == 0 ? now : start + sent * gapTicks;
            if (sent < requestCount && now >= due && idleClients.TryDequeue(out var client))
            {
                client.Send(_request);
                inFlight.Add((client, due));
                sent++;
            }

            for (var i = inFlight.Count - 1; i >= 0; i--)
            {
                if (inFlight[i].Client.Available < _expectedAnswer.Length) continue;
                latencies[answered++] = Stopwatch.GetElapsedTime(inFlight[i].Due).Ticks;
                ReceiveAndVerify(inFlight[i].Client);
                idleClients.Enqueue(inFlight[i].Client);
                inFlight.RemoveAt(i);
            }
        }

        return latencies;
    }

    private void ReceiveAndVerify(Socket client)
    {
        var length = client.Receive(_buffer);
        if (!_buffer.AsSpan(0, length).SequenceEqual(_expectedAnswer))
            throw new CommandFailure(ExitCode.ClaimFailed, "an answer differs from the first one");
    }

    private static Socket Connect(string path)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        socket.Connect(new UnixDomainSocketEndPoint(path));
        return socket;
    }
}
