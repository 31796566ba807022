using System.Runtime.InteropServices;
using System.Threading.Channels;
using Ocf.Real;

namespace Ocf.Mpi;

/// <summary>
/// Forwards the standard streams of <c>ocf mpi run</c>. It uses the file descriptors directly, because .NET's console
/// streams hide a broken pipe, so that a job piped into <c>head</c> would never end.
/// </summary>
internal sealed class JobStreams(JobChannel channel)
{
    /// <summary>
    /// The size of a chunk of standard input. It fits in one part of a group message, because the node refuses a
    /// message of several parts if its sender is suspended.
    /// </summary>
    private const int InputChunkBytes = 30 << 10;

    // The queue stays small, because each sender waits for an acknowledgement (OutputWritten) of its output.
    private readonly Channel<JobMessage> _output = Channel.CreateUnbounded<JobMessage>();
    private readonly SemaphoreSlim _inputWritten = new(0);

    public void OnMessage(JobMessage message)
    {
        if (message.Kind == JobMessageKind.Output) _output.Writer.TryWrite(message);
        if (message.Kind == JobMessageKind.InputWritten) _inputWritten.Release();
    }

    public void EndOutput() => _output.Writer.TryComplete();

    public async Task WriteOutputAsync(CancellationToken cancellation)
    {
        await foreach (var message in _output.Reader.ReadAllAsync(cancellation))
        {
            // In an output message, Code is the file descriptor: standard output or standard error.
            await RunOnDedicatedThread(() => Write(message.Code, message.Data.Span));
            await channel.SendAsync(new(JobMessageKind.OutputWritten, message.Rank), cancellation);
        }
    }

    /// <summary>Sends standard input to rank 0 one chunk at a time. An empty chunk marks the end.</summary>
    public async Task SendInputAsync(CancellationToken cancellation)
    {
        var buffer = new byte[InputChunkBytes];
        var count = 0;
        do
        {
            await RunOnDedicatedThread(() => count = Read(buffer));
            await channel.SendAsync(new(JobMessageKind.Input, Data: buffer.AsMemory(..count)), cancellation);
            await _inputWritten.WaitAsync(cancellation);
        }
        while (count > 0);
    }

    private static Task RunOnDedicatedThread(Action blocking) => Task.Factory.StartNew(
        blocking, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    /// <summary>Reads standard input. If that cannot be read, as under <c>nohup</c>, it counts as empty.</summary>
    private static int Read(byte[] buffer)
    {
        // If the caller closed descriptor 0, the runtime has reused the number, which shows as FD_CLOEXEC.
        const int getDescriptorFlags = 1;
        var flagsOfInput = Libc.SetFlags(descriptor: 0, getDescriptorFlags, flags: 0); // fcntl(0, F_GETFD)
        if (flagsOfInput != 0) return 0;
        while (true)
        {
            var count = (int)Libc.Read(descriptor: 0, buffer, (nuint)buffer.Length);
            if (count >= 0) return count;
            if (!WaitToRetry(descriptor: 0, Libc.Readable)) return 0;
        }
    }

    private static void Write(int descriptor, ReadOnlySpan<byte> data)
    {
        while (!data.IsEmpty)
        {
            var count = (int)Libc.Write(descriptor, data, (nuint)data.Length);
            if (count >= 0) data = data[count..];
            else if (!WaitToRetry(descriptor, Libc.Writable))
                throw new CommandFailure(
                    ExitCode.CannotCreate,
                    "the job was ended: its output cannot be written: " + Marshal.GetLastPInvokeErrorMessage());
        }
    }

    /// <summary>
    /// After a failed system call, waits until the descriptor is ready. Returns false if the error is permanent.
    /// </summary>
    private static bool WaitToRetry(int descriptor, short pollEvents)
    {
        if (Marshal.GetLastPInvokeError() is not (Libc.Interrupted or Libc.TryAgain)) return false;
        Libc.Poll([new() { Descriptor = descriptor, RequestedEvents = pollEvents }], count: 1, Timeout.Infinite);
        return true;
    }
}
