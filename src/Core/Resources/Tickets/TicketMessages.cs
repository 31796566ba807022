using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The version of a ticket's assignment to a site. Each operator command begins a new term. So does a handover, in
/// which the holder passes the ticket to a site that can run more of its resources. The greater term wins, and a
/// failover does not change the term.
/// </summary>
/// <remarks>
/// The messages in this file use three more concepts:
/// <list type="bullet">
/// <item>
/// Reservation. When an arbiter leases the ticket to a site, it refuses the ticket to other sites until the lease is
/// over and the resources have had time to stop.
/// </item>
/// <item>
/// Lessee. This random id in the reservation distinguishes the real holder from a cloned cluster or a restored backup
/// with the same site name.
/// </item>
/// <item>
/// Quarantine. An arbiter that sees a ticket for the first time may have lost a reservation along with its disk. So
/// for one reservation time it only renews existing leases, and gives out no new one.
/// </item>
/// </list>
/// </remarks>
/// <param name="Number">
/// Four bit fields: the count of commands (from bit 40), the count of handovers since the last command (from bit 20),
/// the <see cref="Streak"/> (from bit 16), and the count of commands given on nodes of release 0.2.0 (from bit 0).
/// Commands have the highest bits, so a command wins against a handover that happens at the same time.
/// </param>
/// <param name="Site">Where the ticket was granted; empty if it was revoked.</param>
[Wire]
internal readonly partial record struct TicketTerm(ulong Number, [Max(ArbitratedTicket.MaxNameLength)] string Site)
{
    // Adding one of these to Number increments that bit field.
    private const ulong CommandStep = 1UL << 40;
    private const ulong HandoverStep = 1UL << 20;
    private const ulong StreakStep = 1UL << 16;

    public static TicketTerm None => new(Number: 0, Site: "");

    public bool IsGrant => Site != "";

    /// <summary>
    /// Whether a handover began this term. A handover clears the lowest field, and a node of release 0.2.0 increments
    /// that field for a command. So if the field is above zero, such a command came after the last handover.
    /// </summary>
    public bool IsHandover => HandoverCount > 0 && LegacyCommandCount == 0;

    /// <summary>
    /// The number of handovers in a row after which the resources have not run for long. It is limited, so that sites
    /// do not pass the ticket back and forth endlessly.
    /// </summary>
    public int Streak => IsHandover ? (int)StreakField : 0;

    private ulong HandoverCount => Number % CommandStep / HandoverStep;

    private ulong StreakField => Number % HandoverStep / StreakStep;

    private ulong LegacyCommandCount => Number % StreakStep;

    /// <summary>Whether the number leaves room for later terms.</summary>
    public bool IsPlausible => Number < long.MaxValue;

    public bool Precedes(TicketTerm other) =>
        Number < other.Number || (Number == other.Number && string.CompareOrdinal(Site, other.Site) < 0);

    /// <summary>Returns the later of the two terms.</summary>
    public TicketTerm MaxWith(TicketTerm other) => Precedes(other) ? other : this;

    /// <summary>Returns the term with one more command, and all lower fields cleared.</summary>
    public TicketTerm NextForCommand(string site) => new((Number / CommandStep + 1) * CommandStep, site);

    /// <summary>Returns the term with one more handover and the given streak, and the lowest field cleared.</summary>
    public TicketTerm NextForHandover(string site, int streak) =>
        new((Number / HandoverStep + 1) * HandoverStep + (ulong)streak * StreakStep, site);
}

/// <summary>What a <see cref="TicketRequest"/> asks the arbiter to do.</summary>
internal enum TicketAction
{
    /// <summary>The site only reads the ticket's state.</summary>
    Query,

    /// <summary>The site asks for a new lease.</summary>
    Acquire,

    /// <summary>
    /// The site extends its lease. It uses the answer only if that arrives before the lease has expired.
    /// </summary>
    Renew,

    /// <summary>
    /// The site asks the arbiter to end its reservation from an earlier term. It sends this only when none of its nodes
    /// uses the lease of that term any more, and none will.
    /// </summary>
    Release,
}

