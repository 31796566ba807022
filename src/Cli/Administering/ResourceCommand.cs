using System.CommandLine;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary><c>ocf resource</c>: what an operator asks of the cluster about a resource.</summary>
internal static class ResourceCommand
{
    public static Command Create(Terminal terminal)
    {
        var command = new Command("resource", "Manage resources");
        foreach (var kind in OperatorActionKind.All)
            if (kind.Subject != OperatorSubject.Node)
                command.Add(ChangeCommand.Create(kind, terminal));
        foreach (var each in ConfiguredResource.Commands(terminal)) command.Add(each);
        command.Add(DebugStartCommand.Create(terminal));
        command.Add(HealthCommands.Report());
        command.Add(HealthCommands.Trace(terminal));
        command.Subcommands.Single(each => each.Name == "unmove").Aliases.Add("clear"); // As pcs calls it.
        return command;
    }
}
