using System.CommandLine;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Cli;

/// <summary><c>ocf vote</c>: scripts on several nodes decide something together (paper 4.3.4).</summary>
internal static class VoteCommand
{
    /// <summary>The exit code with which a command asks for another phase: EX_TEMPFAIL of <c>sysexits.h</c>.</summary>
    private const int Continue = 75;

    private static Argument<string> GroupName => new("GROUP") { Description = "The name of the voting group" };

    public static Command Create(Terminal terminal)
    {
        var group = GroupName;
        return new Command("vote", "Vote on proposals in a group")
        {
            Join(terminal),
            Propose(terminal),
            ClientCommand.Create("show", "Print the state value and the voters of a group", [group],
                async (parsed, cluster, stop) =>
                {
                    // Join with weight 0, to see the group without affecting its votes.
                    await using var place = await cluster.JoinVotingAsync(
                        parsed.GetRequiredValue(group), text: "", weight: 0, stop);
                    terminal.Output.WriteLine($"state: {place.Joined.State}");
                    foreach (var (id, node, text, weight) in place.Joined.Voters)
                        terminal.Output.WriteLine($"voter {id} on {node}, weight {weight}: {text}");
                }),
        };
    }

    private static Command Join(Terminal terminal)
    {
        var group = GroupName;
        var program = HeldProgram.Argument(
            $"What to run in each phase, after '--': 0 approves, {Continue} wants another phase, all else rejects");
        var weight = Number("--weight", "What the vote counts (default: 1)");
        var admit = new Option<int?>("--admit")
        {
            Description = "The voters decide on each new one, whose node is OCF_APPLICANT; so long may a phase take",
            HelpName = "SECONDS",
        };
        var onExpel = ExpelOption.Create();
        var command = ClientCommand.CreateEndless(
            "join", "Vote by a command, which gets OCF_PROPOSAL, OCF_STATE, OCF_PHASE and OCF_TOKEN", [group, program],
            async (parsed, cluster, stop) =>
            {
                var words = parsed.GetRequiredValue(program);
                var options = new GroupOptions
                {
                    Text = Path.GetFileName(words[0]),
                    Admission = parsed.GetValue(admit) is { } seconds ? new(TimeSpan.FromSeconds(seconds)) : null,
                };
                // Join again whenever the connection to the node is lost.
                while (true)
                {
                    await using var place = await cluster.JoinVotingAsync(
                        parsed.GetRequiredValue(group), options, parsed.GetValue(weight) ?? 1, stop);
                    var voting = VoteUntilLostAsync(place, words, terminal, stop);
                    await ExpelOption.WatchAsync(voting, parsed.GetValue(onExpel), stop);
                }
            });
        return command.With(weight, admit, onExpel);
    }

    private static Command Propose(Terminal terminal)
    {
        var group = GroupName;
        var text = new Argument<string>("TEXT") { Description = "What is to be decided" };
        var state = new Option<string>("--state") { Description = "The state value if approved", HelpName = "TEXT" };
        var limit = SecondsOption.Create("--timeout", "Seconds to wait for the voters, and for each phase");
        var voters = Number("--voters", "Wait until voters of this weight have joined (default: 1)");
        var needed = Number("--needed", "The weight that must approve (default: all)");
        var majority = new Option<bool>("--majority") { Description = "More than half of the weight is enough" };
        var lenient = new Option<bool>("--approve-by-default") { Description = "Lost and tardy voters approve" };
        return ClientCommand.CreateVerdict(
            "propose", "Ask the voters, and end with 0 if they approve and with 1 if they reject", [group, text],
            [state, limit, voters, needed, majority, lenient], async (parsed, cluster, stop) =>
            {
                var timeout = TimeSpan.FromSeconds(parsed.GetValue(limit));
                var proposal = new Proposal(
                    parsed.GetRequiredValue(text), timeout, parsed.GetValue(state), parsed.GetValue(lenient),
                    parsed.GetValue(majority), parsed.GetValue(needed) ?? 0, parsed.GetValue(voters) ?? 1);
                using var waiting = ClientCommand.Limited(timeout, stop);
                await using var place =
                    await cluster.JoinVotingAsync(parsed.GetRequiredValue(group), text: "", weight: 0, waiting.Token);
                // Ignore a timeout here. If too few voters have joined, the refusal of the proposal reports how many.
                await UntilVotersAsync(place, Math.Max(proposal.Quorum, proposal.Needed), waiting.Token)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                var decided = await place.ProposeAsync(proposal, stop);
                Print(decided, terminal);
                return decided.IsApproved ? ExitCode.Success : ExitCode.ClaimFailed;
            });
    }

    private static Option<int?> Number(string name, string description) =>
        new(name) { Description = description, HelpName = "NUMBER" };

    /// <summary>Waits until the voters of the group have at least this total weight.</summary>
    private static async Task UntilVotersAsync(VotingGroup place, int weight, CancellationToken stop) =>
        await place.ReadAsync(stop).Prepend(place.Joined).OfType<VotersTold>()
            .FirstAsync(response => response.Voters.Sum(voter => voter.Weight) >= weight, stop);

    private static async Task VoteUntilLostAsync(
        VotingGroup place, string[] command, Terminal terminal, CancellationToken stop)
    {
        try
        {
            await foreach (var response in place.ReadAsync(stop))
            {
                if (response is VoteDecided decided) Print(decided, terminal);
                if (response is VoteAsked asked)
                    await place.VoteAsync(asked, await AskAsync(command, asked, stop), stop);
            }
        }
        catch (OutcomeUnknownException lost)
        {
            terminal.Error.WriteLine($"{lost.Message}; results may be missed until this voter has joined again");
        }
    }

    /// <summary>Runs the voter's command for one phase, and converts its exit code into a vote.</summary>
    private static async Task<Vote> AskAsync(string[] command, VoteAsked asked, CancellationToken stop)
    {
        using var limited = ClientCommand.Limited(asked.Proposal.Limit ?? default, stop);
        var exitCode = await HeldProgram.RunAsync(
            command, asked.Number, held: null, limited.Token, ("OCF_PROPOSAL", asked.Proposal.Text),
            ("OCF_STATE", asked.Proposal.State ?? ""), ("OCF_PHASE", $"{asked.Phase}"),
            ("OCF_APPLICANT", asked.Applicant?.Node ?? ""));
        return exitCode switch
        {
            0 => Vote.Approve,
            Continue => Vote.Continue,
            _ => Vote.Reject,
        };
    }

    private static void Print(VoteDecided decided, Terminal terminal)
    {
        var what = (decided.Proposal.Admit > 0 ? "admission of " : "") + decided.Proposal.Text;
        terminal.Output.WriteLine($"{(decided.IsApproved ? "approved" : "rejected")}: {what}");
        if (decided.LacksQuorum) terminal.Output.WriteLine("  the group has lost its quorum");
        foreach (var (voter, vote, source, message) in decided.Votes)
        {
            var how = (source == VoteSource.Cast ? $"{vote}" : $"{vote} ({source})").ToLowerInvariant();
            terminal.Output.WriteLine($"  {voter.Node}: {how} {message}".TrimEnd());
        }

        terminal.Output.Flush();
    }
}