/// <summary>The intent of the sender of a <see cref="TicketRequest"/>.</summary>
internal enum TicketStance
{
    /// <summary>The sender only observes, because it does not coordinate a view with quorum.</summary>
    Watches,

    /// <summary>The sender coordinates a view with quorum, so its site is a candidate for the ticket.</summary>
    Wants,

    /// <summary>
    /// The sender claims the reservation of its site's earlier lessee, because the site's daemons have restarted and
    /// found the resources still running. A cluster that was started from a copy of the disks would find them stopped.
    /// </summary>
    Inherits,
}

/// <summary>A member's request to each arbiter of a ticket.</summary>
/// <param name="Sites">The ticket's sites, sorted.</param>
/// <param name="Arbiters">The number of the ticket's arbiters.</param>
/// <param name="Reservation">How long the arbiter must refuse the ticket to other sites.</param>
/// <param name="Newest">
/// The greatest term that the sender has seen or proposed, even if no majority has it yet. The arbiter adopts it.
/// </param>
/// <param name="Term">
/// The term in which the action is meant: that of the existing lease for a renewal, and otherwise the greatest term
/// that a majority of the arbiters is known to have.
/// </param>
/// <param name="Lessee">
/// The random id under which the site holds the ticket (<see cref="SiteLessees"/>); zero below protocol level 4.
/// </param>
/// <param name="Silence">The time without a request after which a lessee is considered to have ended.</param>
/// <param name="Predecessor">
/// The lessee that the site gave up at its last shutdown (<see cref="EndedLessee"/>); zero for none.
/// </param>
/// <param name="Shortfall">
/// The number of the ticket's resources that would not run at the site; <see cref="TicketUse.Unusable"/> if none would.
/// </param>
[Wire(42, 0), Since(FeatureLevel.Tickets)]
internal sealed partial record TicketRequest(
    [Max(ArbitratedTicket.MaxNameLength)] string Ticket,
    [Max(ArbitratedTicket.MaxSites, ArbitratedTicket.MaxNameLength)] IReadOnlyList<string> Sites,
    [Max(5)] int Arbiters,
    TimeSpan Reservation,
    TicketTerm Newest,
    TicketAction Action,
    TicketTerm Term,
    [Since(FeatureLevel.TicketLessees), Fixed64] ulong Lessee = 0,
    [Since(FeatureLevel.TicketLessees)] TicketStance Stance = TicketStance.Watches,
    [Since(FeatureLevel.TicketLessees)] TimeSpan Silence = default,
    [Since(FeatureLevel.TicketLessees), Fixed64] ulong Predecessor = 0,
    [Since(FeatureLevel.TicketHandovers), Max(TicketUse.Unusable)] int Shortfall = 0)
    : Message, IWirePart<TicketRequest>
{
    internal override bool IsPlausible => Newest.IsPlausible && Term.IsPlausible;
}

