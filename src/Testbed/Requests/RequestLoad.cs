using System.Diagnostics;
using System.Net.Sockets;

namespace Ocf.Cli;

/// <summary>
/// Generates load from many clients that repeat the same request. One thread drives them all and never sleeps, so that
/// the clients add only their system calls to the measured time.
/// </summary>
internal sealed class RequestLoad : IDisposable
{
    private const int MostBytes = 4096;

    private readonly byte[] _request;
    private readonly byte[] _answer;
    private readonly byte[] _heard = new byte[MostBytes];
    private readonly Socket[] _clients;

    public RequestLoad(string path, int clients, byte[] request)
    {
        _request = request;
        _clients = [.. Enumerable.Range(0, clients).Select(_ => Connect(path))];
        // The state does not change, so every answer is like the first one.
        _clients[0].Send(request);
        var answerLength = _clients[0].Receive(_heard);
        _answer = _heard[..answerLength];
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
    public long[] Measure(int questions, TimeSpan gap)
    {
        var took = new long[questions];
        var free = new Queue<Socket>(_clients);
        var asking = new List<(Socket Client, long Due)>();
        var start = Stopwatch.GetTimestamp();
        var ticks = (long)(gap.TotalSeconds * Stopwatch.Frequency);
        var asked = 0;
        var answered = 0;
        while (answered < questions)
        {
            var now = Stopwatch.GetTimestamp();
            var due = ticks == 0 ? now : start + asked * ticks;
            if (asked < questions && now >= due && free.TryDequeue(out var client))
            {
                client.Send(_request);
                asking.Add((client, due));
                asked++;
            }

            for (var i = asking.Count - 1; i >= 0; i--)
            {
                if (asking[i].Client.Available < _answer.Length) continue;
                took[answered++] = Stopwatch.GetElapsedTime(asking[i].Due).Ticks;
                Receive(asking[i].Client);
                free.Enqueue(asking[i].Client);
                asking.RemoveAt(i);
            }
        }

        return took;
    }

    private void Receive(Socket client)
    {
        var length = client.Receive(_heard);
        if (!_heard.AsSpan(0, length).SequenceEqual(_answer))
            throw new CommandFailure(ExitCode.ClaimFailed, "an answer differs from the first one");
    }

    private static Socket Connect(string path)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        socket.Connect(new UnixDomainSocketEndPoint(path));
        return socket;
    }
}
