using System.CommandLine;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Cli;

/// <summary><c>ocf vote</c>: scripts on several nodes decide something together (paper 4.3.4).</summary>
/// <remarks>
/// Each voter has a weight. A proposal is decided in one or more phases: in each, every voter approves, rejects, or
/// asks for another phase. An approved proposal may set the group's state value. An applicant is a client whose
/// admission to the group the voters decide.
/// </remarks>
internal static class VoteCommand
{
    /// <summary>The exit code with which a command asks for another phase: EX_TEMPFAIL of <c>sysexits.h</c>.</summary>
    private const int ContinueExitCode = 75;

    private static Argument<string> GroupArgument => new("GROUP") { Description = "The name of the voting group" };

    public static Command Create(Terminal terminal)
    {
        var group = GroupArgument;
        return new Command("vote", "Vote on proposals in a group")
        {
            CreateJoinCommand(terminal),
            CreateProposeCommand(terminal),
            ClientCommand.Create("show", "Print the state value and the voters of a group", [group],
                async (parsed, cluster, stop) =>
                {
                    // Join with weight 0, to see the group without affecting its votes.
                    await using var votingGroup = await cluster.JoinVotingAsync(
                        parsed.GetRequiredValue(group), text: "", weight: 0, stop);
                    terminal.Output.WriteLine($"state: {votingGroup.Joined.State}");
                    foreach (var (id, node, text, weight) in votingGroup.Joined.Voters)
                        terminal.Output.WriteLine($"voter {id} on {node}, weight {weight}: {text}");
                }),
        };
    }

    private static Command CreateJoinCommand(Terminal terminal)
    {
        var group = GroupArgument;
        var commandArgument = ExclusiveCommandRunner.CreateCommandArgument(
            $"What to run in each phase, after '--': 0 approves, {ContinueExitCode} wants another phase, all "
            + $"else rejects");
        var weight = CreateNumberOption("--weight", "What the vote counts (default: 1)");
        // With --admit, the voters vote on each applicant. The option's value is the timeout of each phase.
        var admit = new Option<int?>("--admit")
        {
            Description = "The voters decide on each new one, whose node is OCF_APPLICANT; so long may a phase take",
            HelpName = "SECONDS",
        };
        var onExpel = ExpelOption.Create();
        var command = ClientCommand.CreateLongRunning(
            "join", "Vote by a command, which gets OCF_PROPOSAL, OCF_STATE, OCF_PHASE and OCF_TOKEN",
            [group, commandArgument],
            async (parsed, cluster, stop) =>
            {
                var commandWords = parsed.GetRequiredValue(commandArgument);
                var options = new GroupOptions
                {
                    Text = Path.GetFileName(commandWords[0]),
                    Admission = parsed.GetValue(admit) is { } seconds ? new(TimeSpan.FromSeconds(seconds)) : null,
                };
                // Join again whenever the connection to the node is lost.
                while (true)
                {
                    await using var votingGroup = await cluster.JoinVotingAsync(
                        parsed.GetRequiredValue(group), options, parsed.GetValue(weight) ?? 1, stop);
                    var voting = VoteUntilLostAsync(votingGroup, commandWords, terminal, stop);
                    await ExpelOption.WatchAsync(voting, parsed.GetValue(onExpel), stop);
                }
            });
        return command.With(weight, admit, onExpel);
    }

