namespace Ocf.Resources;

/// <summary>Executes an operator's command to grant a ticket to this site, or to revoke the ticket.</summary>
/// <remarks>
/// The arbiters store the latest grant or revocation as a "term", and each command writes a later term. The command
/// needs two rounds, in each of which the <see cref="TicketClient"/> calls all arbiters:
/// <list type="number">
/// <item>The first round reads the current term and holder. The command may then be refused, or be unnecessary.</item>
/// <item>The second round proposes the next term. The command is done if a majority stores that term.</item>
/// </list>
/// <c>client.Term</c> is the latest term that a majority has. <c>client.NewestTerm</c> is the latest that the client
/// has seen or proposed, so the two differ while only a minority has the newest.
/// </remarks>
internal sealed class TicketChange(string site, TicketClient client, ChangeTicket request)
{
    private bool _hasStartedFirstRound;
    private TicketTerm? _proposedTerm;

    public ChangeTicket Request => request;

    /// <summary>
    /// Advances the command, and returns its answer, or null while it is under way. Call it before each
    /// <see cref="TicketClient.Poll"/>.
    /// </summary>
    public OrderAnswered? Advance()
    {
        if (client.IsRoundInProgress) return null;

        // The second round has ended: see whether a majority has stored the proposed term.
        if (_proposedTerm is { } proposed)
        {
            if (client.MajorityTerm == proposed) return new(OperatorOutcome.Done, Why: "");
            if (proposed.Precedes(client.MajorityTerm))
                return Refuse("another command has overtaken it; see 'ocf ticket list'");
            return new(OperatorOutcome.Unknown, "too few arbiters have confirmed it; it may still take effect");
        }

        // The first round has ended: propose the next term, unless the command can be answered already.
        if (_hasStartedFirstRound)
        {
            if (CheckFirstRound() is { } answer) return answer;
            _proposedTerm = client.ProposeTerm(request.IsGrant);
        }

        // Start a round: the first on the first call, and otherwise the second.
        _hasStartedFirstRound = true;
        client.PollSoon();
        return null;
    }

    public static OrderAnswered Refuse(string reason) => new(OperatorOutcome.Refused, reason);

    /// <summary>
    /// Checks the result of the first round. Returns the answer if the command is refused or has nothing to change, and
    /// null if a new term is to be proposed.
    /// </summary>
    private OrderAnswered? CheckFirstRound()
    {
        if (client.Answers.Count < client.Ticket.Majority)
            return Refuse($"no majority of the arbiters answers ({ResourceStatus.TruncateReason(client.Faults[0])})");
        // client.Holder is the site that a majority names. It counts only if an arbiter says that the site holds the
        // ticket in the newest term (HeldIn), and not just in an earlier one. An empty name means no holder.
        var currentHolder = client.Answers.Any(each => each.Holder == client.Holder && each.HeldIn == client.NewestTerm)
            ? client.Holder
            : "";
        var isInRequestedState = request.IsGrant ? currentHolder == site : !client.MajorityTerm.IsGrant;
        var hasMajorityNewestTerm = client.MajorityTerm == client.NewestTerm;
        if (hasMajorityNewestTerm && isInRequestedState)
            return new OrderAnswered(OperatorOutcome.Done, Why: "", WasSoAlready: true);

        // A revocation needs no further check.
        if (!request.IsGrant) return null;
        if (currentHolder != "" && currentHolder != site)
            return Refuse($"the site '{currentHolder}' holds it; first run: ocf ticket revoke {request.Ticket}");
        var isFirstGrant = client.NewestTerm == TicketTerm.None;
        if (!isFirstGrant || request.IsForced) return null;
        return FindConfigurationMismatch() is { } mismatch
            ? Refuse($"the first grant checks that all sites have the same ticket, and {mismatch}; --force skips that")
            : null;
    }

    /// <summary>
    /// Returns why the sites may not all have the same ticket configuration, or null if they do. This site cannot read
    /// the other sites' files, so it relies on what each arbiter reports about their requests. The sites have the same
    /// arbiters if every site has asked every arbiter, and all sites have named the same number of arbiters.
    /// </summary>
    private string? FindConfigurationMismatch()
    {
        if (client.Faults is [var fault, ..])
            return $"an arbiter does not answer ({ResourceStatus.TruncateReason(fault)})";
        // Unseen names a site that has not asked this arbiter yet, and so may have other arbiters in its file.
        if (client.Answers.FirstOrDefault(each => each.Unseen != "") is { } incompleteAnswer)
            return $"'{incompleteAnswer.Unseen}' has not asked each arbiter for it with these sites and arbiters";
        // Differing names a site that asks for a different reservation time than this site.
        if (client.Answers.FirstOrDefault(each => each.Differing != "") is { } differingAnswer)
            return $"'{differingAnswer.Differing}' has another 'expire' or 'acquire-after'";
        return null;
    }
}
