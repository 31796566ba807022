using Ocf.Client;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Native;

/// <summary>
/// The handle that <c>ocf_vote_join</c> returns. It sends proposals and ballots, and delivers the group's events as
/// callbacks.
/// </summary>
internal sealed class VoteHandle(Session session, VotingGroup group, CVoteOptions callbacks, nint context)
    : SessionHandle(session)
{
    private readonly Lock _proposing = new();
    private bool _hasProposal;

    public void Propose(Proposal proposal, Action<Errno, VoteDecided?> done)
    {
        lock (_proposing)
        {
            ThrowIfOver();
            if (_hasProposal) throw new ErrnoException(Errno.EBUSY, "the last proposal is not done; dispatch first");
            _ = FinishAsync(group.ProposeAsync(proposal, Stopped), done);
            _hasProposal = true;
        }
    }

    public void Cast(Ballot ballot, TimeSpan timeout)
    {
        var isAccepted = Guard(() => Session.Ask(stop => group.VoteAsync(ballot, stop), timeout));
        if (!isAccepted)
            throw new ErrnoException(
                Errno.ESTALE, $"phase {ballot.Phase} of proposal {ballot.Number} does not wait for this voter");
    }

    protected override void OnOpened() => Session.Mailbox.Post(WhileOpen(() => Deliver(group.Joined)));

    protected override async Task HoldAsync()
    {
        await using var leaving = group;
        try
        {
            await foreach (var answer in group.ReadAsync(Stopped))
                await PostAsync(() => Deliver(answer));
        }
        catch (Exception fault)
        {
            // Record the loss before the group is disposed, or a call in between would fail as if the client had left.
            Lose(await Session.ExplainAsync(fault));
        }
    }

    protected override unsafe void OnLost(Exception fault) => PostLoss(fault, callbacks.Lost, context);

    /// <summary>
    /// Waits for the decision on a proposal, and reports it or its refusal. Any other failure, and an expulsion, ends
    /// the handle.
    /// </summary>
    private async Task FinishAsync(Task<VoteDecided> proposed, Action<Errno, VoteDecided?> done)
    {
        try
        {
            var decided = await proposed;
            Finish(() => done(0, decided));
        }
        catch (Exception fault)
        {
            var explained = await Session.ExplainAsync(fault);
            if (fault is RequestRefusedException { Reason: not RefusalReason.Expelled })
                Finish(() => done(Posix.Report(explained), null));
            else
                Lose(explained);
        }
    }

    private void Finish(Action callback) => Session.Mailbox.Post(WhileOpen(() =>
    {
        lock (_proposing) _hasProposal = false;
        callback();
    }));

    private unsafe void Deliver(ClientAnswer answer)
    {
        using var arena = new Arena();
        switch (answer)
        {
            case VotersTold response when callbacks.Members is not null:
                callbacks.Members(Id, CVoteMembers.Write(response, arena), context);
                break;
            case VoteAsked asked when callbacks.Asked is not null:
                callbacks.Asked(Id, CVoteRound.Write(asked, arena), context);
                break;
            case VoteDecided decided when callbacks.Decided is not null:
                callbacks.Decided(Id, CVoteRound.Write(decided, arena), context);
                break;
        }
    }
}
