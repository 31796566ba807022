using Ocf.Resources;

namespace Ocf.Client;

/// <summary>The tickets that arbiters lease to this cluster or to another site.</summary>
public sealed class ClusterTickets : IClusterTickets
{
    private readonly INodeLink _link;

    internal ClusterTickets(INodeLink link) => _link = link;

    /// <summary>
    /// Lists the tickets as this node knows them. The list is empty if the node runs an earlier release.
    /// </summary>
    public async Task<IReadOnlyList<TicketStatus>> ListAsync(CancellationToken cancellation = default)
    {
        try
        {
            var listed = await _link.CallAsync<TicketsListed>(new ListTickets(), cancellation).ConfigureAwait(false);
            return listed.Parts[0].Tickets;
        }
        catch (RequestRefusedException fault) when (fault.IsOfEarlierRelease)
        {
            return [];
        }
    }

    /// <summary>Changes a ticket. Completes when a majority of the arbiters has stored the command.</summary>
    public async Task ChangeAsync(ChangeTicket change, CancellationToken cancellation = default)
    {
        var responses = await _link.TryCallAsync<OrderAnswered>(change, cancellation).ConfigureAwait(false);
        var answer = responses?.Parts[0] ?? throw new OutcomeUnknownException(_link.WhyUnanswered);
        if (answer.Outcome == OperatorOutcome.Refused) throw new RequestRefusedException(answer.Why);
        if (answer.Outcome != OperatorOutcome.Done) throw new OutcomeUnknownException(answer.Why);
    }
}
