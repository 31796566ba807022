namespace Ocf.Resources;

/// <summary>
/// Executes an operator's grant or revocation in two rounds of arbiter calls: the first reads the current term, and the
/// second writes the next.
/// </summary>
/// <remarks>
/// A term is the version of the ticket's assignment. The client's <c>Term</c> is the latest that a majority of the
/// arbiters has, and its <c>NewestTerm</c> is the latest that it has seen or proposed.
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
        if (_proposedTerm is { } proposed)
        {
            if (client.Term == proposed) return new(OperatorOutcome.Done, Why: "");
            if (proposed.Precedes(client.Term))
                return Refuse("another command has overtaken it; see 'ocf ticket list'");
            return new(OperatorOutcome.Unknown, "too few arbiters have confirmed it; it may still take effect");
        }

        if (_hasStartedFirstRound)
        {
            if (CheckFirstRound() is { } answer) return answer;
            _proposedTerm = client.Propose(request.IsGrant);
        }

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
        // A holder counts only if it holds the ticket in the newest term. An empty name means no holder.
        var currentHolder = client.Answers.Any(each => each.Holder == client.Holder && each.HeldIn == client.NewestTerm)
            ? client.Holder
            : "";
        var isInRequestedState = request.IsGrant ? currentHolder == site : !client.Term.IsGrant;
        if (client.Term == client.NewestTerm && isInRequestedState)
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
    /// Returns why the sites may not all have the same ticket configuration, or null if they do. They have the same
    /// arbiters if every arbiter has been asked by every site, and all have named the same number of arbiters.
    /// </summary>
    private string? FindConfigurationMismatch()
    {
        // Unseen and Differing each hold the name of a site, or are empty.
        if (client.Faults is [var fault, ..])
            return $"an arbiter does not answer ({ResourceStatus.TruncateReason(fault)})";
        if (client.Answers.FirstOrDefault(each => each.Unseen != "") is { } incompleteAnswer)
            return $"'{incompleteAnswer.Unseen}' has not asked each arbiter for it with these sites and arbiters";
        if (client.Answers.FirstOrDefault(each => each.Differing != "") is { } differingAnswer)
            return $"'{differingAnswer.Differing}' has another 'expire' or 'acquire-after'";
        return null;
    }
}
