using System.CommandLine;
using Ocf.Real;
using Ocf.StandIns;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf agent link</c>: installs Ocf's replacements for Pacemaker's tools in a directory, for callers that are not
/// started by a node, such as DRBD's handlers.
/// </summary>
internal static class LinkCommand
{
    public static Command Create(Terminal terminal)
    {
        var folder = new Argument<string>("DIR") { Description = "Where the links are made, such as /usr/sbin" };
        var command = new Command("link", "Install the stand-ins for Pacemaker's tools in a directory") { folder };
        command.SetAction(parsed => Link(parsed.GetRequiredValue(folder), terminal));
        return command;
    }

    private static void Link(string folder, Terminal terminal)
    {
        var paths = Array.ConvertAll(AgentCommands.Tools, name => Path.Combine(folder, name));
        if (Array.Find(paths, path => Path.Exists(path) && !StandInProgram.IsLinkedAt(path)) is { } conflictingPath)
            throw new CommandFailure(
                ExitCode.Exists, $"{conflictingPath} exists; uninstall Pacemaker's tools, or name another directory");
        try
        {
            Directory.CreateDirectory(folder);
            foreach (var path in paths) AgentCommands.Link(path, AgentCommands.Program);
        }
        catch (IOException exception)
        {
            throw new CommandFailure(ExitCode.CannotCreate, $"{folder}: {exception.Message}");
        }

        terminal.Output.WriteLine($"{paths.Length} tools in {folder} now run {AgentCommands.Program}");
    }
}
