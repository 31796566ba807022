using System.CommandLine;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary><c>ocf resource</c>: the parent of the commands that manage resources.</summary>
internal static class ResourceCommand
{
    /// <summary>Alternative command names, as used by <c>pcs</c> and <c>crm</c>.</summary>
    private static readonly (string Name, string Alias)[] Aliases =
        [("disable", "stop"), ("enable", "start"), ("move", "migrate"), ("unmove", "clear"), ("unmove", "unmigrate")];

    public static Command Create(Terminal terminal)
    {
        var command = new Command("resource", "Manage resources");
        foreach (var kind in OperatorActionKind.All)
            if (kind.Subject != OperatorSubject.Node)
                command.Add(ChangeCommand.Create(kind, terminal));
        foreach (var each in ResourceEditCommands.CreateCommands(terminal)) command.Add(each);
        foreach (var each in PcsResourceCommand.CreateCommands(terminal)) command.Add(each);
        command.Add(AgentCommand.CreateInfo("describe", terminal));
        command.Add(ResourceTextCommands.CreateShow(terminal));
        command.Add(ResourceTextCommands.CreateEdit(terminal));
        command.Add(DebugStartCommand.Create(terminal));
        command.Add(HealthCommands.CreateReport());
        command.Add(HealthCommands.CreateTrace(terminal));
        foreach (var (name, alias) in Aliases) command.Subcommands.Single(each => each.Name == name).Aliases.Add(alias);
        return command;
    }
}
