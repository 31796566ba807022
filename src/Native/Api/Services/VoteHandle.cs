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
    private readonly Lock _proposalLock = new();

    // Whether a proposal is in progress: from Propose until the client dispatches the callback with its result.
    private bool _isProposalPending;

    public void Propose(Proposal proposal, Action<Errno, VoteDecided?> onDone)
    {
        lock (_proposalLock)
        {
            ThrowIfClosedOrLost();
            if (_isProposalPending)
                throw new ErrnoException(Errno.EBUSY, "the last proposal is not done; dispatch first");
            _ = AwaitDecisionAsync(group.ProposeAsync(proposal, Stopped), onDone);
            _isProposalPending = true;
        }
    }

    public void Cast(Ballot ballot, TimeSpan timeout)
    {
        var isAccepted = RunGuarded(() => Session.CallService(stop => group.VoteAsync(ballot, stop), timeout));
        if (!isAccepted)
            throw new ErrnoException(
                Errno.ESTALE, $"phase {ballot.Phase} of proposal {ballot.Number} does not wait for this voter");
    }

    protected override void OnOpened() => Session.Mailbox.Post(WrapToRunOnlyWhileOpen(() => Deliver(group.Joined)));

    /// <summary>Forwards the group's events to the client until the handle ends, and then leaves the group.</summary>
    protected override async Task HoldAsync()
    {
        await using var membership = group;
        try
        {
            await foreach (var answer in group.ReadAsync(Stopped))
                await PostAsync(() => Deliver(answer));
        }
        catch (Exception fault)
        {
            // Record the loss before the group is disposed, or a call in between would fail as if the client had left.
            MarkLost(await Session.TranslateErrorAsync(fault));
        }
    }

    protected override unsafe void OnLost(Exception fault) => PostLoss(fault, callbacks.Lost, context);

    /// <summary>
    /// Waits for the decision on a proposal, and passes it to <paramref name="onDone"/>. If the node refuses the
    /// proposal, the callback gets an error number instead. If the client was expelled from the group, or anything else
    /// fails, the whole handle is lost.
    /// </summary>
    private async Task AwaitDecisionAsync(Task<VoteDecided> proposed, Action<Errno, VoteDecided?> onDone)
    {
        try
        {
            var decided = await proposed;
            PostProposalResult(() => onDone(0, decided));
        }
        catch (Exception fault)
        {
            var translated = await Session.TranslateErrorAsync(fault);
            if (fault is RequestRefusedException { Reason: not RefusalReason.Expelled })
                PostProposalResult(() => onDone(Posix.RecordError(translated), null));
            else
                MarkLost(translated);
        }
    }

    private void PostProposalResult(Action callback) => Session.Mailbox.Post(WrapToRunOnlyWhileOpen(() =>
    {
        lock (_proposalLock) _isProposalPending = false;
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
