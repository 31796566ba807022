using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The persistent state of a node as an acceptor in <see cref="AgreementProtocol"/>, as in Paxos: the newest epoch in
/// which it promised to take part, and for each node the newest incarnation with which it agreed to be in a view. Both
/// are written before they are sent, and never decrease, even across crashes.
/// </summary>
/// <remarks>
/// The <i>founder</i> of a view is the node that has proposed it. That is unrelated to founding the cluster, which is
/// to form its very first quorum. A node whose store is empty, or was rolled back to an older state, may have forgotten
/// promises. It takes part as a <i>newcomer</i>, without a vote, until it has caught up (<see cref="HasNewStore"/>).
/// In a proposal, <c>Lives</c> and <c>LifeOf</c> are the incarnations of the proposed members.
/// </remarks>
internal sealed class AcceptorState(NodeSet knownNodes)
{
    // By node index: the newest known incarnation.
    private ulong[] _lastSeen = new ulong[knownNodes.IndexLimit];

    // The copy of _lastSeen that LastSeen returned last.
    private ulong[] _lastSeenSnapshot = [];
    private ulong _incarnation;

    // Distinguishes this node's store from those on its earlier disks. It is an incarnation number: promises up to that
    // incarnation were made on an earlier disk.
    private ulong _storeId;

    // Whether the cluster file, the machine's records or the store showed at the start that the cluster exists.
    private bool _knewOfClusterAtStart;

    // Whether this node, as a newcomer, has shared a view with an established member, and so knows that the cluster
    // exists.
    private bool _hasMetCluster;

    /// <summary>
    /// Whether this node may have forgotten what it promised and stored, because its store was empty or rolled back and
    /// it has not caught up since. Such a node joins views, but its vote does not count.
    /// </summary>
    public bool HasNewStore { get; private set; } = true;

    /// <summary>Whether this node is a newcomer that knows of the cluster, and so must not found another.</summary>
    public bool MustNotFoundCluster => HasNewStore && (_knewOfClusterAtStart || _hasMetCluster);

    /// <summary>
    /// The recent promises of this node and of its peers. A proposer compares the members' memories: if a peer
    /// remembers a promise that a node has forgotten, that node's store was rolled back. Null below protocol level 4.
    /// </summary>
    public PromiseMemory? RecentPromises { get; private set; }

    /// <summary>The epoch of this node's last promise; zero before the first.</summary>
    public ulong Epoch { get; private set; }

    /// <summary>The highest epoch that was ever heard of; the next proposal lies above it.</summary>
    public ulong HighestSeenEpoch { get; private set; }

    /// <summary>The proposer of the promised epoch.</summary>
    public NodeId Founder { get; private set; }

    /// <summary>The view that this node last promised to be in.</summary>
    public ViewId PromisedView => new(Epoch, Founder);

    /// <summary>
    /// The last view that this node promised before the founder changed, to another node or another incarnation. After
    /// a restart, it starts as the stored promise.
    /// </summary>
    public ViewId PreviousPromisedView { get; private set; }

    /// <summary>
    /// The incarnation in which the founder proposed. A node with an empty disk may propose the same epoch again.
    /// </summary>
    public ulong FounderIncarnation { get; private set; }

    /// <summary>
    /// The newest incarnation of each node, as a copy that messages and records share until an incarnation changes.
    /// </summary>
    public IReadOnlyList<ulong> LastSeen
    {
        get
        {
            if (!_lastSeenSnapshot.AsSpan().SequenceEqual(_lastSeen)) _lastSeenSnapshot = [.. _lastSeen];
            return _lastSeenSnapshot;
        }
    }

    /// <summary>The newest protocol level that this node promised to speak.</summary>
    public int Level { get; private set; }

    /// <summary>The newest level that any node is known to have promised. The next proposal is not below it.</summary>
    public int HighestSeenLevel { get; private set; }

    public ulong NextEpoch => Math.Max(Epoch, HighestSeenEpoch) + 1;

    /// <summary>
    /// Loads the state from the store. <paramref name="isClusterDeclaredFounded"/> is true if the cluster file states
    /// that the cluster already exists.
    /// </summary>
    public void Restore(Started started, bool isClusterDeclaredFounded)
    {
        Invariant.That(Epoch == 0, Epoch);
        HighestSeenLevel = started.Level;
        Level = started.Level;
        _incarnation = started.Incarnation;
        _storeId = started.Store;

        // A generation means that the cluster was recovered or restored. Signs of an existing cluster are ignored then.
        // They are not needed, because the first quorum of a generation must include all nodes that it started with.
        _knewOfClusterAtStart = started.Generation is null
            && (isClusterDeclaredFounded || started.Evidence.Cluster != 0 || started.Cluster is not null);
        foreach (var record in started.Records)
        {
            if (record is not PromiseRecord stored) continue;
            Epoch = stored.Epoch;
            Founder = stored.Founder;
            PreviousPromisedView = PromisedView;
            HasNewStore = stored.IsNew;
            RecentPromises = stored.Memory;
            _hasMetCluster = stored.HasMetCluster;
            IncarnationList.Merge(_lastSeen, stored.LastSeen);
        }

        // The views of a generation must have higher epochs than the one at which it began.
        ObserveEpoch(EpochGaps.FirstEpochOf(started.Generation));

        // The survivors of a recovery bring the cluster's state, so their votes count.
        var isRecoverySurvivor = started.GetPendingRecovery() is not null;
        if (isRecoverySurvivor) HasNewStore = false;
    }

