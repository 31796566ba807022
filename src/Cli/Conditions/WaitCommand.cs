using System.CommandLine;
using System.Diagnostics;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf wait</c>: returns when a condition holds. A script that changes something and goes on when it has worked
/// needs no loop of its own.
/// </summary>
internal static class WaitCommand
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    public static Command Create(Terminal terminal)
    {
        var text = LiveCondition.Argument();
        var socket = LocalNode.SocketOption();
        var timeout = SecondsOption.Create("--timeout", "Seconds after which it ends with exit code 124");
        var command = new Command("wait", "Wait until a condition holds in the cluster") { text, socket, timeout };
        command.SetAction(async (parsed, stop) =>
        {
            var condition = new LiveCondition(parsed.GetRequiredValue(text), parsed.GetValue(socket));
            var seconds = parsed.GetValue(timeout);
            var clock = Stopwatch.StartNew();
            while (Check(condition) != true)
            {
                if (clock.Elapsed.TotalSeconds >= seconds)
                    throw new CommandFailure(
                        ExitCode.Timeout, $"not true after {seconds} s: {condition.Explanation}");
                await Task.Delay(PollInterval, stop);
            }

            terminal.Output.WriteLine($"true: {condition.Explanation}");
            return ExitCode.Success;
        });
        return command;
    }

    /// <summary>
    /// Checks the condition, and treats an unreachable node as unknown, because many waits begin while the node starts
    /// or restarts.
    /// </summary>
    private static bool? Check(LiveCondition condition)
    {
        try
        {
            return condition.Check();
        }
        catch (CommandFailure failure) when (failure.ExitCode == ExitCode.NotConnected)
        {
            return null;
        }
    }
}
