using Ocf.Resources;

namespace Ocf.Client;

/// <inheritdoc cref="ClusterTickets"/>
public interface IClusterTickets
{
    /// <inheritdoc cref="ClusterTickets.ListAsync"/>
    Task<IReadOnlyList<TicketStatus>> ListAsync(CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterTickets.ChangeAsync"/>
    Task ChangeAsync(ChangeTicket change, CancellationToken cancellation = default);
}
