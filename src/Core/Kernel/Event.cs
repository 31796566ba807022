namespace Ocf.Kernel;

/// <summary>
/// The base of everything that a component can receive in a step (paper 4.8.3). Events are immutable, so all receivers
/// may share one object, and the simulator allocates almost nothing for a broadcast.
/// </summary>
public abstract record Event
{
    /// <summary>
    /// Whether the event reports the machine's own state, which depends on no write. The host then delivers it ahead of
    /// earlier events that wait for the disk.
    /// </summary>
    internal virtual bool IsMachineState => false;
}

/// <summary>
/// An event sent by another node, or by a client on this node. Declared with <see cref="WireAttribute"/>.
/// </summary>
public abstract record Message : Event
{
    /// <summary>
    /// The type's number on the wire, made of its component's family and its own number within that family.
    /// </summary>
    public abstract int Tag { get; }

    /// <summary>The delivery guarantee with which the message is sent.</summary>
    public virtual Channel Channel => Channel.Datagram;

    /// <summary>
    /// A protocol level that the receivers are known to support. The message is encoded at least at this level, even if
    /// a lower one is in force.
    /// </summary>
    internal virtual int PeerLevel => 0;

    /// <summary>
    /// False if no correct node could send the message, in any state. The host then reports the sender, and no
    /// component gets the message. By contrast, an unreadable message (<see cref="IWireChecked"/>) stalls its stream
    /// without a warning.
    /// </summary>
    internal virtual bool IsPlausible => true;

    /// <summary>
    /// Whether the message may leave before some of its component's writes are durable. Normally the host holds a
    /// message back until all writes that caused it are on disk. If this is true, the host does not wait for the
    /// component's records that have <see cref="Record.MayBeOvertaken"/>, so the message may pass earlier messages.
    /// </summary>
    internal virtual bool MayOvertake => false;

    public abstract void Encode(WireWriter writer);
}

/// <summary>
/// A timer event, which a component has scheduled for itself. It carries its own context (epoch, view, id), because a
/// timer is never cancelled: the handler's first line recognises and ignores a stale one.
/// </summary>
public abstract record Alarm : Event;

/// <summary>A timer into which the host writes the wall clock when the timer fires.</summary>
public abstract record DatedAlarm : Alarm
{
    /// <summary>In seconds since 1970. The wall clock can be set forward and back.</summary>
    public long Date { get; init; }
}

/// <summary>
/// A fact that outlives a crash, declared with <see cref="WireAttribute"/>. The store keeps the last record for each
/// (<see cref="Tag"/>, <see cref="Key"/>) until it is deleted, and gives all back in <see cref="Started"/>, in the
/// order of their keys. So records with growing keys are a log: a crash leaves it without gaps, and
/// <see cref="RecordRange.Before"/> trims it.
/// </summary>
public abstract record Record : Event
{
    /// <summary>
    /// The type's number on disk, made of its component's family and its own number within that family.
    /// </summary>
    public abstract int Tag { get; }

    /// <summary>Distinguishes records of one kind, such as by node number or log position.</summary>
    public virtual ulong Key => 0;

    /// <summary>
    /// Whether a message that <see cref="Message.MayOvertake"/> may leave before this record is durable.
    /// </summary>
    internal virtual bool MayBeOvertaken => false;

    public abstract void Encode(WireWriter writer);
}

/// <summary>
/// A request to the environment, such as a fencing device or a resource agent, answered by one <see cref="Reply"/>.
/// </summary>
public abstract record Request : Event;

/// <summary>The environment's answer to a <see cref="Request"/>, matched to it by <see cref="Id"/>.</summary>
public abstract record Reply(long Id) : Event;

/// <summary>
/// Returns a message or request to its component unsent. The disk stalled for longer than the component allowed, so the
/// reasons for sending it may no longer hold.
/// </summary>
/// <param name="To">The nodes that a message was for; empty for a request.</param>
public sealed record HeldTooLong(Event Held, NodeSet To) : Event;

/// <summary>How a message travels between two nodes.</summary>
public enum Channel
{
    /// <summary>Delivered at most once, in any order. The sender must resend a message that has to arrive.</summary>
    Datagram,

