using System.Globalization;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Ocf.Client;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// Starts a command under a <see cref="CommandGuard"/> process, and is <c>ocf</c>'s handle for sending messages to that
/// guard.
/// </summary>
internal sealed class GuardedCommand : IDisposable
{
    private readonly SafePipeHandle _orders;

    /// <param name="held">The connection to the node, which stays open for as long as the guard runs.</param>
    /// <param name="lostGraceMs">The time between SIGTERM and SIGKILL if the held lock or lead is lost.</param>
    public GuardedCommand(
        IReadOnlyList<string> command, ulong token, Connection? held, GuardTimes times, int lostGraceMs,
        (string, string)[] variables)
    {
        command = [Find(command), .. command.Skip(1)];
        try
        {
            (var read, _orders) = ChildProcess.OpenPipe();
            using var theirs = read;
            // Make the pipe non-blocking, so that a suspended guard cannot block the renewal of a lease.
            _ = Libc.SetFlags(ChildProcess.NumberOf(_orders), Libc.SetStatusFlags, Libc.NonBlocking);
            var pipe = ChildProcess.NumberOf(read);
            // The guard always expects two descriptors, so without an open connection it gets the pipe twice.
            var connection = held is { Descriptor: { IsClosed: false } open } ? ChildProcess.NumberOf(open) : pipe;
            int[] numbers = [pipe, connection, lostGraceMs, times.GraceMs, times.JobTimeoutMs ?? -1];
            var launch = Launch.Of(
                [.. ProcessImage.Program, CommandGuard.Word, .. numbers.Select(each => $"{each}"), .. command],
                [("OCF_TOKEN", token.ToString(CultureInfo.InvariantCulture)), .. variables]);
            Guard = ChildProcess.Attached(launch, (pipe, pipe), (connection, connection));
        }
        catch (IOException fault)
        {
            throw new CommandFailure(ExitCode.Usage, fault.Message);
        }
    }

    /// <summary>The guard process, which exits with the command's exit code.</summary>
    public ChildProcess Guard { get; }

    public void Send(CommandGuard.Order order, long number)
    {
        var bytes = MemoryMarshal.AsBytes<long>([(long)order, number]);
        lock (_orders)
            if (!_orders.IsClosed)
                _ = Libc.Write(ChildProcess.NumberOf(_orders), bytes, (nuint)bytes.Length);
    }

    /// <summary>
    /// Locates the command's program. It falls back to the working directory, because scripts for 0.2.0 omit "./". A
    /// program in PATH takes precedence, and a world-writable directory such as /tmp is never used, because anybody
    /// could have put the program there.
    /// </summary>
    /// <returns>The name by which a shell would find the program.</returns>
    /// <exception cref="CommandFailure">There is no such program.</exception>
    public static string Find(IReadOnlyList<string> command)
    {
        try
        {
            Launch.Find(command[0]);
            return command[0];
        }
        catch (IOException) when (!command[0].Contains('/') && File.Exists(command[0])
            && !OperatingSystem.IsWindows() && !File.GetUnixFileMode(".").HasFlag(UnixFileMode.OtherWrite))
        {
            return Find([$"./{command[0]}"]);
        }
        catch (IOException fault)
        {
            throw new CommandFailure(ExitCode.Usage, fault.Message);
        }
    }

    /// <summary>Closes the pipe, which the guard treats as the loss of the held lock or lead.</summary>
    public void Dispose()
    {
        lock (_orders) _orders.Dispose();
    }
}
