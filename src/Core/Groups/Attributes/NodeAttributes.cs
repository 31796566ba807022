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
/// made at once or not at all, and only if the attribute still has the revision that this node knows. So a database's
/// previous primary, returning from a lost partition, cannot forbid the new one to be primary. Nor can it declare
/// its own data current: a late write of a permanent attribute loses to any write made meanwhile.
/// <para>
/// This folder keeps the attributes of nodes and of the cluster. <c>NodeAttributes</c> is the component on a member;
/// <c>AttributeChanges</c> buffers its uncommitted changes, and <c>HeldAttributes</c> debounces them. A remote node
/// runs <c>RemoteAttributes</c>, which <c>AttributeRelay</c> serves from the coordinator.
/// </para>
/// </remarks>
public sealed class NodeAttributes(NodeId self, ClusterConfiguration configuration) : IAttributes, IDescribed, IReported
{
    // The name of the attribute that holds the number of routers that this node reaches.
    private const string Routers = "routers";

    internal static readonly Gauge KnownGauge = new("attributes", "known");

    // After a short outage some nodes may consider the router dead, and need three seconds to count it again.
    private static readonly TimeSpan RoutersQuietPeriod = TimeSpan.FromSeconds(4);

    private readonly string _self = configuration.NameOf(self);
    private readonly string _bootKey = AttributeName.BootKeyOf(configuration.NameOf(self));
    private readonly SortedDictionary<string, ClusterEntry> _known = new(StringComparer.Ordinal);
    private readonly AttributeChanges _changes = new();
    private readonly string _diskKey = AttributeName.Disk(configuration.NameOf(self)).Key;
    private HeldAttributes? _held;

    // The resources in the last ScoresOverdue event.
    private string[] _overdueScores = [];

    // The value that this node's disk attribute should have, or null while the disk has room.
    private string? _disk;

    // The id of the machine's current boot.
    private string _boot = "";
    private ulong _generation;
    private bool _hasLoadedEntries;
    private bool _isBootRenewed;

    // The two differ while quorum is pending: it is then neither lost nor confirmed by votes.
    private bool _isQuorate;
    private bool _hasVotes;

    // Whether this node's copy has been up to date at some time since its start.
    private bool _wasCurrent;
    private View? _view;

    // By remote node: the last incarnation that has registered its current boot.
    private readonly SortedDictionary<string, ulong> _renewed = new(StringComparer.Ordinal);

    // On the coordinator: the event to report again once all remote nodes have registered their boot; else null.
    private StateCurrent? _awaitingRemotes;

    // Whether this member may lack changes from before its view.
    private bool _isCatchingUp;

    // The last view in which this node's copy was reported to be current.
    private ViewId _currentIn;

    // The boot to which the known attributes of this node belong.
    private string? _knownBoot;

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

    public IEnumerable<StatusValue> Status => [KnownGauge.Of(_known.Count)];

    public string? Find(AttributeName name) => _known.TryGetValue(name.Key, out var entry) ? entry.Value : null;

    public AttributesChanged All => new(
        [
            .. from entry in _known.Values
               let name = AttributeName.Of(entry.Key)
               where name is not null
               select AttributeValue.Of(name.Value, entry),
        ],
        IsWhole: true, IsCurrent: true) { Generation = _generation };