    /// <summary>
    /// Delivered exactly once and in order, as long as both incarnations run and neither gives the other up as lost
    /// (paper 4.2.2).
    /// </summary>
    Reliable,

    /// <summary>
    /// Like <see cref="Reliable"/>, for messages that are resent until answered. A repetition is dropped while an equal
    /// message is still queued, so that repetitions do not fill a slow link.
    /// </summary>
    Repeated,

    /// <summary>Between a node and a client on it; never over the network.</summary>
    Local,
}

/// <summary>
/// The first event of a component's incarnation. <paramref name="Incarnation"/> grows with every start of the node,
/// which distinguishes this incarnation's messages from those of earlier ones. <paramref name="Records"/> are the
/// component's own persisted records.
/// </summary>
public sealed record Started(ulong Incarnation, IReadOnlyList<Record> Records) : Event
{
    /// <summary>The protocol levels that this program speaks.</summary>
    public LevelRange Speaks { get; init; } = LevelRange.Ours;

    /// <summary>The protocol level that was in force when the last incarnation ended.</summary>
    public int Level { get; init; } = ProtocolLevel.Oldest;

    /// <summary>
    /// Identifies the machine's current boot. It stays the same for as long as processes on the machine may outlive
    /// this process: until the machine reboots, or the node leaves.
    /// </summary>
    public string Boot { get; init; } = "";

    /// <summary>The machine's current wall-clock time, in seconds since 1970.</summary>
    public long Date { get; init; }

    /// <summary>Whether the set of configured nodes has changed since this node's store was created.</summary>
    public bool HadOtherNodes { get; init; }

    /// <summary>
    /// Distinguishes this node's store from those on its earlier disks, which have lower numbers. It is constant from
    /// the first incarnation that reaches protocol level 2.
    /// </summary>
    public ulong Store { get; init; }

    /// <summary>The cluster's generation; null until the cluster is recovered or restored.</summary>
    internal ClusterGeneration? Generation { get; init; }

    /// <summary>
    /// What the store has recorded about earlier views; null on an empty store, and on a remote node.
    /// </summary>
    internal IViewHistory? History { get; init; }

    /// <summary>Random bits that the environment has drawn for this incarnation.</summary>
    internal ulong Entropy { get; init; }

    /// <summary>The cluster's identity; null until the store has recorded it.</summary>
    internal ClusterIdentity? Cluster { get; init; }

    /// <summary>
    /// The cluster and generation to which the machine's cluster file belongs. The machine records them outside the
    /// store, so they survive its loss. Their <c>Cluster</c> is zero if nothing is recorded.
    /// </summary>
    internal Evidence Evidence { get; init; }

    /// <summary>The records that earlier incarnations of this boot have written outside the store, in order.</summary>
    internal IReadOnlyList<Record> BootNotes { get; init; } = [];

    /// <summary>
    /// Whether the store is empty although the machine has belonged to a cluster before. The cluster file is then left
    /// over from a history that the peers may not share. A founder of the current generation is not such a case.
    /// </summary>
    internal bool HasLeftoverClusterFile =>
        Cluster is null && Evidence.Cluster != 0 && Generation?.Role != GenerationRole.Founder;

    /// <summary>The nodes whose unrelated history has made this node stand down; empty if there are none.</summary>
    internal NodeSet StoodDownFor { get; init; }

    /// <summary>Whether the cluster has removed this node, or the node has left in order to be removed.</summary>
    internal bool IsRemoved { get; init; }

    /// <summary>
    /// Whether the machine's evidence names another cluster, or a generation that is neither this one nor an ancestor.
    /// </summary>
    internal bool IsEvidenceForeignTo(ulong cluster)
    {
        if (cluster != Evidence.Cluster) return true;
        if (Evidence.Generation == (Generation?.Number ?? 0)) return false;
        var isAncestor = Generation?.Ancestors.Contains(Evidence.Generation) == true;
        return !isAncestor;
    }

    /// <summary>
    /// Whether this node has stood down: other nodes run the resources, and it has no peers and no quorum.
    /// </summary>
    internal bool HasStoodDown => Generation?.Role == GenerationRole.StoodDown || !StoodDownFor.IsEmpty || IsRemoved;
}
