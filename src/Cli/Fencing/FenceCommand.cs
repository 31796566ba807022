using System.CommandLine;
using Ocf.Client;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary><c>ocf fence</c>: cuts nodes off, and looks after the devices that do it (paper 4.4.3).</summary>
internal static class FenceCommand
{
    public static Command Create(Terminal terminal)
    {
        var node = new Argument<string?>("NODE")
        {
            Description = "The node to cut off",
            Arity = ArgumentArity.ZeroOrOne,
        };
        node.CompleteNodes();
        var dryRun = ChangeCommand.DryRunOption();
        var command = ClientCommand.Create(
            "fence", "Cut a node off, and look after the fence devices", [node], async (parsed, cluster, stop) =>
            {
                var target = parsed.GetValue(node)
                    ?? throw new CommandFailure(ExitCode.Usage, "name the node that is to be cut off, or a command");
                if (parsed.GetValue(dryRun))
                {
                    var running = new RunningCluster(parsed.GetValue<string?>("--socket"), LocalNode.Patience, stop);
                    await FenceTrial.TellAsync(target, running, terminal);
                    return;
                }

                await cluster.Fencing.FenceAsync(target, Operator(), stop);
                terminal.Output.WriteLine($"{target}: off");
            });
        command.Add(dryRun);
        command.Add(Confirm(terminal));
        command.Add(History(terminal));
        command.Add(StorageCommand.Create(terminal));
        command.Add(new Command("device", "Show and test the fence devices") { List(terminal), Test(terminal) });
        return command;
    }

    private static Command Confirm(Terminal terminal)
    {
        var node = new Argument<string>("NODE") { Description = "A lost node that you have made sure is off" };
        node.CompleteNodes();
        return ClientCommand.Create(
            "confirm", "Tell the cluster that a lost node is off, where no device can", [node],
            async (parsed, cluster, stop) =>
            {
                var target = parsed.GetRequiredValue(node);
                await cluster.Fencing.ConfirmOffAsync(target, Operator(), stop);
                terminal.Output.WriteLine($"{target}: counts as off, by your word");
            });
    }

    private static Command History(Terminal terminal) => ClientCommand.Create(
        "history", "Print who was cut off, when, by whom and why, as all nodes keep it", [],
        async (_, cluster, stop) =>
        {
            foreach (var entry in await cluster.State.ListAsync(FenceHistoryLine.Prefix, stop))
                terminal.Output.WriteLine(FenceHistoryLine.Of(entry.Value));
        });

    private static Command List(Terminal terminal)
    {
        var socket = LocalNode.SocketOption();
        var node = new Argument<string?>("NODE")
        {
            Description = "Print only devices that can cut off this node",
            Arity = ArgumentArity.ZeroOrOne,
        };
        node.CompleteNodes();
        var command = new Command("list", "Print the fence devices, and when they last answered") { node, socket };
        command.SetAction(parsed =>
        {
            var answer = LocalNode.Ask(parsed.GetValue(socket), new ControlRequest("status"));
            var target = parsed.GetValue(node);
            foreach (var device in answer.Status?.Fencing.Devices ?? [])
                if (target is null || device.Targets.Contains(target))
                    terminal.Output.WriteLine(StatusText.Of(device));
            return ExitCode.Success;
        });
        return command;
    }

    private static Command Test(Terminal terminal)
    {
        var device = new Argument<string?>("DEVICE")
        {
            Description = "Its id (default: all)",
            Arity = ArgumentArity.ZeroOrOne,
        };
        device.CompleteDevices();
        return ClientCommand.Create(
            "test", "Ask fence devices for the state of a member; nothing is switched", [device],
            async (parsed, cluster, stop) =>
            {
                var failed = 0;
                await foreach (var test in cluster.Fencing.TestDevicesAsync(parsed.GetValue(device), stop))
                {
                    // No device is named when none could be asked.
                    if (test.Device == "") throw new CommandFailure(ExitCode.Unsatisfied, test.Problem);
                    var about = test.Target == "" ? "" : $" (asked for {test.Target})";
                    terminal.Output.WriteLine(
                        $"{test.Device}: {(test.Problem == "" ? "works" : test.Problem)}{about}");
                    if (test.Problem != "") failed++;
                }

                if (failed > 0)
                    throw new CommandFailure(ExitCode.Unsatisfied, $"{Words.Count(failed, "device")} cannot be used");
            });
    }

    /// <summary>Who gives the order: behind <c>sudo</c> stands a person.</summary>
    private static string Operator()
    {
        var person = Environment.GetEnvironmentVariable("SUDO_USER");
        var user = person is null or "" ? Environment.UserName : $"{person} as {Environment.UserName}";
        return $"{user} on {Environment.MachineName}";
    }
}
