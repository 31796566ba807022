using System.Runtime.InteropServices;
using System.Text;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// A running child process, with its pipes and its deadline. On a timeout it gets SIGTERM, and then SIGKILL.
/// </summary>
/// <remarks>
/// A child is finished when it exits, not when its pipes close, because a database that an agent started may keep them
/// open for months.
/// </remarks>
internal sealed class RunningChild
{
    /// <summary>
    /// The delay between SIGTERM and SIGKILL after a timeout, and again between SIGKILL and giving up. The simulated
    /// agents assume both delays.
    /// </summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);

    private const int MaxSpawnAttempts = 50;
    private const int MaxWaitMilliseconds = 60_000;
    private const int MaxReadsPerDrain = 16;

    /// <summary>
    /// The value of <c>_signalsSent</c> once SIGKILL has been sent. It is 0 at first, and 1 after SIGTERM.
    /// </summary>
    private const int KillSent = 2;

    private readonly CappedOutput _output;
    private readonly CappedOutput _error;
    private readonly byte[] _input;
    private readonly int _processId;

    /// <summary>Sends a signal like <c>kill(2)</c>, where a negative id addresses the whole process group.</summary>
    private readonly Func<int, int, int> _sendSignal;
    private readonly TimeProvider _time;
    private int _inputBytesWritten;

    /// <summary>The timestamp at which <see cref="EnforceDeadline"/> performs its next step.</summary>
    private long _deadline;
    private int _signalsSent;
    private bool _hasTimedOut;

    private RunningChild(
        ChildSpec spec, Func<int, int, int> signal, TimeProvider time, int process, int handle, int input, int output,
        int error)
    {
        _output = new CappedOutput(spec.MaxOutput);
        _error = new CappedOutput(spec.MaxOutput);
        _processId = process;
        _sendSignal = signal;
        _time = time;
        _input = Encoding.UTF8.GetBytes(spec.Input);
        Handle = handle;
        Input = input;
        Output = output;
        Error = error;
        _deadline = _time.GetTimestamp() + ToTicks(spec.Timeout);
        if (_input.Length == 0) CloseInput();
    }

    /// <summary>The child's process id, which is also the id of its process group.</summary>
    public int Process => _processId;

    /// <summary>A pidfd, which becomes readable when the process has exited.</summary>
    public int Handle { get; }

    /// <summary>The pipe to the child's standard input, or -1 once all input has been written.</summary>
    public int Input { get; private set; }

    /// <summary>The pipe from the child's standard output, or -1 once it is closed.</summary>
    public int Output { get; private set; }

    /// <summary>The pipe from the child's standard error, or -1 once it is closed.</summary>
    public int Error { get; private set; }

    /// <summary>Starts the child. On failure returns null and sets the reason.</summary>
    public static RunningChild? TryStart(
        ChildSpec spec, Func<int, int, int> signal, TimeProvider time, out string reason)
    {
        // Three pipes, for standard input, output and error. Each has its read end first, and then its write end.
        Span<int> pipeEnds = stackalloc int[6];
        pipeEnds.Fill(-1);
        reason = "";
        for (var i = 0; i < 6; i += 2)
        {
            if (Libc.Pipe(pipeEnds.Slice(i, 2), Libc.CloseOnExec) == 0) continue;
            reason = Marshal.GetLastPInvokeErrorMessage();
            CloseAll(pipeEnds);
            return null;
        }

        var childInput = pipeEnds[0];
        var parentInput = pipeEnds[1];
        var parentOutput = pipeEnds[2];
        var childOutput = pipeEnds[3];
        var parentError = pipeEnds[4];
        var childError = pipeEnds[5];
        // The result is the process id, or a negative error number.
        var process = RetryWhileBusy(() => Spawn.StartDetached(spec.Launch, childInput, childOutput, childError));
        var handle = process > 0 ? Libc.OpenProcess(process, flags: 0) : -1;
        if (process > 0 && handle < 0)
        {
            reason = Marshal.GetLastPInvokeErrorMessage();
            // Without a pidfd the exit cannot be polled, so kill the child's process group and reap the child.
            _ = Libc.Signal(-process, Libc.Kill);
            _ = Libc.Wait(process, out _, options: 0);
        }

        if (process <= 0) reason = Marshal.GetPInvokeErrorMessage(-process);
        if (handle < 0)
        {
            CloseAll(pipeEnds);
            return null;
        }

        CloseAll([childInput, childOutput, childError]);
        foreach (var parentEnd in (ReadOnlySpan<int>)[parentInput, parentOutput, parentError])
            _ = Libc.SetFlags(parentEnd, Libc.SetStatusFlags, Libc.NonBlocking);
        return new RunningChild(spec, signal, time, process, handle, parentInput, parentOutput, parentError);
    }

    /// <summary>
    /// Retries a spawn that fails with ETXTBSY. A program that was just written may still be open for writing in a
    /// child that another thread has forked and that has not yet called exec. That lasts about a millisecond, and
    /// should not fail a resource.
    /// </summary>
    public static int RetryWhileBusy(Func<int> spawn)
    {
        var process = spawn();
        for (var attempt = 1; process == -Libc.ProgramBusy && attempt < MaxSpawnAttempts; attempt++)
        {
            Thread.Sleep(1);
            process = spawn();
        }

        return process;
    }

