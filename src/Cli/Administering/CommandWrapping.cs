using System.CommandLine;
using System.CommandLine.Invocation;

namespace Ocf.Cli;

/// <summary>
/// Wraps the action of an <see cref="EditCommand"/>, so that other work can run before the change is made and its
/// timeout starts.
/// </summary>
internal static class CommandWrapping
{
    /// <summary>Replaces the command's action, and returns the same command.</summary>
    /// <param name="wrapper">The new action. Its second argument invokes the original action.</param>
    public static Command WrapAction(
        this Command command, Func<ParseResult, Func<Task<int>>, CancellationToken, Task<int>> wrapper)
    {
        var inner = command.Action as AsynchronousCommandLineAction
            ?? throw new ArgumentException("it has no asynchronous action", nameof(command));
        command.SetAction((parsed, stop) => wrapper(parsed, () => inner.InvokeAsync(parsed, stop), stop));
        return command;
    }
}
