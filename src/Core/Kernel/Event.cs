namespace Ocf.Kernel;

/// <summary>
/// Something that happens to a component (paper 4.8.3). Events are immutable, so one object may be shared by every
/// receiver; that is also why the simulator allocates next to nothing for a broadcast.
/// </summary>
public abstract record Event;

/// <summary>
/// An event because another node, or a client on this one, said so. Declared with <see cref="WireAttribute"/>.
/// </summary>
public abstract record Message : Event
{
    /// <summary>The number on the wire: the family of its component and its own in it.</summary>
    public abstract int Tag { get; }

    /// <summary>How it travels.</summary>
    public virtual Channel Channel => Channel.Datagram;

    /// <summary>
    /// It is sent only to peers that are known to speak this protocol level, so a lower level may be in force.
    /// </summary>
    internal virtual int PeerLevel => 0;

    /// <summary>
    /// False if no correct node sends it, in any state. The host then reports the sender, and no component gets the
    /// message. One that is unreadable instead (<see cref="IWireChecked"/>) stalls its stream without a warning.
    /// </summary>
    internal virtual bool IsPlausible => true;

    /// <summary>
    /// It does not wait for those writes of its own component that <see cref="Record.MayBeOvertaken"/>, and may pass
    /// other messages that do. It waits for every other write that has caused it.
    /// </summary>
    internal virtual bool Overtakes => false;

    public abstract void Encode(WireWriter writer);
}

/// <summary>
/// An event because the component asked to be told later. It carries its own context (epoch, view, id): a timer is
/// never cancelled, a stale one is recognised and ignored in the handler's first line.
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
    /// <summary>The number on disk: the family of its component and its own in it.</summary>
    public abstract int Tag { get; }

    /// <summary>Tells apart records of one kind: the number of a node, the position in a log.</summary>
    public virtual ulong Key => 0;

    /// <summary>See <see cref="Message.Overtakes"/>.</summary>
    internal virtual bool MayBeOvertaken => false;

    public abstract void Encode(WireWriter writer);
}

/// <summary>A question to a power switch or a resource agent, answered by one <see cref="Reply"/>.</summary>
public abstract record Request : Event;

/// <summary>The outside world's answer, matched to its question by <see cref="Id"/>.</summary>
public abstract record Reply(long Id) : Event;

/// <summary>
/// A message or request comes back to the component that asked for it: the disk that held it back was silent for longer
/// than it may be, and its reasons may be gone. It has not left the node.
/// </summary>
/// <param name="To">The nodes that a message was for; empty for a request.</param>
public sealed record HeldTooLong(Event Held, NodeSet To) : Event;

/// <summary>How a message travels between two nodes.</summary>
public enum Channel
{
    /// <summary>At most once, in any order; its sender repeats what matters.</summary>
    Datagram,

    /// <summary>Once and in order while both incarnations live and neither gives the other up (paper 4.2.2).</summary>
    Reliable,

    /// <summary>
    /// As <see cref="Reliable"/>, for what its sender says again until it is answered: a repetition is dropped while an
    /// equal message has yet to leave, so a slow link is not filled with them.
    /// </summary>
    Repeated,

    /// <summary>Between a node and a client on it; never over the network.</summary>
    Local,
}

/// <summary>
/// The first event of a component's incarnation. <paramref name="Incarnation"/> grows with every start of the node, so
/// that what an earlier incarnation said can be told from what this one says; <paramref name="Records"/> are the
/// component's own.
/// </summary>
public sealed record Started(ulong Incarnation, IReadOnlyList<Record> Records) : Event
{
    /// <summary>The protocol levels that this program speaks.</summary>
    public LevelRange Speaks { get; init; } = LevelRange.Ours;

    /// <summary>The protocol level that was in force when the last incarnation ended.</summary>
    public int Level { get; init; } = ProtocolLevel.Oldest;

    /// <summary>
    /// The same for as long as what runs on the machine may outlive this process: until it boots, or the node leaves.
    /// </summary>
    public string Boot { get; init; } = "";

    /// <summary>In seconds since 1970, as the clock of the machine has it now.</summary>
    public long Date { get; init; }

    /// <summary>The cluster has had other nodes since the store of this node began.</summary>
    public bool HadOtherNodes { get; init; }

    /// <summary>
    /// Tells the store of this node from those on its earlier disks, which have lower numbers. It stays the same from
    /// the incarnation on that reaches protocol level 2.
    /// </summary>
    public ulong Store { get; init; }

    /// <summary>Null until the cluster is recovered or restored.</summary>
    internal ClusterGeneration? Generation { get; init; }

    /// <summary>Null on an empty store, and on a remote node.</summary>
    internal IViewHistory? History { get; init; }

    /// <summary>Random bits of this incarnation.</summary>
    internal ulong Entropy { get; init; }

    /// <summary>Null until the store has learnt it.</summary>
    internal ClusterIdentity? Cluster { get; init; }

    internal Evidence Evidence { get; init; }

    /// <summary>What earlier incarnations of this boot have noted outside the store, in order.</summary>
    internal IReadOnlyList<Record> BootNotes { get; init; } = [];

    /// <summary>The store is empty, and the cluster file is from a history that the peers may not share.</summary>
    internal bool HasLeftoverFile =>
        Cluster is null && Evidence.Cluster != 0 && Generation?.Role != GenerationRole.Founder;

    /// <summary>The nodes that served an unrelated history, for which this one has stood down.</summary>
    internal NodeSet YieldsTo { get; init; }

    /// <summary>The cluster has removed this node, or the node has left for that.</summary>
    internal bool IsRemoved { get; init; }

    /// <summary>Whether the evidence is of neither this generation of that cluster nor an ancestor.</summary>
    internal bool IsEvidenceForeignTo(ulong cluster) => cluster != Evidence.Cluster
        || (Evidence.Generation != (Generation?.Number ?? 0)
            && Generation?.Ancestors.Contains(Evidence.Generation) != true);

    /// <summary>Other nodes run the resources, so this one has no peers and no quorum.</summary>
    internal bool HasStoodDown => Generation?.Role == GenerationRole.StoodDown || !YieldsTo.IsEmpty || IsRemoved;
}
