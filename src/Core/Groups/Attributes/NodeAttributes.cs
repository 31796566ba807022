using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Keeps node attributes in the replicated state (paper 4.4.5). Resource agents and operators set them, the resource
/// manager places resources by them, and agents read the attributes of other nodes.
/// </summary>
/// <remarks>
/// A node's change to its own attribute is buffered until it can be committed. A change to another node's attribute is
/// made at once or not at all, and only if the attribute still has the revision that this node knows. A write to a
/// permanent attribute has the same condition. Suppose a database's previous primary returns from a lost partition. It
/// can then neither forbid the new primary's role, nor overwrite a newer value to declare its own data current.
/// <para>
/// A permanent attribute survives a reboot, whereas a transient one belongs to one boot of its node. The state records
/// the boot id of each node. A node renews (or registers) its boot by writing its current boot id, which removes its
/// transient attributes if the id has changed.
/// </para>
/// <para>
/// A pending change is "late" if it was made without quorum or in an earlier view. It is "overdue" if its client has
/// continued without waiting for the commit. It is "dampened" if the client asked for a delay.
/// </para>
/// <para>
/// This folder keeps the attributes of nodes and of the cluster. <c>NodeAttributes</c> is the component on a member;
/// <c>PendingAttributeChanges</c> buffers its uncommitted changes, and <c>AttributeDebouncer</c> debounces them. A
/// remote node runs <c>RemoteAttributes</c>, which <c>AttributeRelay</c> serves from the coordinator.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class NodeAttributes(NodeId self, ClusterConfiguration configuration) : IAttributes, IDescribed, IReported
{
    // The name of the attribute that holds the number of routers that answer this node's pings.
    private const string RoutersAttribute = "routers";

    internal static readonly Gauge KnownGauge = new("attributes", "known");

    // How long the report of a changed router count is held back. After a short outage of a router, some nodes may
    // consider it dead and need three seconds to count it again. Resources should not move because of that difference.
    private static readonly TimeSpan RoutersQuietPeriod = TimeSpan.FromSeconds(4);

    private readonly string _selfName = configuration.NameOf(self);
    private readonly string _bootKey = AttributeName.BootKeyOf(configuration.NameOf(self));

    // By key: the attributes in this node's copy of the replicated state.
    private readonly SortedDictionary<string, ClusterEntry> _committed = new(StringComparer.Ordinal);
    private readonly PendingAttributeChanges _pendingChanges = new();
    private readonly string _diskKey = AttributeName.DiskStatus(configuration.NameOf(self)).Key;
    private AttributeDebouncer? _debouncer;

    // The resources in the last ScoresOverdue event.
    private string[] _resourcesWithOverdueScores = [];

    // The value that this node's disk attribute should have, or null while the disk has room.
    private string? _diskStatus;

    // The id of the machine's current boot.
    private string _bootId = "";

    // The number of the cluster's generation.
    private ulong _generation;

    // Whether the first list of entries has arrived from the replicated state. That list may be outdated.
    private bool _hasLoadedEntries;

    // Whether this incarnation has submitted the command that renews its boot.
    private bool _isBootRenewed;

    // While the quorum of a view is still being decided, _mayHaveQuorum is true and _hasConfirmedQuorum is false. At
    // all other times both say whether the view has quorum.
    private bool _mayHaveQuorum;
    private bool _hasConfirmedQuorum;

    // Whether this node's copy of the replicated state has been up to date at some time since the node started.
    private bool _hasCaughtUpSinceStart;
    private View? _view;

    // By remote node: the last incarnation that has registered its current boot.
    private readonly SortedDictionary<string, ulong> _registeredIncarnations = new(StringComparer.Ordinal);

    // On the coordinator: the event to report again once all remote nodes have registered their boot; else null.
    private StateCurrent? _stateCurrentAwaitingRemotes;

    // Whether this member may lack changes from before its view.
    private bool _isCatchingUp;

    // The last view in which this node's copy was reported to be current.
    private ViewId _lastCurrentView;

    // The boot id that the state records for this node, to which its transient attributes belong; null if none.
    private string? _committedBootId;

    public static ComponentKind Kind { get; } = new("attributes", "replicated", Family: 16)
    {
        Interface = typeof(IAttributes),
        RunsOnRemoteNodes = true,
        Create = node => new NodeAttributes(node.Self, node.Configuration),
        Messages = [SetAttribute.Wire, AttributeSet.Wire, GetAttributes.Wire, AttributesListed.Wire],
        Hears =
        [
            typeof(ClusterEntriesChanged), typeof(ComponentCommandDone), typeof(QuorumDecided), typeof(Reconfigured),
            typeof(RoutersCounted), typeof(StateCurrent), typeof(DiskJudged),
        ],
        Raises =
            [typeof(ComponentCommand), typeof(AttributesChanged), typeof(AttributesCurrent), typeof(ScoresOverdue)],
        Commands = [typeof(SetAttribute)],
    };

    public IEnumerable<StatusValue> Status => [KnownGauge.CreateValue(_committed.Count)];

    public string? Find(AttributeName name) => _committed.TryGetValue(name.Key, out var entry) ? entry.Value : null;

    /// <summary>All committed attributes, as an event that carries the whole list instead of single changes.</summary>
    public AttributesChanged All => new(
        [
            .. from entry in _committed.Values
               let name = AttributeName.Of(entry.Key)
               where name is not null
               select AttributeValue.FromEntry(name.Value, entry),
        ],
        IsWhole: true, IsCurrent: true) { Generation = _generation };

    /// <summary>
    /// Whether this node's copy of its own attributes is reliable. Attributes from an earlier boot are about to be
    /// removed.
    /// </summary>
    private bool IsOwnCopyReliable => _hasCaughtUpSinceStart && _committedBootId == _bootId;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                OnStarted(started);
                break;
            case SetAttribute set:
                OnSetAttribute(set, effects);
                break;
            case GetAttributes get:
                OnGetAttributes(get, effects);
                break;
            case ClusterEntriesChanged changed:
                OnEntriesChanged(input.Now, changed, effects);
                break;
            case ComponentCommandDone { Purpose: AttributeChange change } done:
                OnCommandDone(change, done.Result, effects);
                break;
            case QuorumDecided decided:
                OnQuorumDecided(decided, effects);
                break;
            case StateCurrent current:
                OnStateCurrent(current, effects);
                break;
            case Reconfigured reconfigured:
                OnReconfigured(reconfigured, effects);
                break;
            case RoutersCounted counted:
                OnRoutersCounted(counted, effects);
                break;
            case DiskJudged { Level: var level }:
                OnDiskJudged(level, effects);
                break;
            case AttributeRests due:
                _debouncer?.OnQuietPeriodEnded(due, Find, effects);
                break;
            case DelayOver over:
                if (_pendingChanges.ReleaseDelayed(over.Key) is { } delayed) Submit(delayed, effects);
                break;
            case AnswerDue due:
                _pendingChanges.TimeOutCall(due.Call, effects);
                break;
            case ComponentCommandDone:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        if (_pendingChanges.Count + _resourcesWithOverdueScores.Length > 0) ReportOverdueScores(effects);
    }

    private void OnReconfigured(Reconfigured reconfigured, Effects effects)
    {
        // Report all attributes again, because placement may now depend on different ones.
        configuration = reconfigured.Next;
        if (_hasLoadedEntries) effects.Raise(All with { IsCurrent = _hasCaughtUpSinceStart });
    }

    private void OnDiskJudged(DiskLevel level, Effects effects)
    {
        _diskStatus = level switch
        {
            // The attribute is absent while the disk has room.
            DiskLevel.Roomy => null,
            DiskLevel.Low => AttributeName.DiskIsLow,
            _ => AttributeName.DiskIsFull,
        };
        SetMeasuredAttribute(AttributeName.DiskStatus(_selfName), _diskStatus, effects);
    }

    public void Describe(StateText state)
    {
        foreach (var (key, entry) in _committed) state.Add(key[AttributeName.Prefix.Length..], entry.Value ?? "");
        state.Add("changes under way", _pendingChanges.Count);
    }

    private void OnStarted(Started started)
    {
        Invariant.That(!_hasLoadedEntries);
        _bootId = started.Boot;
        _generation = started.Generation?.Number ?? 0;
    }

    private void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        if (decided.IsLost || decided.View.Id != _view?.Id) _pendingChanges.MarkAllLate();
        _view = decided.View;
        _mayHaveQuorum = !decided.IsLost;
        _hasConfirmedQuorum = decided.Quorate;
        // A member catches up with the log in each view, until OnStateCurrent. A remote node has no log.
        _isCatchingUp = configuration.MemberNodes.Contains(self);
        _debouncer?.ReleaseAll(Find, effects);
        if (!_mayHaveQuorum) _pendingChanges.AnswerAll(StateOutcome.Unavailable, effects);
    }

    private void OnStateCurrent(StateCurrent current, Effects effects)
    {
        _isCatchingUp = false;
        _lastCurrentView = current.View;
        if (_view?.Coordinator == self) ReportCurrent(current, effects);
    }

    /// <summary>
    /// Reports that the attributes are current. A remote node that has not registered its boot is reported as still
    /// catching up, because it may have rebooted and the state may still hold its old transient attributes.
    /// </summary>
    private void ReportCurrent(StateCurrent current, Effects effects)
    {
        var unregistered = FindUnregisteredRemotes();
        _stateCurrentAwaitingRemotes = unregistered.IsEmpty ? null : current;
        var reported = unregistered.IsEmpty
            ? current
            : current with { HaveJoinersCaughtUp = false, CatchingUp = current.CatchingUp | unregistered };
        effects.Raise(new AttributesCurrent(reported));
    }

    /// <summary>
    /// Reports the resources whose promotion score (the attribute that ranks this node for promotion) has an overdue
    /// change. The list is empty while the replicated log has no leader in this view, because the changes will then not
    /// be committed, and nobody should wait for them.
    /// </summary>
    private void ReportOverdueScores(Effects effects)
    {
        // A copy becomes current only through a leader, so a current copy in this view proves that there is one.
        var hasLogLeader = _lastCurrentView == _view?.Id;
        string[] resources =
        [
            .. _pendingChanges.All
                .Where(change => change.IsOverdue && change.Name.Owner == _selfName && hasLogLeader)
                // PromotedResource is null unless the attribute is a promotion score, and OfType drops the nulls.
                .Select(change => change.Name.PromotedResource).OfType<string>(),
        ];
        if (resources.SequenceEqual(_resourcesWithOverdueScores)) return;
        _resourcesWithOverdueScores = resources;
        effects.Raise(new ScoresOverdue(resources));
    }

    /// <summary>Returns the remote nodes of the view whose current incarnation has not registered its boot.</summary>
    private NodeSet FindUnregisteredRemotes() => _view is { Level: >= FeatureLevel.RemoteBoots } view
        ? view.Remotes.Where(
            node => _registeredIncarnations.GetValueOrDefault(configuration.NameOf(node)) != view.LastLifeOf(node))
        : NodeSet.Empty;

    private void OnGetAttributes(GetAttributes request, Effects effects)
    {
        var members = (_view is null ? NodeSet.Empty : _view.Nodes | _view.Remotes) + self;
        var nodes = configuration.AllNodes.Select(node => new AttributeOwner(
            configuration.NameOf(node), node.Index + 1, members.Contains(node),
            configuration.RemoteNodes.Contains(node)));
        var level = _view?.Level ?? 0;
        var isCatchingUpInThisView = _isCatchingUp && _lastCurrentView != _view?.Id;
        var isBehind = isCatchingUpInThisView || !IsOwnCopyReliable;
        var hasReplicatedState = _hasConfirmedQuorum && level >= FeatureLevel.ReplicatedState;
        // The list may lack attributes until the copy has been current once. The exception is a cluster whose protocol
        // level has no replicated state, and so no attributes. Only a view with quorum proves such a level, because a
        // new node also begins at a low level.
        var isKnownToHaveNoState = _hasConfirmedQuorum && !hasReplicatedState;
        var isIncomplete = !_hasCaughtUpSinceStart && !isKnownToHaveNoState;
        var answer = new AttributesListed(
            _selfName, _hasConfirmedQuorum, level, hasReplicatedState && isBehind, nodes, Attributes: [], _generation,
            isIncomplete);
        // This node's committed transient attributes do not count while they belong to an earlier boot.
        var visibleNodes = _committedBootId == _bootId ? members : members - self;
        var parts = GetVisibleAttributes(visibleNodes)
            .Where(each => request.Name is null || each.Name.Name == request.Name)
            .Chunk(AttributesListed.MaxAttributes).DefaultIfEmpty([]).ToList();
        // There is always at least one part, and the last one ends the call.
        foreach (var part in parts) effects.Answer(request.Call, answer with { Attributes = part }, part == parts[^1]);
    }

    /// <summary>
    /// Returns the attributes that agents see: the committed ones, overlaid with this node's pending changes to its
    /// own. The attributes in the cluster file serve as defaults.
    /// </summary>
    /// <param name="present">The nodes whose committed transient attributes count.</param>
    private IEnumerable<ListedAttribute> GetVisibleAttributes(NodeSet present)
    {
        var values = new SortedDictionary<string, ListedAttribute>(StringComparer.Ordinal);
        foreach (var (name, value) in All.Changes)
        {
            var isVisible = name.Scope != AttributeName.Transient
                || (configuration.FindNode(name.Owner) is { } node && present.Contains(node));
            if (isVisible) SetOrRemove(name, value);
        }

        foreach (var change in _pendingChanges.All.Where(each => each.Name.Owner == _selfName))
            SetOrRemove(change.Name, change.Value);
        foreach (var node in configuration.AllNodes)
        foreach (var (key, value) in configuration.Nodes[node.Index].Attributes)
        {
            var name = new AttributeName(AttributeName.Permanent, configuration.NameOf(node), key);
            values.TryAdd(name.Key, new ListedAttribute(name, value));
        }

        return values.Values;

        void SetOrRemove(AttributeName name, string? value)
        {
            if (value is null) values.Remove(name.Key);
            else values[name.Key] = new ListedAttribute(name, value);
        }
    }

    private bool IsValid(SetAttribute request)
    {
        if (!request.Name.IsValid || request.Delay < TimeSpan.Zero || request.Delay > SetAttribute.MaxDelay)
            return false;
        // The state of an arbitrated ticket cannot be set by a client.
        var isTicket = request.Name == AttributeName.Ticket(request.Name.Owner);
        var isArbitratedTicket = isTicket && configuration.FindArbitratedTicket(request.Name.Owner) is { };
        return !isArbitratedTicket;
    }

    private void OnSetAttribute(SetAttribute request, Effects effects)
    {
        var isOwn = request.Name.Owner == _selfName;

        // Answer at once if the request is refused, or needs no write.
        StateOutcome? immediateOutcome = null;
        if (!IsValid(request)) immediateOutcome = StateOutcome.Invalid;
        else if (_pendingChanges.IsFull) immediateOutcome = StateOutcome.Busy;
        else if (!isOwn && !_mayHaveQuorum) immediateOutcome = StateOutcome.Unavailable;
        // A request for the committed value needs no write, but only if this node's copy is reliable. In an outdated
        // copy an equal value proves nothing, because others write too: a ticket may have been granted since, and a
        // primary sets the promotion scores of other nodes.
        var isCopyReliable = !_isCatchingUp && (isOwn ? IsOwnCopyReliable : _hasCaughtUpSinceStart);
        if (immediateOutcome is null && isCopyReliable && IsAlreadyCommitted(request))
            immediateOutcome = StateOutcome.Done;
        if (immediateOutcome is { } outcome)
        {
            effects.Answer(request.Call, new AttributeSet(outcome));
            return;
        }

        var change = _pendingChanges.Record(request);
        change.IsLate = !_mayHaveQuorum;
        if (request.Delay > TimeSpan.Zero)
        {
            // A dampened change is answered at once, and submitted when its delay ends. A running delay is not
            // restarted. If an earlier value is in flight, this one follows it as soon as it completes.
            effects.Answer(request.Call, new AttributeSet(StateOutcome.Done));
            if (change.IsDelayed) return;
            change.IsDelayed = !change.IsInFlight;
            effects.After(request.Delay, new DelayOver(request.Name.Key));
            return;
        }

        change.IsDelayed = false;
        if (_mayHaveQuorum)
        {
            // The client waits for the commit, but for at most two tokens.
            change.WaitingCalls.Add(request.Call);
            effects.After(configuration.Timing.Token * 2, new AnswerDue(request.Call));
        }
        else
        {
            // The client is refused, but the change is still submitted, and may be committed once quorum returns.
            change.IsOverdue = true;
            effects.Answer(request.Call, new AttributeSet(StateOutcome.Unavailable));
        }

        if (!change.IsInFlight) Submit(change, effects);
        Invariant.That(change is { IsInFlight: true, IsDelayed: false });
    }

    /// <summary>Whether the attribute has the requested value, and no pending change will replace it.</summary>
    private bool IsAlreadyCommitted(SetAttribute request) =>
        _pendingChanges.Find(request.Name.Key) is null && Find(request.Name) == request.Value;

    private void OnRoutersCounted(RoutersCounted counted, Effects effects)
    {
        Invariant.That(counted.Reached is not < 0);
        SetMeasuredAttribute(new AttributeName(AttributeName.Transient, _selfName, RoutersAttribute),
            counted.Reached?.ToString(), effects);
    }

    /// <summary>
    /// Sets an attribute that this node has measured itself, unless that value is already committed or pending.
    /// </summary>
    private void SetMeasuredAttribute(AttributeName name, string? value, Effects effects)
    {
        // A committed value counts only if this node's copy is reliable. An absent attribute needs no removal anyway.
        var isAlreadySet = _pendingChanges.Find(name.Key) is { } pending
            ? value == pending.Value
            : value == Find(name) && (value is null || IsOwnCopyReliable);
        if (isAlreadySet) return;
        OnSetAttribute(new SetAttribute(name, value, TimeSpan.Zero), effects);
    }

    private void Submit(AttributeChange change, Effects effects)
    {
        Invariant.That(change is { IsInFlight: false, IsDelayed: false });
        var key = change.Name.Key;
        var action = change.Value is { } value
            ? new StateAction(StateActionKind.Set, key, value)
            : new StateAction(StateActionKind.Remove, key);
        // A late change expects the revision from its previous command, if it had one, so it loses to any write made
        // since then. Any other change expects the revision in this node's copy, which is zero for an absent attribute.
        var previousRevision = change.IsLate ? change.ExpectedRevision : null;
        var expectedRevision = previousRevision ?? _committed.GetValueOrDefault(key).Revision;
        // Only a node's write to its own non-permanent attribute is unconditional.
        StateCondition[] conditions = change.Name.Owner == _selfName && change.Name.Scope != AttributeName.Permanent
            ? []
            : [new(key, expectedRevision)];
        change.IsInFlight = true;
        change.ExpectedRevision = expectedRevision;
        change.IsRemoving = change.Value is null;
        // A remote node may write before it has received any entries. Renew the boot first, because a later renewal
        // would remove this write.
        if (!_hasLoadedEntries) RenewBoot(effects);
        effects.Raise(new ComponentCommand(new StateCommand(conditions, [action]), change));
    }

    private void OnCommandDone(AttributeChange change, StateResult result, Effects effects)
    {
        if (result.Outcome == StateOutcome.Done) change.ExpectedRevision = change.IsRemoving ? 0 : result.Revision;
        // Within one view a node's own write to its attribute wins, so it retries after a conflict. Marking the value
        // as newer than the submitted one causes that retry.
        var mustRetry = result.Outcome == StateOutcome.Conflict && change.Name.Owner == _selfName && !change.IsLate;
        change.HasNewerValue |= mustRetry;
        var hasValueToSubmit = _pendingChanges.Complete(change, result.Outcome, effects);
        if (hasValueToSubmit) Submit(change, effects);
    }

    /// <summary>Removes this node's transient attributes if they belong to another boot.</summary>
    private void RenewBoot(Effects effects)
    {
        if (_isBootRenewed) return;
        _isBootRenewed = true;
        effects.Raise(new ComponentCommand(StateCommand.Of(new StateAction(StateActionKind.Renew, _bootKey, _bootId))));
    }

    /// <summary>
    /// Returns how long the report of a committed change is held back to wait for related changes; null for not at
    /// all. Changes that this node is catching up on are already old, so they are not held back.
    /// </summary>
    private TimeSpan? GetQuietPeriod(AttributeName name) => _isCatchingUp ? null : GetQuietPeriodOfNewChange(name);

    /// <summary>
    /// Returns the quiet period for a change that has just been committed. If this node has a dampened change of the
    /// same attribute pending, other nodes probably have one too. Each node submits its change when it sees the first
    /// commit, so a wait of one token lets all the changes be reported together (scenario
    /// <c>a-dampened-attribute-that-changes-on-all-nodes-moves-nothing</c>).
    /// </summary>
    private TimeSpan? GetQuietPeriodOfNewChange(AttributeName name)
    {
        if (name.Name == RoutersAttribute) return RoutersQuietPeriod;
        var ownChange = _pendingChanges.Find((name with { Owner = _selfName }).Key);
        return ownChange is { WasSetWithDelay: true } ? configuration.Timing.Token : null;
    }

    /// <summary>Holds a change back to debounce it. Returns false if the change must be reported at once.</summary>
    private bool TryHold(Instant now, AttributeName name, Effects effects)
    {
        _debouncer ??= new();
        return _debouncer.TryHold(now, name, GetQuietPeriod(name), effects);
    }

    /// <summary>
    /// Applies changed entries of the replicated state to this node's copy. Returns the attribute values that must be
    /// reported now, which excludes those that are held back for debouncing.
    /// </summary>
    private List<AttributeValue> ApplyEntries(Instant now, ClusterEntriesChanged changed, Effects effects)
    {
        if (changed.IsWhole)
        {
            _committed.Clear();
            _committedBootId = null;
        }

        var valuesToReport = new List<AttributeValue>();
        for (var i = 0; i < changed.Entries.Count; i++)
        {
            var entry = changed.Entries[i];
            if (entry.Key == _bootKey) _committedBootId = entry.Value;
            // A marker is an entry that names the incarnation of a remote node that issued its last command.
            if (AttributeRelay.ParseMarker(entry) is var (remote, incarnation))
                _registeredIncarnations[remote] = incarnation;

            // The rest applies only to entries that are attributes.
            if (AttributeName.Of(entry.Key) is not { } name) continue;
            Invariant.That(entry.Value is not null || !changed.IsWhole);
            if (entry.Value is null) _committed.Remove(entry.Key);
            else _committed[entry.Key] = entry;
            var isHeld = !changed.IsWhole && TryHold(now, name, effects);
            if (!isHeld) valuesToReport.Add(AttributeValue.FromEntry(name, entry));
            // Submit delayed changes of this attribute now, so that what several nodes detect at once is reported
            // together.
            foreach (var delayed in _pendingChanges.ReleaseDelayed(name)) Submit(delayed, effects);
        }

        return valuesToReport;
    }

    private void OnEntriesChanged(Instant now, ClusterEntriesChanged changed, Effects effects)
    {
        Invariant.That(changed.IsWhole || _hasLoadedEntries);
        var values = ApplyEntries(now, changed, effects);

        // After the first load, register this boot if the state has another one. A remote node always registers it,
        // because the coordinator waits for that.
        if (!_hasLoadedEntries && (_committedBootId != _bootId || configuration.RemoteNodes.Contains(self)))
            RenewBoot(effects);
        _hasLoadedEntries = true;
        _hasCaughtUpSinceStart = _hasCaughtUpSinceStart || changed.IsCurrent;
        if (values.Count > 0 || changed.IsWhole)
            effects.Raise(
                new AttributesChanged(values, changed.IsWhole, changed.IsCurrent) { Generation = _generation });

        // These entries may have registered the last remote node for which the coordinator was waiting.
        if (_stateCurrentAwaitingRemotes is { } current && current.View == _view?.Id
            && FindUnregisteredRemotes().IsEmpty)
            ReportCurrent(current, effects);
        // Correct the disk attribute if it differs from the measurement. An earlier incarnation may have set it for a
        // disk that has room now, or renewing the boot may have removed it although the disk is still short of room.
        if (_hasCaughtUpSinceStart && _committed.GetValueOrDefault(_diskKey).Value != _diskStatus)
            SetMeasuredAttribute(AttributeName.DiskStatus(_selfName), _diskStatus, effects);
    }
}
