using System.Globalization;
using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// The interactive loop of a replay. It reads one command per line, from a person or a script, until the input ends.
/// </summary>
internal sealed class ReplaySession(TimeMachine timeMachine, Scenario scenario, ReplayText display, Terminal terminal)
{
    private static readonly (string Usage, string Meaning)[] Commands =
    [
        ("step [N]", "let N more events happen (1), and show what changed"),
        ("back [N]", "go back N events (1), and show what changed"),
        ("next [WORD]", "go on to the next key event, of this kind or node, such as: next view, next alice"),
        ("event N", "go to event N"),
        ("at TIME", "go to a virtual time, such as: at 31.2s"),
        ("end", "go on to the end of the run"),
        ("state [NODE]", "show what every node, or one, holds"),
        ("why", "show what caused this event, and what caused that"),
        ("fork SEED", "from here on let another seed decide"),
        ("quit", "leave"),
    ];

    private static readonly string[] CommandNames = [.. Commands.Select(command => command.Usage.Split(' ')[0])];

    /// <returns>Success, or a usage error if any command was invalid.</returns>
    public int Run()
    {
        var exitCode = ExitCode.Success;
        terminal.Error.WriteLine("Type 'help' for the commands.");
        while (ReadLine() is { } line)
        {
            var words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            if (words.Length == 0) continue;
            if (words[0] == "quit") break;
            if (Execute(words[0], words.ElementAtOrDefault(1)) is not { } error) continue;
            terminal.Error.WriteLine($"ocf: {error}");
            exitCode = ExitCode.Usage;
        }

        return exitCode;
    }

    private string? ReadLine()
    {
        if (terminal.IsOutputInteractive) terminal.Output.Write("> ");
        return terminal.Input.ReadLine();
    }

    /// <summary>Executes a command. Returns an error message, or null on success.</summary>
    private string? Execute(string command, string? argument)
    {
        switch (command)
        {
            case "help":
                foreach (var (usage, meaning) in Commands) terminal.Output.WriteLine($"{usage,-13} {meaning}");
                return null;
            case "state":
                if (argument is not null && scenario.Cluster.FindNode(argument) is null)
                    return $"there is no node '{argument}'";
                display.ShowState(argument);
                return null;
            case "why":
                display.ShowCauses();
                return null;
            case "fork":
                if (!ulong.TryParse(argument, NumberStyles.None, CultureInfo.InvariantCulture, out var seed))
                    return "fork needs a seed, such as: fork 7";
                timeMachine.Fork(seed);
                display.ShowPosition();
                return null;
            default:
                return Navigate(command, argument);
        }
    }

    /// <summary>Executes a command that moves through the run. Returns an error message, or null on success.</summary>
    private string? Navigate(string command, string? argument)
    {
        var stateBefore = timeMachine.Look();
        // The argument as a number: a count for "step" and "back", or an event's number for "event".
        var count = 1L;
        var isValidCount = argument is null
            || (long.TryParse(argument, NumberStyles.None, CultureInfo.InvariantCulture, out count) && count > 0);
        switch (command)
        {
            case "step" or "back" or "event" when !isValidCount:
                return $"'{argument}' is not a number of events";
            case "step":
                timeMachine.GoTo(timeMachine.Event + count);
                break;
            case "back":
                timeMachine.GoTo(Math.Max(0, timeMachine.Event - count));
                break;
            case "event" when argument is null:
                return "event needs a number, such as: event 3912";
            case "event":
                timeMachine.GoTo(count);
                break;
            case "at":
                if (TimeText.Read(argument ?? "", out var time) is { } error) return error;
                timeMachine.GoTo(time);
                break;
            case "end":
                timeMachine.GoTo(long.MaxValue);
                break;
            case "next":
                timeMachine.GoToNext(
                    change => argument is null || change.What.Kind == argument || IsOnNode(change, argument));
                break;
            default:
                var suggestion = Spelling.Nearest(command, CommandNames);
                var hint = suggestion is null ? "" : $"; did you mean '{suggestion}'?";
                return $"'{command}' is no command{hint} ('help' lists them)";
        }

        display.ShowPosition();
        if (command is "step" or "back") display.ShowChanges(stateBefore);
        return null;
    }

    private bool IsOnNode(KeyEvent change, string name) =>
        change.Node is { } node && scenario.Cluster.NameOf(node) == name;
}