/// <summary>The state of a ticket at one arbiter, after the request.</summary>
/// <param name="Term">The greatest term that the arbiter knows.</param>
/// <param name="Holder">The site for which it is reserved; empty for none.</param>
/// <param name="HeldIn">The term in which the last reservation was made, which may be an earlier one.</param>
/// <param name="IsLeased">Whether this request has acquired or renewed the lease at this arbiter.</param>
/// <param name="IsAvailable">Whether the sender could acquire the ticket now.</param>
/// <param name="Quarantine">How much longer this arbiter only renews leases.</param>
/// <param name="Unseen">The name of a site that has not asked since the arbiter started; empty for none.</param>
/// <param name="Differing">
/// The name of a site that asks for another reservation time than the sender; empty for none.
/// </param>
/// <param name="Lessee">The lessee of the reservation; zero from an arbiter of release 0.2.0.</param>
/// <param name="HasCopy">Whether a clone of the holding site keeps asking, under another lessee.</param>
/// <param name="Candidates">The other sites that would acquire the ticket now.</param>
/// <param name="IsHolderIdle">The holder has last reported that it cannot run the resources of the ticket.</param>
[Wire(42, 1), Since(FeatureLevel.Tickets)]
internal sealed partial record TicketAnswer(
    TicketTerm Term,
    [Max(ArbitratedTicket.MaxNameLength)] string Holder,
    TicketTerm HeldIn,
    bool IsLeased,
    bool IsAvailable,
    TimeSpan Quarantine,
    [Max(ArbitratedTicket.MaxNameLength)] string Unseen,
    [Max(ArbitratedTicket.MaxNameLength)] string Differing,
    [Since(FeatureLevel.TicketLessees), Fixed64] ulong Lessee,
    [Since(FeatureLevel.TicketLessees)] bool HasCopy,
    [Since(FeatureLevel.TicketHandovers), Max(ArbitratedTicket.MaxSites)] IReadOnlyList<CandidateSite> Candidates,
    [Since(FeatureLevel.IdleHolders)] bool IsHolderIdle = false)
    : Message, IWirePart<TicketAnswer>
{
    // A quarantine lasts one reservation time, which an arbiter accepts only up to three times MaxDuration.
    internal override bool IsPlausible =>
        Term.IsPlausible && Quarantine >= TimeSpan.Zero && Quarantine <= 3 * ArbitratedTicket.MaxDuration;
}

/// <summary>A site with quorum that asks for a ticket, and could use it.</summary>
/// <param name="Shortfall">The number of the ticket's resources that would not run at that site.</param>
[Wire, Since(FeatureLevel.TicketHandovers)]
internal readonly partial record struct CandidateSite(
    [Max(ArbitratedTicket.MaxNameLength)] string Site, [Max(TicketUse.Unusable)] int Shortfall);

/// <summary>An arbiter's refusal to serve the ticket to the sender, with the reason for operators.</summary>
[Wire(42, 2), Since(FeatureLevel.Tickets)]
internal sealed partial record TicketRefused([Max(200)] string Why) : Message;

/// <summary>
/// Shares leases between a coordinator and another node of its view. An exchange has three messages: A to B, B to A,
/// and A to B again. So each side gets an answer to a message of its own, and can count the lease's remaining time from
/// the moment at which it sent that message. The nodes' clocks therefore need not agree.
/// </summary>
/// <param name="SentAt">In ticks of the sender's clock.</param>
/// <param name="Echo">The <c>SentAt</c> of the message that this one answers; absent in the first.</param>
/// <param name="IsLast">This is the third message, which gets no answer.</param>
[Wire(42, 3), Since(FeatureLevel.Tickets)]
internal sealed partial record TicketsShared(
    ViewId View,
    long SentAt,
    long? Echo,
    bool IsLast,
    [Max(ArbitratedTicket.MaxCount)] IReadOnlyList<SharedTicket> Tickets) : Message
{
    public override Channel Channel => Channel.Reliable;

    internal override bool IsPlausible =>
        Tickets.All(each => each.Term.IsPlausible && each.Remaining <= ArbitratedTicket.MaxDuration);
}

/// <summary>What a node knows of one ticket.</summary>
/// <param name="Term">The greatest term that a majority of the arbiters is known to have.</param>
/// <param name="LeaseTerm">The term of the sender's latest lease, which may be an earlier one.</param>
/// <param name="Remaining">The time left on the sender's lease; zero without one.</param>
/// <param name="IsIdle">Whether none of the ticket's resources is active on the sender, or can start there.</param>
/// <param name="Lessee">The lessee that the sender uses in its requests to the arbiters.</param>
/// <param name="Inherits">The sender has just restarted, and has found its resources running.</param>
/// <param name="HasServed">
/// The ticket's resources have run long enough in this term to end a streak of handovers.
/// </param>
/// <param name="Unreached">A bit for each arbiter, in the file's order, that does not answer the sender.</param>
[Wire]
internal readonly partial record struct SharedTicket(
    [Max(ArbitratedTicket.MaxNameLength)] string Ticket,
    TicketTerm Term,
    TicketTerm LeaseTerm,
    TimeSpan Remaining,
    bool IsIdle,
    [Since(FeatureLevel.TicketLessees), Fixed64] ulong Lessee = 0,
    [Since(FeatureLevel.TicketLessees)] bool Inherits = false,
    [Since(FeatureLevel.TicketHandovers)] bool HasServed = false,
    [Since(FeatureLevel.TicketRelays), Max(31)] int Unreached = 0);

