using System.CommandLine;
using Ocf.Client;

namespace Ocf.Cli;

/// <summary><c>ocf cluster dev</c>: a real cluster on this machine, to try Ocf and to develop clients.</summary>
internal static class DevCommand
{
    private const int MaxNodes = 16;

    private static string Folder => NodeSocket.DevelopmentFolder
        ?? throw new CommandFailure(ExitCode.CannotCreate, "set HOME or XDG_STATE_HOME to a folder for the cluster");

    public static Command Create(Terminal terminal)
    {
        var nodes = NumberOption.Create("--nodes", "N", "How many nodes", defaultValue: 3, max: MaxNodes);
        var port = NumberOption.Create(
            "--port",
            "PORT",
            "The UDP port of n1; the others follow",
            defaultValue: 15415,
            min: 1024,
            ushort.MaxValue - MaxNodes);
        var token = NumberOption.Create(
            "--token", "SECONDS", "Silence after which a node is lost", defaultValue: 3, max: 60);
        var noMonitor = new Option<bool>("--no-monitor") { Description = "Start no monitors, and so no live page" };
        var machine = new Option<string?>("--machine") { Description = "Be the process of one machine", Hidden = true };
        var command = new Command("dev", "Run a real cluster with fencing on this machine, without root, until Ctrl-C")
        {
            nodes, port, token, noMonitor, machine, CreatePower(),
        };
        command.SetAction(async parsed =>
        {
            try
            {
                if (parsed.GetValue(machine) is not { } name)
                    return await new DevCluster(Folder, parsed.GetValue(nodes), !parsed.GetValue(noMonitor), terminal)
                        .RunAsync(parsed.GetValue(port), parsed.GetValue(token));

                // The hidden option makes this process one machine of a cluster that its parent runs.
                using var sharedLock = DevCluster.LockShared(Folder);
                return new DevMachine(new MachineFolder(Folder, name), !parsed.GetValue(noMonitor), terminal).Run();
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                throw new CommandFailure(ExitCode.CannotCreate, $"{exception.Message} XDG_STATE_HOME sets the folder.");
            }
        });
        return command;
    }

    private static Command CreatePower()
    {
        var node = new Argument<string>("NODE") { Description = "Such as n1" };
        var state = new Argument<string>("STATE") { Description = "'on' also starts a node that has stopped" };
        state.AcceptOnlyFromAmong("on", "off");
        var command = new Command("power", "Switch a machine of the development cluster off or on") { node, state };
        command.SetAction(async (parsed, stop) =>
        {
            var machine = new MachineFolder(Folder, parsed.GetRequiredValue(node));
            var notRunning = new CommandFailure(ExitCode.NotConnected, "no development cluster runs");
            if (!File.Exists(NodeSocket.GetLinkPath(Folder))) throw notRunning;
            if (machine.Name.Contains('/') || !File.Exists(machine.Config))
                throw new CommandFailure(ExitCode.NoSuchObject, $"the development cluster has no '{machine.Name}'");
            using var timeout = ClientCommand.CreateTimeoutSource(TimeSpan.FromMinutes(1), stop);
            try
            {
                await machine.SwitchAsync(parsed.GetRequiredValue(state), timeout.Token);
            }
            catch (OperationCanceledException)
            {
                throw notRunning;
            }
        });
        return command;
    }
}
