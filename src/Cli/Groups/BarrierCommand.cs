using System.CommandLine;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Cli;

/// <summary><c>ocf barrier</c>: scripts on several nodes wait for each other (paper 4.3.5).</summary>
internal static class BarrierCommand
{
    public static Command Create(Terminal terminal)
    {
        var name = new Argument<string>("BARRIER") { Description = "Its name" };
        var parties = new Argument<string>("PARTIES")
        {
            Description = "How many commands there are to be, or their nodes, as in alice,bob",
        };
        var text = new Option<string>("--text") { Description = "What all parties are to print", HelpName = "TEXT" };
        var timeout = SecondsOption.Create("--timeout", "Seconds to wait for the other parties");
        var onTimeout = EnumOption.Create<BarrierTimeout>(
            "--on-timeout", "Give up alone, end the wait of all, or fence the nodes that are missing");
        var onLoss = EnumOption.Create<PartyLoss>(
            "--on-loss", "If a party dies: end the wait of all, go on without it, or wait for another one");
        return ClientCommand.CreateInterruptible(
            "barrier", "Wait until all parties have reached a barrier; one of them prints 'first'", [name, parties],
            [text, timeout, onTimeout, onLoss], async (parsed, cluster, stop) =>
            {
                // PARTIES is either a count or a list of node names.
                var isNumber = int.TryParse(parsed.GetRequiredValue(parties), out var count);
                var waitTimeout = TimeSpan.FromSeconds(parsed.GetValue(timeout));
                var options = new BarrierOptions
                {
                    Parties = isNumber ? count : null,
                    Nodes = isNumber ? [] : parsed.GetRequiredValue(parties).Split(','),
                    OnLoss = parsed.GetEnumValue<PartyLoss>(onLoss),
                    Timeout = waitTimeout,
                    OnTimeout = parsed.GetEnumValue<BarrierTimeout>(onTimeout),
                };
                using var joinTimeout = ClientCommand.CreateTimeoutSource(waitTimeout, stop);
                await using var barrier =
                    await cluster.JoinBarrierAsync(parsed.GetRequiredValue(name), options, joinTimeout.Token);
                var passage = await barrier.EnterAsync(parsed.GetValue(text) ?? "", stop);
                // IsSerial is true for exactly one party, which can then do the work that must be done only once.
                terminal.Output.WriteLine(passage.IsSerial ? "first" : "passed");
                foreach (var party in passage.Parties.Where(party => party.Text != ""))
                    terminal.Output.WriteLine($"{party.Node}: {party.Text}");
                // The barrier may open before an interrupted party has withdrawn, but its script must not continue.
                stop.ThrowIfCancellationRequested();
                return ExitCode.Success;
            });
    }
}
