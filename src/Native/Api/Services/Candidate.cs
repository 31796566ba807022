using Ocf.Client;

namespace Ocf.Native;

/// <summary>
/// The handle that <c>ocf_election_join</c> returns. It runs for election, and makes one callback when it wins and
/// another when it loses the lead or its session.
/// </summary>
internal sealed class Candidate(
    Session session, Func<CancellationToken, Task<Hold>> winElection, CElectionOptions callbacks, nint context)
    : SessionHandle(session)
{
    // Null until the candidate has won.
    private volatile Term? _term;

    public ulong GetToken()
    {
        if (_term is { } term) return HasEnded(term) ? throw LeadLostError() : term.Token;
        ThrowIfClosedOrLost();
        throw new ErrnoException(Errno.EAGAIN, "this candidate does not lead yet");
    }

    protected override async Task HoldAsync()
    {
        await using var hold = await winElection(Stopped);
        var term = new Term(hold.Token, hold.Lost);
        _term = term;
        Session.Mailbox.Post(WrapToRunOnlyWhileOpen(() => NotifyElected(term)));
        using var stoppedOrLost = CancellationTokenSource.CreateLinkedTokenSource(Stopped, term.Lost);
        await Task.Delay(Timeout.Infinite, stoppedOrLost.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        MarkLost(LeadLostError());
    }

    // A leader must stop at once, so there is no time to probe the node for the cause.
    protected override unsafe void OnLost(Exception fault) =>
        PostLoss(_term is null ? fault : LeadLostError(), callbacks.Lost, context);

    private static ErrnoException LeadLostError() =>
        new(Errno.ECONNRESET, "the lead is lost: its node or lease has ended, or an administrator has removed it");

    private bool HasEnded(Term term) => term.Lost.IsCancellationRequested || Session.Ended.IsCancellationRequested;

    private unsafe void NotifyElected(Term term)
    {
        if (!HasEnded(term)) callbacks.Elected(Id, term.Token, context);
    }

    private sealed record Term(ulong Token, CancellationToken Lost);
}
