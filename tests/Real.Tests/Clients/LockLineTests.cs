using System.Collections.Concurrent;
using System.Net.Sockets;
using Ocf.Client;
using Ocf.Hosting;
using Ocf.Locks;
using Ocf.Plugins;

namespace Ocf.Tests;

/// <summary>What locks send to a real node, and which thread reads the answers.</summary>
public sealed class LockLineTests : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    private readonly LocalNode _local = new LocalNode().Start();
    private readonly ConcurrentQueue<string> _sent = new();
    private readonly ClusterLocks _locks;
    private volatile Action? _beforeWrite;
    private volatile bool _waitsInPlace;
    private volatile bool _isWatched;

    public LockLineTests() => _locks = new Cluster(_local.Socket)
    {
        Dial = async (path, stop) => new Tap(this, await SocketTransport.ConnectAsync(path, stop)),
    }.Locks;

    private ClusterLocks Others => new Cluster(_local.Socket).Locks;

    public void Dispose() => _local.Dispose();

    [Fact]
    public async Task A_disposal_is_one_release_also_after_a_conversion()
    {
        await using var keepsValue = await Others.AcquireAsync("a", LockMode.Null);
        var hold = await _locks.AcquireAsync("a");
        await hold.ConvertAsync(LockMode.Exclusive, "left");
        await hold.DisposeAsync();
        Assert.Equal([nameof(TakeLock), nameof(ConvertLock), nameof(ReleaseLock)], _sent);
        await using var next = await Others.TryAcquireAsync("a");
        Assert.Equal(("left", false), (next?.Value, next?.IsValueStale));
    }

    /// <summary>As when another thread takes a child just before the release is written.</summary>
    [Fact]
    public async Task A_release_that_the_node_refuses_is_followed_by_the_end_of_the_call()
    {
        var parent = await _locks.AcquireAsync("a");
        var child = await _locks.AcquireAsync("b", options: parent.AsParent());
        parent.MayHaveChildren = false;
        await parent.DisposeAsync();
        Assert.Equal([nameof(ReleaseLock), "end", nameof(ReleaseLock)], _sent.Skip(2));
        Assert.True(child.Lost.IsCancellationRequested);
        Assert.Empty((await Others.ListAsync()).Entries);
    }

    [Fact]
    public async Task A_holder_that_has_read_in_place_is_still_notified_of_a_waiter_and_of_the_loss()
    {
        await using var first = await _locks.AcquireAsync("first");
        var hold = await (await InPlaceAsync(() => _locks.AcquireAsync("a"))).Call;
        Assert.Null(await Others.TryAcquireAsync("a", wait: TimeSpan.FromMilliseconds(100)));
        await Polling.UntilAsync(() => hold.Wanted.IsCancellationRequested, "the holder is notified of the waiter");
        _local.Crash();
        await Polling.UntilAsync(() => hold.Lost.IsCancellationRequested, "the holder is notified of the loss");
    }

    [Fact]
    public async Task A_thread_that_reads_in_place_never_runs_the_code_of_another_caller()
    {
        var (held, busy) = (await Others.AcquireAsync("a"), await Others.AcquireAsync("busy"));
        var resumed = ResumeAsync(_locks.AcquireAsync("a"));
        await Polling.UntilAsync(() => held.Wanted.IsCancellationRequested, "the first caller waits");
        _beforeWrite = () => held.DisposeAsync().AsTask().Wait();
        var (thread, call) = await InPlaceAsync(() => _locks.AcquireAsync("busy"));
        Assert.NotSame(thread, await resumed.WaitAsync(Limit));
        await busy.DisposeAsync();
        await call.WaitAsync(Limit);

        static async Task<Thread> ResumeAsync(Task granted)
        {
            await granted.ConfigureAwait(false);
            return Thread.CurrentThread;
        }
    }

    /// <summary>Asks on a thread that is not of the pool, and reads the next answer there, however late.</summary>
    private async Task<(Thread Thread, Task<LockHold> Call)> InPlaceAsync(Func<Task<LockHold>> ask)
    {
        await Polling.UntilAsync(() => _isWatched, "the reader waits");
        _waitsInPlace = true;
        var asked = await Task.Factory.StartNew(
            () => (Thread.CurrentThread, ask()), default, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        Assert.False(_waitsInPlace, "the call has not read in place");
        return asked;
    }

    private sealed class Tap(LockLineTests test, ITransport socket) : ITransport
    {
        public SafeSocketHandle? Descriptor => socket.Descriptor;

        public int ReadProcessId() => socket.ReadProcessId();

        public void SetSendBufferSize(int bytes) => socket.SetSendBufferSize(bytes);

        public bool Poll(int microseconds) => socket.Poll(
            microseconds > 0 && Interlocked.Exchange(ref test._waitsInPlace, false) ? Timeout.Infinite : microseconds);

        public bool TryWatch(Action? onReadable) => test._isWatched = socket.TryWatch(onReadable);

        public ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellation) =>
            socket.ReadAsync(buffer, cancellation);

        public ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellation)
        {
            Interlocked.Exchange(ref test._beforeWrite, null)?.Invoke();
            if (ClientFrames.TryDecode<ClientAsk>(
                    bytes.Span[ClientFrames.HeaderLength..], Composition.Codec, out var ask) && ask.Call > 0)
                test._sent.Enqueue(ask.Request?.GetType().Name ?? "end");
            return socket.WriteAsync(bytes, cancellation);
        }

        public Task WriteAsync(IList<ArraySegment<byte>> buffers) => socket.WriteAsync(buffers);

        public void Break() => socket.Break();

        public void Dispose() => socket.Dispose();
    }
}
