using System.CommandLine;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf election run NAME -- COMMAND</c>: runs a command on one node of the cluster at a time, as <c>flock</c> does
/// on one machine.
/// </summary>
internal static class ElectionCommand
{
    public static Command Create(Terminal terminal)
    {
        var name = new Argument<string>("ELECTION") { Description = "Its name" };
        return new Command("election", "Elect one leader in the cluster")
        {
            CreateRunCommand(),
            ClientCommand.Create("leader", "Print the node of the leader", [name],
                async (parsed, cluster, stop) =>
                {
                    var election = parsed.GetRequiredValue(name);
                    var leader = await cluster.State.GetAsync($"elections/{election}", stop)
                        ?? throw new CommandFailure(ExitCode.NoSuchObject, $"no client leads in '{election}'");
                    terminal.Output.WriteLine(leader.Holder);
                }),
        };
    }

    private static Command CreateRunCommand()
    {
        var name = new Argument<string>("ELECTION") { Description = "Commands with the same one run one at a time" };
        var program = ExclusiveCommandRunner.CreateCommandArgument("What to run as the leader, after '--'");
        var guardOptions = new GuardOptions();
        var lease = new Option<int?>("--lease")
        {
            Description = "Lose the lead if it cannot be renewed for so long; the next leader waits for no fencing",
            HelpName = "SECONDS",
        };
        return ClientCommand.CreateLongRunning(
            "run", "Wait for the lead, and run a command with it; OCF_TOKEN is its fencing token", [name, program],
            async (parsed, cluster, stop) =>
            {
                var election = parsed.GetRequiredValue(name);
                TimeSpan? leaseDuration = parsed.GetValue(lease) is { } seconds ? TimeSpan.FromSeconds(seconds) : null;
                await using var hold = leaseDuration is { } length
                    ? await cluster.LeadAsync(election, length, text: "", stop)
                    : await cluster.LeadAsync(election, text: "", stop);
                return await ExclusiveCommandRunner.RunAsync(
                    parsed.GetRequiredValue(program), guardOptions.Read(parsed), hold, leaseDuration, stop);
            }).With([lease, .. guardOptions.All]);
    }
}