    /// <summary>
    /// Grows the table for new nodes. The last incarnation of a removed node is kept, because it may be added again.
    /// </summary>
    public void MakeRoomFor(NodeSet nodes)
    {
        knownNodes |= nodes;
        knownNodes.MakeRoomIn(ref _lastSeen);
    }

    /// <summary>Whether this is exactly the proposal that was promised last.</summary>
    public bool IsPromisedTo(Propose propose, NodeId founder) =>
        propose.Epoch == Epoch && founder == Founder && propose.LifeOf(founder) == FounderIncarnation;

    public void ObserveEpoch(ulong epoch) => HighestSeenEpoch = Math.Max(HighestSeenEpoch, epoch);

    public void ObserveLevel(int level) => HighestSeenLevel = Math.Max(HighestSeenLevel, level);

    /// <summary>Promises to speak this protocol level, and persists that, unless it is no newer than before.</summary>
    public void RaiseLevel(int level, Effects effects)
    {
        ObserveLevel(level);
        if (level <= Level) return;
        Level = level;
        effects.Write(new LevelRecord(level));
    }

    /// <summary>Promises to take part in the proposed view and in no older one, and persists that promise.</summary>
    public void RecordPromise(Propose propose, NodeId founder, Effects effects)
    {
        Invariant.That(propose.Epoch > Epoch, propose.Epoch, Epoch);
        Invariant.That(
            knownNodes.Contains(founder) && knownNodes.Contains(propose.Members), knownNodes, founder, propose.Members);
        var hasFounderChanged = founder != Founder || propose.LifeOf(founder) != FounderIncarnation;
        if (hasFounderChanged) PreviousPromisedView = PromisedView;
        Epoch = propose.Epoch;
        Founder = founder;
        FounderIncarnation = propose.LifeOf(founder);
        IncarnationList.Merge(_lastSeen, propose.Lives);
        RaiseLevel(propose.Level, effects);

        // Start RecentPromises when the protocol level first allows it. A new store passes its id, so that it is not
        // expected to remember the promises that were made on an earlier disk.
        if (Level >= FeatureLevel.NewDisks) RecentPromises ??= PromiseMemory.ForNewStore(HasNewStore ? _storeId : 0);

        // A view without other members is not recorded, because no peer can remember it.
        if (propose.Members.Count > 1)
            RecentPromises = RecentPromises?.WithPromise(new PromiseMark(_incarnation, Epoch));
        Invariant.That(PreviousPromisedView.Epoch < Epoch, PreviousPromisedView.Epoch, Epoch);
        // The next proposal uses at least HighestSeenLevel, and must not be below the level that this node promised.
        Invariant.That(Level <= HighestSeenLevel, Level, HighestSeenLevel);
        Persist(effects);
    }

    /// <summary>
    /// Records that this node has received from the view's members everything that it may have forgotten.
    /// </summary>
    public void MarkCaughtUp(Effects effects)
    {
        Invariant.That(HasNewStore && Epoch > 0, HasNewStore, Epoch);
        HasNewStore = false;
        RecentPromises = RecentPromises?.ResetTo(new PromiseMark(_incarnation, Epoch));
        Persist(effects);
    }

    /// <summary>
    /// Rewrites the promise unchanged, as a test write. Liveness measures its duration to detect a slow disk.
    /// </summary>
    public void WriteDiskProbe(Effects effects)
    {
        Invariant.That(Level <= HighestSeenLevel, Level, HighestSeenLevel);
        Persist(effects);
        effects.Raise(DiskAnswered.Instance);
    }

    /// <summary>
    /// Records what an installed view shows about this node and its peers. The failover that follows the view should
    /// not wait for the disk, so only a change to this node's own newcomer status is written at once. A peer's new
    /// incarnation is written in a separate step, by the zero-delay timer <c>MemoryDue</c>. Everything else is stored
    /// with the next write.
    /// </summary>
    public void MergeFrom(View view, NodeId self, Effects effects)
    {
        Invariant.That(view.Id.Epoch <= Epoch, view.Id.Epoch, Epoch);
        MergeFrom(view.LastSeen);
        if (view.Level < FeatureLevel.NewDisks) return;
        var hasUnrecordedIncarnation = RecentPromises is not null && !RecentPromises.KnowsIncarnationsOf(view, self);
        if (hasUnrecordedIncarnation) effects.After(TimeSpan.Zero, new MemoryDue());
        RecentPromises = RecentPromises?.WithPromise(view);

        // Update this node's newcomer status. WentBack lists the members whose stores were found to be rolled back.
        var statusBefore = (HasNewStore, _hasMetCluster);
        var wasRolledBack = view.WentBack.Contains(self);
        if (wasRolledBack)
        {
            HasNewStore = true;
            RecentPromises = RecentPromises?.ResetTo(new PromiseMark(_incarnation, Epoch));
        }

        var hasOnlyNewcomers = view.Newcomers == view.Nodes;
        if (HasNewStore && !hasOnlyNewcomers) _hasMetCluster = true;
        if (wasRolledBack || (HasNewStore, _hasMetCluster) != statusBefore) Persist(effects);
    }

    public void MergeFrom(IReadOnlyList<ulong> lastSeen) => IncarnationList.Merge(_lastSeen, lastSeen);

    public void Persist(Effects effects) =>
        effects.Write(new PromiseRecord(Epoch, Founder, LastSeen, HasNewStore, RecentPromises, _hasMetCluster));
}