    /// <summary>Milliseconds until <see cref="EnforceDeadline"/> has something to do.</summary>
    public int MillisecondsUntilDeadline()
    {
        var ticksLeft = _deadline - _time.GetTimestamp();
        if (ticksLeft <= 0) return 0;
        var milliseconds = ticksLeft * 1000 / _time.TimestampFrequency + 1;
        return (int)Math.Min(MaxWaitMilliseconds, milliseconds);
    }

    /// <summary>
    /// Enforces the deadline. The first expiry sends SIGTERM to the process group, and the second sends SIGKILL. The
    /// third returns true: the child cannot be killed, as when it waits for a lost disk or file server.
    /// </summary>
    public bool EnforceDeadline()
    {
        if (_time.GetTimestamp() < _deadline) return false;
        if (_signalsSent == KillSent) return true;
        _ = _sendSignal(-_processId, _signalsSent == 0 ? Libc.Terminate : Libc.Kill);
        _signalsSent++;
        _hasTimedOut = true;
        _deadline = _time.GetTimestamp() + ToTicks(Grace);
        return false;
    }

    /// <summary>
    /// Kills the process group at once. The caller must still wait for the child, for up to the grace period.
    /// </summary>
    public void Kill()
    {
        _ = _sendSignal(-_processId, Libc.Kill);
        _signalsSent = KillSent;
        _deadline = _time.GetTimestamp() + ToTicks(Grace);
    }

    /// <summary>Writes as much input as the pipe accepts, and closes the pipe when it is done or broken.</summary>
    public void OnWritable()
    {
        var written = Libc.Write(Input, _input.AsSpan(_inputBytesWritten), (nuint)(_input.Length - _inputBytesWritten));
        if (written > 0) _inputBytesWritten += (int)written;
        var isClosed = written < 0 && Marshal.GetLastPInvokeError() is not (Libc.TryAgain or Libc.Interrupted);
        if (isClosed || _inputBytesWritten == _input.Length) CloseInput();
    }

    public void OnOutput(Span<byte> buffer)
    {
        if (!Drain(Output, _output, buffer)) Output = ClosePipe(Output);
    }

    public void OnError(Span<byte> buffer)
    {
        if (!Drain(Error, _error, buffer)) Error = ClosePipe(Error);
    }

    /// <summary>Reaps a child that has exited, reads its remaining output, and returns the result.</summary>
    public ChildResult Finish(Span<byte> buffer)
    {
        var status = Reap();
        DrainAndClosePipes(buffer);
        // A wait status has the terminating signal in its low seven bits, and the exit code in its second byte.
        var signal = status & 0x7f;
        var endWithoutTimeout = signal != 0 ? ChildEnd.Signalled : ChildEnd.Exited;
        var end = _hasTimedOut ? ChildEnd.TimedOut : endWithoutTimeout;
        var code = signal != 0 ? signal : (status >> 8) & 0xff;
        return CreateResult(end, code);
    }

    /// <summary>
    /// Returns a timeout result with the output so far, for a child that cannot be killed. The caller must still reap
    /// it if it ever exits.
    /// </summary>
    public ChildResult GiveUp(Span<byte> buffer)
    {
        DrainAndClosePipes(buffer);
        return CreateResult(ChildEnd.TimedOut, Libc.Kill);
    }

    /// <summary>Reaps the child after its exit, and returns its wait status.</summary>
    public int Reap()
    {
        // Processes of the group that ignored the first signal must not outlive a timeout. The unreaped leader still
        // holds the group's id, so this cannot hit an unrelated process.
        if (_signalsSent > 0) _ = _sendSignal(-_processId, Libc.Kill);
        int result;
        int status;
        do result = Libc.Wait(_processId, out status, options: 0);
        while (result < 0 && Marshal.GetLastPInvokeError() == Libc.Interrupted);
        // A lost exit code would read as success.
        Invariant.That(result == _processId);
        CloseAll([Handle]);
        return status;
    }

    private ChildResult CreateResult(ChildEnd end, int code) =>
        new(end, code, PlainText.Clean(_output.ToString()), PlainText.Clean(_error.ToString()));

    private void DrainAndClosePipes(Span<byte> buffer)
    {
        if (Output >= 0) OnOutput(buffer);
        if (Error >= 0) OnError(buffer);
        CloseAll([Input, Output, Error]);
        Input = -1;
        Output = -1;
        Error = -1;
    }

    /// <summary>Reads the available bytes without blocking. Returns false at end of file, or on an error.</summary>
    private static bool Drain(int descriptor, CappedOutput target, Span<byte> buffer)
    {
        // Bounded, so that a child that writes without end cannot starve the others.
        for (var reads = 0; reads < MaxReadsPerDrain; reads++)
        {
            var count = Libc.Read(descriptor, buffer, (nuint)buffer.Length);
            if (count == 0) return false;
            if (count < 0) return Marshal.GetLastPInvokeError() is Libc.TryAgain or Libc.Interrupted;
            target.Add(buffer[..(int)count]);
        }

        return true;
    }

    /// <summary>Closes the descriptor and returns -1, which the caller stores to mark the pipe as closed.</summary>
    private static int ClosePipe(int descriptor)
    {
        _ = Libc.Close(descriptor);
        return -1;
    }

    private static void CloseAll(ReadOnlySpan<int> descriptors)
    {
        foreach (var descriptor in descriptors)
            if (descriptor >= 0)
                _ = Libc.Close(descriptor);
    }

    private long ToTicks(TimeSpan span) => (long)(span.TotalSeconds * _time.TimestampFrequency);

    private void CloseInput() => Input = ClosePipe(Input);
}
