using System.CommandLine;
using System.CommandLine.Invocation;

namespace Ocf.Cli;

/// <summary>For an <see cref="EditCommand"/> with work that comes before its change and its timeout.</summary>
internal static class CommandWrapping
{
    /// <param name="run">Gets the command's own action as its second argument.</param>
    public static Command Within(
        this Command command, Func<ParseResult, Func<Task<int>>, CancellationToken, Task<int>> run)
    {
        var inner = command.Action as AsynchronousCommandLineAction
            ?? throw new ArgumentException("it has no asynchronous action", nameof(command));
        command.SetAction((parsed, stop) => run(parsed, () => inner.InvokeAsync(parsed, stop), stop));
        return command;
    }
}
