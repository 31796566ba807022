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
    private readonly SafePipeHandle _pipe;

    /// <summary>
    /// Starts the guard. The command gets the environment <paramref name="variables"/>, and the fencing token
    /// <paramref name="token"/> in <c>OCF_TOKEN</c>.
    /// </summary>
    /// <param name="heldConnection">The connection to the node, which stays open for as long as the guard runs.</param>
    /// <param name="lostGraceMs">The time between SIGTERM and SIGKILL if the held lock or lead is lost.</param>
    public GuardedCommand(
        IReadOnlyList<string> command, ulong token, Connection? heldConnection, GuardTimeouts timeouts, int lostGraceMs,
        (string, string)[] variables)
    {
        command = [FindProgram(command), .. command.Skip(1)];
        try
        {
            (var readEnd, _pipe) = ChildProcess.OpenPipe();
            using var readEndScope = readEnd;
            // Make the pipe non-blocking, so that a suspended guard cannot block the renewal of a lease.
            _ = Libc.SetFlags(ChildProcess.GetDescriptorNumber(_pipe), Libc.SetStatusFlags, Libc.NonBlocking);
            var pipeDescriptor = ChildProcess.GetDescriptorNumber(readEnd);
            // The guard always expects two descriptors, so without an open connection it gets the pipe twice.
            var connectionDescriptor = heldConnection is { Descriptor: { IsClosed: false } open }
                ? ChildProcess.GetDescriptorNumber(open)
                : pipeDescriptor;
            // The guard reads these arguments by position. A job timeout of -1 lets the command's jobs run on.
            int[] guardArguments =
                [pipeDescriptor, connectionDescriptor, lostGraceMs, timeouts.GraceMs, timeouts.JobTimeoutMs ?? -1];
            var launch = Launch.ForCommand(
                [.. ProcessImage.SelfCommand, CommandGuard.StartArgument, .. guardArguments.Select(each => $"{each}"),
                    .. command],
                [("OCF_TOKEN", token.ToString(CultureInfo.InvariantCulture)), .. variables]);
            // Each pair is a descriptor's number here and in the guard, which inherits it under the same number.
            Guard = ChildProcess.StartAttached(
                launch, (pipeDescriptor, pipeDescriptor), (connectionDescriptor, connectionDescriptor));
        }
        catch (IOException fault)
        {
            throw new CommandFailure(ExitCode.Usage, fault.Message);
        }
    }

    /// <summary>The guard process, which exits with the command's exit code.</summary>
    public ChildProcess Guard { get; }

    /// <summary>Sends a message with its numeric argument to the guard. Does nothing once the pipe is closed.</summary>
    public void Send(CommandGuard.Order message, long number)
    {
        var bytes = MemoryMarshal.AsBytes<long>([(long)message, number]);
        lock (_pipe)
            if (!_pipe.IsClosed)
                _ = Libc.Write(ChildProcess.GetDescriptorNumber(_pipe), bytes, (nuint)bytes.Length);
    }

    /// <summary>
    /// Locates the command's program. It falls back to the working directory, because scripts for 0.2.0 omit "./". A
    /// program in PATH takes precedence, and a world-writable directory such as /tmp is never used, because anybody
    /// could have put the program there.
    /// </summary>
    /// <returns>The name by which a shell would find the program.</returns>
    /// <exception cref="CommandFailure">There is no such program.</exception>
    public static string FindProgram(IReadOnlyList<string> command)
    {
        try
        {
            Launch.FindExecutable(command[0]);
            return command[0];
        }
        catch (IOException) when (!command[0].Contains('/') && File.Exists(command[0])
            && !OperatingSystem.IsWindows() && !File.GetUnixFileMode(".").HasFlag(UnixFileMode.OtherWrite))
        {
            return FindProgram([$"./{command[0]}"]);
        }
        catch (IOException fault)
        {
            throw new CommandFailure(ExitCode.Usage, fault.Message);
        }
    }

    /// <summary>Closes the pipe, which the guard treats as the loss of the held lock or lead.</summary>
    public void Dispose()
    {
        lock (_pipe) _pipe.Dispose();
    }
}
