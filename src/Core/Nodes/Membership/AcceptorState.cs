using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The persistent state of a node as an acceptor in <see cref="AgreementProtocol"/>, as in Paxos: the newest epoch in
/// which it promised to take part, and for each node the newest incarnation with which it agreed to be in a view. Both
/// are written before they are sent, and never decrease, even across crashes.
/// </summary>
internal sealed class AcceptorState(NodeSet configured)
{
    private ulong[] _lastSeen = new ulong[configured.IndexLimit];
    private ulong[] _lastSeenSnapshot = [];
    private ulong _incarnation;

    // The number that distinguishes this node's store from those on its earlier disks.
    private ulong _storeId;

    // Two kinds of evidence that the cluster exists: what was found at the start, and a view with a node that has a
    // vote.
    private bool _hasEvidence;
    private bool _hasMetCluster;

    /// <summary>
    /// Whether this node may have forgotten what it promised and stored, because its store was empty or rolled back and
    /// it has not caught up since. Such a node joins views, but its vote does not count.
    /// </summary>
    public bool HasNewStore { get; private set; } = true;

    /// <summary>Whether this node is new and knows that the cluster exists, so that it must not found one.</summary>
    public bool MustNotFoundCluster => HasNewStore && (_hasEvidence || _hasMetCluster);

    /// <summary>The evidence for detecting rolled-back stores. Null below protocol level 4.</summary>
    public PromiseMemory? Memory { get; private set; }

    public ulong Epoch { get; private set; }

    /// <summary>The highest epoch that was ever heard of; the next proposal lies above it.</summary>
    public ulong HighestSeenEpoch { get; private set; }

    /// <summary>The proposer of the promised epoch.</summary>
    public NodeId Founder { get; private set; }

    /// <summary>The view that this node last promised to be in.</summary>
    public ViewId PromisedView => new(Epoch, Founder);

    /// <summary>The last view that this node promised to another founder than the present one.</summary>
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
    /// Loads the state from the store. <paramref name="isFounded"/> is true if the cluster file states that the cluster
    /// already exists.
    /// </summary>
    public void Restore(Started started, bool isFounded)
    {
        Invariant.That(Epoch == 0, Epoch);
        HighestSeenLevel = started.Level;
        Level = started.Level;
        _incarnation = started.Incarnation;
        _storeId = started.Store;

        // After a recovery or restore the evidence is not used, because a generation's first quorum needs all founders.
        _hasEvidence = started.Generation is null
            && (isFounded || started.Evidence.Cluster != 0 || started.Cluster is not null);
        foreach (var record in started.Records)
        {
            if (record is not PromiseRecord stored) continue;
            Epoch = stored.Epoch;
            Founder = stored.Founder;
            PreviousPromisedView = PromisedView;
            HasNewStore = stored.IsNew;
            Memory = stored.Memory;
            _hasMetCluster = stored.HasMetCluster;
            IncarnationList.Merge(_lastSeen, stored.LastSeen);
        }

        ObserveEpoch(EpochGaps.FirstEpochOf(started.Generation));

        // The survivors of a recovery bring the cluster's state, so their votes count.
        HasNewStore &= started.GetPendingRecovery() is null;
    }

    /// <summary>
    /// Grows the table for new nodes. The last incarnation of a removed node is kept, because it may be added again.
    /// </summary>
    public void MakeRoomFor(NodeSet nodes)
    {
        configured |= nodes;
        configured.MakeRoomIn(ref _lastSeen);
    }

    /// <summary>Whether this is exactly the proposal that was promised last.</summary>
    public bool IsPromisedTo(Propose propose, NodeId founder) =>
        propose.Epoch == Epoch && founder == Founder && propose.LifeOf(founder) == FounderIncarnation;

    public void ObserveEpoch(ulong epoch) => HighestSeenEpoch = Math.Max(HighestSeenEpoch, epoch);

    public void ObserveLevel(int level) => HighestSeenLevel = Math.Max(HighestSeenLevel, level);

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
            configured.Contains(founder) && configured.Contains(propose.Members), configured, founder, propose.Members);
        if (founder != Founder || propose.LifeOf(founder) != FounderIncarnation) PreviousPromisedView = PromisedView;
        Epoch = propose.Epoch;
        Founder = founder;
        FounderIncarnation = propose.LifeOf(founder);
        IncarnationList.Merge(_lastSeen, propose.Lives);
        RaiseLevel(propose.Level, effects);
        if (Level >= FeatureLevel.NewDisks) Memory ??= PromiseMemory.ForNewStore(HasNewStore ? _storeId : 0);
        if (propose.Members.Count > 1) Memory = Memory?.With(new PromiseMark(_incarnation, Epoch));
        Invariant.That(PreviousPromisedView.Epoch < Epoch, PreviousPromisedView.Epoch, Epoch);
        // Else the next proposal could be below what this node promised.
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
        Memory = Memory?.ResetTo(new PromiseMark(_incarnation, Epoch));
        Persist(effects);
    }

    /// <summary>Rewrites the promise unchanged, so that liveness can measure how long the next one may take.</summary>
    public void WriteDiskProbe(Effects effects)
    {
        Invariant.That(Level <= HighestSeenLevel, Level, HighestSeenLevel);
        Persist(effects);
        effects.Raise(DiskAnswered.Instance);
    }

    /// <summary>
    /// Records what an installed view shows. Facts about this node are written at once. A peer's new incarnation is
    /// written in a separate step, and the rest with the next write, so that no failover waits for it.
    /// </summary>
    public void MergeFrom(View view, NodeId self, Effects effects)
    {
        Invariant.That(view.Id.Epoch <= Epoch, view.Id.Epoch, Epoch);
        MergeFrom(view.LastSeen);
        if (view.Level < FeatureLevel.NewDisks) return;
        if (Memory?.KnowsIncarnationsOf(view, self) == false) effects.After(TimeSpan.Zero, new MemoryDue());
        Memory = Memory?.With(view);
        var before = (HasNewStore, _hasMetCluster);
        var wasRolledBack = view.WentBack.Contains(self);
        if (wasRolledBack)
        {
            HasNewStore = true;
            Memory = Memory?.ResetTo(new PromiseMark(_incarnation, Epoch));
        }
        _hasMetCluster |= HasNewStore && view.Newcomers != view.Nodes;
        if (wasRolledBack || (HasNewStore, _hasMetCluster) != before) Persist(effects);
    }

    public void MergeFrom(IReadOnlyList<ulong> lastSeen) => IncarnationList.Merge(_lastSeen, lastSeen);

    public void Persist(Effects effects) =>
        effects.Write(new PromiseRecord(Epoch, Founder, LastSeen, HasNewStore, Memory, _hasMetCluster));
}