    private static Command CreateProposeCommand(Terminal terminal)
    {
        var group = GroupArgument;
        var text = new Argument<string>("TEXT") { Description = "What is to be decided" };
        var state = new Option<string>("--state") { Description = "The state value if approved", HelpName = "TEXT" };
        var timeoutOption = SecondsOption.Create("--timeout", "Seconds to wait for the voters, and for each phase");
        var voters = CreateNumberOption("--voters", "Wait until voters of this weight have joined (default: 1)");
        var needed = CreateNumberOption("--needed", "The weight that must approve (default: all)");
        var majority = new Option<bool>("--majority") { Description = "More than half of the weight is enough" };
        var approveByDefault =
            new Option<bool>("--approve-by-default") { Description = "Lost and tardy voters approve" };
        return ClientCommand.CreateInterruptible(
            "propose", "Ask the voters, and end with 0 if they approve and with 1 if they reject", [group, text],
            [state, timeoutOption, voters, needed, majority, approveByDefault], async (parsed, cluster, stop) =>
            {
                var timeout = TimeSpan.FromSeconds(parsed.GetValue(timeoutOption));
                var neededWeight = parsed.GetValue(needed) ?? 0; // Zero means all voters, or the majority.
                var minJoinedWeight = parsed.GetValue(voters) ?? 1;
                var proposal = new Proposal(
                    parsed.GetRequiredValue(text), timeout, parsed.GetValue(state), parsed.GetValue(approveByDefault),
                    parsed.GetValue(majority), neededWeight, minJoinedWeight);
                using var waitTimeout = ClientCommand.CreateTimeoutSource(timeout, stop);
                // Join with weight 0, to propose without voting.
                await using var votingGroup =
                    await cluster.JoinVotingAsync(
                        parsed.GetRequiredValue(group), text: "", weight: 0, waitTimeout.Token);
                // Ignore a timeout here. If too few voters have joined, the refusal of the proposal reports how many.
                await AwaitVotersAsync(votingGroup, Math.Max(minJoinedWeight, neededWeight), waitTimeout.Token)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                var decision = await votingGroup.ProposeAsync(proposal, stop);
                Print(decision, terminal);
                return decision.IsApproved ? ExitCode.Success : ExitCode.ClaimFailed;
            });
    }

    private static Option<int?> CreateNumberOption(string name, string description) =>
        new(name) { Description = description, HelpName = "NUMBER" };

    /// <summary>
    /// Waits until the voters of the group have at least this total weight. It checks the list of voters that came with
    /// the join, and then each later list.
    /// </summary>
    private static async Task AwaitVotersAsync(VotingGroup votingGroup, int weight, CancellationToken stop) =>
        await votingGroup.ReadAsync(stop).Prepend(votingGroup.Joined).OfType<VotersTold>()
            .FirstAsync(response => response.Voters.Sum(voter => voter.Weight) >= weight, stop);

    private static async Task VoteUntilLostAsync(
        VotingGroup votingGroup, string[] command, Terminal terminal, CancellationToken stop)
    {
        try
        {
            await foreach (var response in votingGroup.ReadAsync(stop))
            {
                if (response is VoteDecided decision) Print(decision, terminal);
                if (response is VoteAsked request)
                    await votingGroup.VoteAsync(request, await RunVoteCommandAsync(command, request, stop), stop);
            }
        }
        catch (OutcomeUnknownException fault)
        {
            terminal.Error.WriteLine($"{fault.Message}; results may be missed until this voter has joined again");
        }
    }

    /// <summary>Runs the voter's command for one phase, and converts its exit code into a vote.</summary>
    private static async Task<Vote> RunVoteCommandAsync(string[] command, VoteAsked request, CancellationToken stop)
    {
        using var phaseTimeout = ClientCommand.CreateTimeoutSource(request.Proposal.Limit ?? default, stop);
        // The number of the request serves as the command's fencing token.
        var exitCode = await ExclusiveCommandRunner.RunAsync(
            command, request.Number, held: null, phaseTimeout.Token, ("OCF_PROPOSAL", request.Proposal.Text),
            ("OCF_STATE", request.Proposal.State ?? ""), ("OCF_PHASE", $"{request.Phase}"),
            ("OCF_APPLICANT", request.Applicant?.Node ?? ""));
        return exitCode switch
        {
            0 => Vote.Approve,
            ContinueExitCode => Vote.Continue,
            _ => Vote.Reject,
        };
    }

    private static void Print(VoteDecided decision, Terminal terminal)
    {
        // Admit is the id of the applicant if the vote is about an admission, and otherwise zero.
        var isAdmission = decision.Proposal.Admit > 0;
        var subject = (isAdmission ? "admission of " : "") + decision.Proposal.Text;
        terminal.Output.WriteLine($"{(decision.IsApproved ? "approved" : "rejected")}: {subject}");
        if (decision.LacksQuorum) terminal.Output.WriteLine("  the group has lost its quorum");
        foreach (var (voter, vote, source, message) in decision.Votes)
        {
            var voteText = (source == VoteSource.Cast ? $"{vote}" : $"{vote} ({source})").ToLowerInvariant();
            terminal.Output.WriteLine($"  {voter.Node}: {voteText} {message}".TrimEnd());
        }

        terminal.Output.Flush();
    }
}
