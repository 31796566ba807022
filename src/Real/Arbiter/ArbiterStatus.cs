using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// What <c>ocf arbiter status</c> shows. Nodes appear by number, because an arbiter does not receive their names.
/// </summary>
internal sealed record ArbiterStatus(string Fingerprint, string Address, int Port, AdmittedCluster[] Clusters);

/// <summary>The status of one cluster that the arbiter serves.</summary>
/// <param name="Fingerprints">The fingerprints of its admitted keys; two while the cluster replaces its key.</param>
/// <param name="Vote">The partition that last received the arbiter's vote; null if none has.</param>
/// <param name="Warnings">
/// Warnings about other clusters that use the same name and key; null if the running arbiter is of release 0.2.0.
/// </param>
internal sealed record AdmittedCluster(
    string Name, string[] Fingerprints, ConnectedNode[] Connected, GrantedVote? Vote, ReservedTicket[] Tickets,
    string[]? Warnings = null);

internal sealed record ConnectedNode(int Number, string Address);

/// <summary>The partition to which the arbiter has granted its vote.</summary>
/// <param name="Epoch">The epoch of that partition's view.</param>
internal sealed record GrantedVote(ulong Epoch, int[] Nodes)
{
    /// <summary>Describes a grant to these members; returns null if there are none.</summary>
    public static GrantedVote? FromGrant(ViewId view, NodeSet members)
    {
        var nodes = new List<int>();
        foreach (var node in members) nodes.Add(node.Index);
        return nodes is [] ? null : new(view.Epoch, [.. nodes]);
    }

    public override string ToString() => $"{string.Join(", ", Nodes.Select(node => $"node {node}"))} in epoch {Epoch}";
}

/// <summary>The state of a ticket at this arbiter.</summary>
/// <param name="ReservedFor">
/// The site for which this arbiter has reserved the ticket; null for none. A site needs a majority of the arbiters.
/// </param>
internal sealed record ReservedTicket(string Name, bool Granted, string? ReservedFor)
{
    public static ReservedTicket FromRecord(TicketRecord record) =>
        new(record.Ticket, record.Term.IsGrant, record.Holder == "" ? null : record.Holder);

    public override string ToString() =>
        $"{Name} is {(Granted ? "granted" : "not granted")}, and reserved for {ReservedFor ?? "no site"}";
}