/// <summary>Asks a member to pass a <see cref="TicketRequest"/> to an arbiter that the sender cannot reach.</summary>
/// <param name="Arbiter">The arbiter's fingerprint, or its host if it has none.</param>
[Wire(42, 7), Since(FeatureLevel.TicketRelays)]
internal sealed partial record TicketRelayWanted(
    ViewId View, long Call, [Max(WireBounds.Text)] string Arbiter, TicketRequest Request) : Message
{
    public override Channel Channel => Channel.Reliable;

    internal override bool IsPlausible => Request.IsPlausible;
}

/// <summary>The arbiter's answer to a <see cref="TicketRelayWanted"/>. Nothing is sent if it gives none.</summary>
[Wire(42, 8), Since(FeatureLevel.TicketRelays)]
internal sealed partial record TicketRelayed(ViewId View, long Call, TicketAnswer Answer) : Message
{
    public override Channel Channel => Channel.Reliable;

    internal override bool IsPlausible => Answer.IsPlausible;
}

/// <summary>What an arbiter stores of a ticket. A renewal changes nothing in it.</summary>
/// <param name="Slot">The key of this record in the arbiter's store.</param>
/// <param name="Arbiters">The number of the ticket's arbiters.</param>
/// <param name="Holder">The site for which the ticket is reserved; empty for none.</param>
/// <param name="HeldIn">The term of the last reservation.</param>
/// <param name="Reservation">How long the holder keeps the ticket after a restart of the arbiter.</param>
/// <param name="IsQuarantined">A lease that this store does not know may still be in force.</param>
[Wire(42, 32), Since(FeatureLevel.Tickets)]
internal sealed partial record TicketRecord(
    ulong Slot,
    [Max(ArbitratedTicket.MaxNameLength)] string Ticket,
    [Max(ArbitratedTicket.MaxSites, ArbitratedTicket.MaxNameLength)] IReadOnlyList<string> Sites,
    [Max(5)] int Arbiters,
    TicketTerm Term,
    [Max(ArbitratedTicket.MaxNameLength)] string Holder,
    TicketTerm HeldIn,
    TimeSpan Reservation,
    bool IsQuarantined,
    [Since(FeatureLevel.TicketLessees), Fixed64] ulong Lessee = 0) : Record
{
    public override ulong Key => Slot;
}

/// <summary>
/// A lessee that a site gave up when its last node shut down, after the resources had stopped. When that node returns,
/// it names this lessee as its predecessor, and so gets the reservation at once.
/// </summary>
/// <remarks>
/// A lessee in use is never stored, because a copy of the disk could then pose as the holder. An ended lessee is safe
/// to store, because it works only once: the arbiter replaces it with the lessee of the first cluster that names it.
/// </remarks>
[Wire, Since(FeatureLevel.TicketLessees)]
internal readonly partial record struct EndedLessee(
    [Max(ArbitratedTicket.MaxNameLength)] string Ticket, [Fixed64] ulong Lessee);

/// <summary>
/// Written by the last node of a site as it leaves, so that it need not wait for the reservation to expire when it
/// returns.
/// </summary>
[Wire(42, 33), Since(FeatureLevel.TicketLessees)]
internal sealed partial record EndedLesseesRecord(
    [Max(ArbitratedTicket.MaxCount)] IReadOnlyList<EndedLessee> Lessees) : Record;

/// <summary>Fires when a poll, the end of a lease or a relay's deadline is due.</summary>
internal sealed record TicketTimer(Instant Due) : Alarm;