    /// <summary>
    /// Whether this node's copy of its own attributes is reliable. Attributes from an earlier boot are about to be
    /// removed.
    /// </summary>
    private bool IsOwnCopyGood => _wasCurrent && _knownBoot == _boot;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                OnStarted(started);
                break;
            case SetAttribute set:
                OnSet(set, effects);
                break;
            case GetAttributes get:
                OnGet(get, effects);
                break;
            case ClusterEntriesChanged changed:
                OnEntriesChanged(input.Now, changed, effects);
                break;
            case ComponentCommandDone { Purpose: AttributeChange change } done:
                OnDone(change, done.Result, effects);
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
                _held?.OnDue(due, Find, effects);
                break;
            case DelayOver over:
                if (_changes.ReleaseDelayed(over.Key) is { } delayed) Submit(delayed, effects);
                break;
            case AnswerDue due:
                _changes.GiveUp(due.Call, effects);
                break;
            case ComponentCommandDone:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        if (_changes.Count + _overdueScores.Length > 0) ReportOverdueScores(effects);
    }

    private void OnReconfigured(Reconfigured reconfigured, Effects effects)
    {
        // Report all attributes again, because placement may now depend on different ones.
        configuration = reconfigured.Next;
        if (_hasLoadedEntries) effects.Raise(All with { IsCurrent = _wasCurrent });
    }

    private void OnDiskJudged(DiskLevel level, Effects effects)
    {
        _disk = level switch
        {
            DiskLevel.Roomy => null,
            DiskLevel.Low => AttributeName.DiskIsLow,
            _ => AttributeName.DiskIsFull,
        };
        Report(AttributeName.Disk(_self), _disk, effects);
    }

    public void Describe(StateText state)
    {
        foreach (var (key, entry) in _known) state.Add(key[AttributeName.Prefix.Length..], entry.Value ?? "");
        state.Add("changes under way", _changes.Count);
    }

    private void OnStarted(Started started)
    {
        Invariant.That(!_hasLoadedEntries);
        _boot = started.Boot;
        _generation = started.Generation?.Number ?? 0;
    }

    private void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        if (decided.IsLost || decided.View.Id != _view?.Id) _changes.MarkAllLate();
        _view = decided.View;
        _isQuorate = !decided.IsLost;
        _hasVotes = decided.Quorate;
        _isCatchingUp = configuration.MemberNodes.Contains(self);
        _held?.ReleaseAll(Find, effects);
        if (!_isQuorate) _changes.AnswerAll(StateOutcome.Unavailable, effects);
    }

    private void OnStateCurrent(StateCurrent current, Effects effects)
    {
        _isCatchingUp = false;
        _currentIn = current.View;
        if (_view?.Coordinator == self) ReportCurrent(current, effects);
    }

    /// <summary>
    /// Reports that the attributes are current, and counts remote nodes as catching up until they have registered their
    /// boot. Until then a rebooted remote node still has its old attributes.
    /// </summary>
    private void ReportCurrent(StateCurrent current, Effects effects)
    {
        var late = FindUnrenewedRemotes();
        _awaitingRemotes = late.IsEmpty ? null : current;
        var reported = late.IsEmpty
            ? current
            : current with { HaveJoinersCaughtUp = false, CatchingUp = current.CatchingUp | late };
        effects.Raise(new AttributesCurrent(reported));
    }

    /// <summary>
    /// Reports the promotion scores that are still uncommitted. They are reported only if the log has a leader in this
    /// view, because otherwise they will not be committed and nobody should wait for them.
    /// </summary>
    private void ReportOverdueScores(Effects effects)
    {
        string[] resources =
        [
            .. _changes.All.Where(each => each.IsOverdue && each.Name.Owner == _self && _currentIn == _view?.Id)
                .Select(each => each.Name.PromotedResource).OfType<string>(),
        ];
        if (resources.SequenceEqual(_overdueScores)) return;
        _overdueScores = resources;
        effects.Raise(new ScoresOverdue(resources));
    }

    /// <summary>Returns the remote nodes of the view whose current incarnation has not registered its boot.</summary>
    private NodeSet FindUnrenewedRemotes() => _view is { Level: >= FeatureLevel.RemoteBoots } view
        ? view.Remotes.Where(node => _renewed.GetValueOrDefault(configuration.NameOf(node)) != view.LastLifeOf(node))
        : NodeSet.Empty;

    private void OnGet(GetAttributes get, Effects effects)
    {
        var members = (_view is null ? NodeSet.Empty : _view.Nodes | _view.Remotes) + self;
        var nodes = configuration.AllNodes.Select(node => new AttributeOwner(
            configuration.NameOf(node), node.Index + 1, members.Contains(node),
            configuration.RemoteNodes.Contains(node)));
        var level = _view?.Level ?? 0;
        var isBehind = (_isCatchingUp && _currentIn != _view?.Id) || !IsOwnCopyGood;
        var hasState = _hasVotes && level >= FeatureLevel.ReplicatedState;
        // Only a view with quorum shows that the cluster is at a level without attributes. A new node begins there too.
        var isIncomplete = !_wasCurrent && (hasState || !_hasVotes);
        var head = new AttributesListed(
            _self, _hasVotes, level, hasState && isBehind, nodes, Attributes: [], _generation, isIncomplete);
        // This node's committed transient attributes do not count while they belong to an earlier boot.
        var visibleNodes = _knownBoot == _boot ? members : members - self;
        var parts = Visible(visibleNodes)
            .Where(each => get.Name is null || each.Name.Name == get.Name)
            .Chunk(AttributesListed.MaxAttributes).DefaultIfEmpty([]).ToList();
        foreach (var part in parts) effects.Answer(get.Call, head with { Attributes = part }, part == parts[^1]);
    }

    /// <summary>
    /// Returns the attributes that agents see: the committed ones, overlaid with this node's pending changes to its
    /// own. The attributes in the cluster file serve as defaults.
    /// </summary>
    /// <param name="present">The nodes whose committed transient attributes count.</param>
    private IEnumerable<ListedAttribute> Visible(NodeSet present)
    {
        var values = new SortedDictionary<string, ListedAttribute>(StringComparer.Ordinal);
        foreach (var (name, value) in All.Changes)
            if (name.Scope != AttributeName.Transient
                || (configuration.FindNode(name.Owner) is { } node && present.Contains(node)))
                Put(name, value);
        foreach (var change in _changes.All.Where(each => each.Name.Owner == _self)) Put(change.Name, change.Value);
        foreach (var node in configuration.AllNodes)
        foreach (var (key, value) in configuration.Nodes[node.Index].Attributes)
        {
            var name = new AttributeName(AttributeName.Permanent, configuration.NameOf(node), key);
            values.TryAdd(name.Key, new ListedAttribute(name, value));
        }

        return values.Values;

        void Put(AttributeName name, string? value)
        {
            if (value is null) values.Remove(name.Key);
            else values[name.Key] = new ListedAttribute(name, value);
        }
    }

    private bool IsValid(SetAttribute set)
    {
        if (!set.Name.IsValid || set.Delay < TimeSpan.Zero || set.Delay > SetAttribute.MaxDelay) return false;
        // The state of an arbitrated ticket cannot be set by a client.
        var isArbitratedTicket =
            set.Name == AttributeName.Ticket(set.Name.Owner) && configuration.FindArbitrated(set.Name.Owner) is { };
        return !isArbitratedTicket;
    }

    private void OnSet(SetAttribute set, Effects effects)
    {
        var isOwn = set.Name.Owner == _self;
        StateOutcome? refusal = null;
        if (!IsValid(set)) refusal = StateOutcome.Invalid;
        else if (_changes.IsFull) refusal = StateOutcome.Busy;
        else if (!isOwn && !_isQuorate) refusal = StateOutcome.Unavailable;
        // An equal value in an outdated copy proves nothing: a ticket may have been granted since, and a primary sets
        // the promotion scores of other nodes.
        var isCopyGood = !_isCatchingUp && (isOwn ? IsOwnCopyGood : _wasCurrent);
        if (refusal is null && isCopyGood && _changes.Find(set.Name.Key) is null && Find(set.Name) == set.Value)
            refusal = StateOutcome.Done;
        if (refusal is { } known)
        {
            effects.Answer(set.Call, new AttributeSet(known));
            return;
        }

        var change = _changes.Note(set);
        change.IsLate = !_isQuorate;
        if (set.Delay > TimeSpan.Zero)
        {
            effects.Answer(set.Call, new AttributeSet(StateOutcome.Done));
            if (change.IsDelayed) return;
            change.IsDelayed = !change.IsUnderWay;
            effects.After(set.Delay, new DelayOver(set.Name.Key));
            return;
        }

        change.IsDelayed = false;
        if (_isQuorate)
        {
            change.Waiting.Add(set.Call);
            effects.After(configuration.Timing.Token * 2, new AnswerDue(set.Call));
        }
        else
        {
            change.IsOverdue = true;
            effects.Answer(set.Call, new AttributeSet(StateOutcome.Unavailable));
        }

        if (!change.IsUnderWay) Submit(change, effects);
        Invariant.That(change is { IsUnderWay: true, IsDelayed: false });
    }

    private void OnRoutersCounted(RoutersCounted counted, Effects effects)
    {
        Invariant.That(counted.Reached is not < 0);
        Report(new AttributeName(AttributeName.Transient, _self, Routers), counted.Reached?.ToString(), effects);
    }

    /// <summary>
    /// Sets an attribute that this node has measured itself, unless that value is already committed or pending.
    /// </summary>
    private void Report(AttributeName name, string? value, Effects effects)
    {
        var isKnown = _changes.Find(name.Key) is { } open
            ? value == open.Value
            : value == Find(name) && (value is null || IsOwnCopyGood);
        if (isKnown) return;
        OnSet(new SetAttribute(name, value, TimeSpan.Zero), effects);
    }

    private void Submit(AttributeChange change, Effects effects)
    {
        Invariant.That(change is { IsUnderWay: false, IsDelayed: false });
        var key = change.Name.Key;
        var action = change.Value is { } value
            ? new StateAction(StateActionKind.Set, key, value)
            : new StateAction(StateActionKind.Remove, key);
        // A late change is based on the revision from its previous command, so it loses to any write made since then.
        var expected = (change.IsLate ? change.Expected : null) ?? _known.GetValueOrDefault(key).Revision;
        // Only a node's write to its own non-permanent attribute is unconditional.
        StateCondition[] conditions = change.Name.Owner == _self && change.Name.Scope != AttributeName.Permanent
            ? []
            : [new(key, expected)];
        change.IsUnderWay = true;
        change.Expected = expected;
        change.IsRemoving = change.Value is null;
        // A remote node may write before it has a copy. Renew the boot first, or a later renewal would remove the
        // write.
        if (!_hasLoadedEntries) RenewBoot(effects);
        effects.Raise(new ComponentCommand(new StateCommand(conditions, [action]), change));
    }

    private void OnDone(AttributeChange change, StateResult result, Effects effects)
    {
        if (result.Outcome == StateOutcome.Done) change.Expected = change.IsRemoving ? 0 : result.Revision;
        // Within one view a node's own write to its attribute wins, so it retries after a conflict.
        change.HasNewer |= result.Outcome == StateOutcome.Conflict && change.Name.Owner == _self && !change.IsLate;
        if (_changes.End(change, result.Outcome, effects)) Submit(change, effects);
    }

    /// <summary>Removes this node's transient attributes if they belong to another boot.</summary>
    private void RenewBoot(Effects effects)
    {
        if (_isBootRenewed) return;
        _isBootRenewed = true;
        effects.Raise(new ComponentCommand(StateCommand.Of(new StateAction(StateActionKind.Renew, _bootKey, _boot))));
    }

    /// <summary>
    /// Returns the quiet period for which a change is held back, or null for none. The dampened changes of all nodes
    /// follow the first one within a round trip (a-dampened-attribute-that-changes-on-all-nodes-moves-nothing). Changes
    /// that this node is catching up on are already old.
    /// </summary>
    private TimeSpan? QuietPeriodOf(AttributeName name) => _isCatchingUp ? null : LiveQuietPeriodOf(name);

    private TimeSpan? LiveQuietPeriodOf(AttributeName name)
    {
        if (name.Name == Routers) return RoutersQuietPeriod;
        var ownChange = _changes.Find((name with { Owner = _self }).Key);
        return ownChange is { IsDampened: true } ? configuration.Timing.Token : null;
    }

    /// <summary>Holds a change back to debounce it. Returns false if the change must be reported at once.</summary>
    private bool TryHold(Instant now, AttributeName name, Effects effects)
    {
        _held ??= new();
        return _held.TryHold(now, name, QuietPeriodOf(name), effects);
    }

    private void OnEntriesChanged(Instant now, ClusterEntriesChanged changed, Effects effects)
    {
        Invariant.That(changed.IsWhole || _hasLoadedEntries);
        if (changed.IsWhole) _known.Clear();
        var values = new List<AttributeValue>();
        if (changed.IsWhole) _knownBoot = null;
        for (var i = 0; i < changed.Entries.Count; i++)
        {
            var entry = changed.Entries[i];
            if (entry.Key == _bootKey) _knownBoot = entry.Value;
            if (AttributeRelay.ReadMark(entry) is var (remote, incarnation)) _renewed[remote] = incarnation;
            if (AttributeName.Of(entry.Key) is not { } name) continue;
            Invariant.That(entry.Value is not null || !changed.IsWhole);
            if (entry.Value is null) _known.Remove(entry.Key);
            else _known[entry.Key] = entry;
            var isHeld = !changed.IsWhole && TryHold(now, name, effects);
            if (!isHeld) values.Add(AttributeValue.Of(name, entry));
            // Submit delayed changes of this attribute now, so that what several nodes detect at once is reported
            // together.
            foreach (var delayed in _changes.ReleaseDelayed(name)) Submit(delayed, effects);
        }

        // After the first load, register this boot if the state has another one. A remote node always registers it,
        // because the coordinator waits for that.
        if (!_hasLoadedEntries && (_knownBoot != _boot || configuration.RemoteNodes.Contains(self))) RenewBoot(effects);
        _hasLoadedEntries = true;
        _wasCurrent = _wasCurrent || changed.IsCurrent;
        if (values.Count > 0 || changed.IsWhole)
            effects.Raise(
                new AttributesChanged(values, changed.IsWhole, changed.IsCurrent) { Generation = _generation });
        if (_awaitingRemotes is { } current && current.View == _view?.Id && FindUnrenewedRemotes().IsEmpty)
            ReportCurrent(current, effects);
        // An earlier incarnation may have reported a disk that has room now, and a renewal removes a report.
        if (_wasCurrent && _known.GetValueOrDefault(_diskKey).Value != _disk)
            Report(AttributeName.Disk(_self), _disk, effects);
    }
}
