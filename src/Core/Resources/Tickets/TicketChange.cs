namespace Ocf.Resources;

/// <summary>
/// Executes an operator's grant or revocation in two rounds of arbiter calls: the first reads the current term, and the
/// second writes the next.
/// </summary>
internal sealed class TicketChange(string site, TicketClient client, ChangeTicket request)
{
    private bool _hasAsked;
    private TicketTerm? _proposed;

    public ChangeTicket Request => request;

    /// <summary>
    /// Advances the command, and returns its answer, or null while it is under way. Call it before each
    /// <see cref="TicketClient.Poll"/>.
    /// </summary>
    public OrderAnswered? Advance()
    {
        if (client.IsAsking) return null;
        if (_proposed is { } proposed)
        {
            if (client.Term == proposed) return new(OperatorOutcome.Done, Why: "");
            if (proposed.Precedes(client.Term))
                return Refuse("another command has overtaken it; see 'ocf ticket list'");
            return new(OperatorOutcome.Unknown, "too few arbiters have confirmed it; it may still take effect");
        }

        if (_hasAsked)
        {
            if (Judge() is { } answer) return answer;
            _proposed = client.Propose(request.IsGrant);
        }

        _hasAsked = true;
        client.PollSoon();
        return null;
    }

    public static OrderAnswered Refuse(string why) => new(OperatorOutcome.Refused, why);

    /// <summary>
    /// Checks the result of the first round. Returns the answer if the command is refused or has nothing to change, and
    /// null if a new term is to be proposed.
    /// </summary>
    private OrderAnswered? Judge()
    {
        if (client.Answers.Count < client.Ticket.Majority)
            return Refuse($"no majority of the arbiters answers ({ResourceStatus.Shortened(client.Faults[0])})");
        // A holder counts only if it holds the ticket in the newest term.
        var holder = client.Answers.Any(each => each.Holder == client.Holder && each.HeldIn == client.Newest)
            ? client.Holder
            : "";
        var isInRequestedState = request.IsGrant ? holder == site : !client.Term.IsGrant;
        if (client.Term == client.Newest && isInRequestedState)
            return new OrderAnswered(OperatorOutcome.Done, Why: "", WasSoAlready: true);
        if (!request.IsGrant) return null;
        if (holder != "" && holder != site)
            return Refuse($"the site '{holder}' holds it; first run: ocf ticket revoke {request.Ticket}");
        if (client.Newest != TicketTerm.None || request.IsForced) return null;
        return FindDoubt() is { } doubt
            ? Refuse($"the first grant checks that all sites have the same ticket, and {doubt}; --force skips that")
            : null;
    }

    /// <summary>
    /// Returns why the sites may not all have the same ticket, or null. If each arbiter has seen each site with the
    /// same count, all sites have the same arbiters.
    /// </summary>
    private string? FindDoubt()
    {
        if (client.Faults is [var fault, ..]) return $"an arbiter does not answer ({ResourceStatus.Shortened(fault)})";
        if (client.Answers.FirstOrDefault(each => each.Unseen != "") is { } lacking)
            return $"'{lacking.Unseen}' has not asked each arbiter for it with these sites and arbiters";
        if (client.Answers.FirstOrDefault(each => each.Differing != "") is { } other)
            return $"'{other.Differing}' has another 'expire' or 'acquire-after'";
        return null;
    }
}
