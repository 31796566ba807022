using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>An operator's decisions about a group. For a member of a group, only <c>IsWanted</c> applies.</summary>
/// <param name="Group">The id of the group, or of a member of a group.</param>
/// <param name="IsWanted">
/// True if enabled and false if disabled, which overrides the configured <c>target-role</c>; null for no override.
/// </param>
/// <param name="Preferred">Where the operator moved it: a score of plus infinity for that node; null for none.</param>
/// <param name="Banned">The nodes on which it must not run.</param>
/// <param name="IsManaged">Overrides the configured <c>is-managed</c>; null for no override.</param>
/// <param name="Moving">
/// The node of a checked move that is in progress; null if there is none. A checked move is withdrawn unless it
/// succeeds. The node is the move's target or, if the move is a ban, the node that the group is to leave.
/// </param>
/// <param name="IsSwitchover">
/// The move in <c>Moving</c> is a switchover. Unlike an ordinary move, it leaves no <c>Preferred</c> node behind.
/// </param>
[Wire, ReleasedAt(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct GroupOverride(
    [Max(WireBounds.Id)] string Group,
    bool? IsWanted,
    NodeId? Preferred = null,
    [Since(2)] bool? IsManaged = null,
    [Since(2)] NodeSet Banned = default,
    [Since(FeatureLevel.CheckedMoves)] NodeId? Moving = null,
    [Since(FeatureLevel.Switchovers)] bool IsSwitchover = false)
{
    /// <summary>These decisions without a switchover that is in progress.</summary>
    internal GroupOverride WithoutSwitchover =>
        IsSwitchover ? this with { Preferred = null, Moving = null, IsSwitchover = false } : this;

    /// <summary>Whether the move in progress is a ban, which moves the group off a node rather than onto one.</summary>
    internal bool IsMovingAway => Moving is { } node && Banned.Contains(node);
}

/// <summary>
/// The operators' decisions that must outlive every node, such as standby nodes and disabled, enabled or moved groups.
/// Only the coordinator changes the state. Each change creates a new version, numbered (<c>Epoch</c>, <c>Change</c>).
/// <see cref="WordOn"/> looks up the decisions about one group.
/// </summary>
/// <param name="Epoch">The epoch of the view in which this version was made.</param>
/// <param name="Change">The number of this version within that epoch, from 1.</param>
/// <param name="Overrides">The decisions about groups and their members, with at most one entry for each id.</param>
/// <param name="Taken">The idempotency keys of the most recent commands, by which repetitions are recognised.</param>
/// <param name="Lifetimes">The lifetimes of the moves and bans that expire.</param>
/// <param name="Locked">The nodes that an operator has locked out (<see cref="LockedNodeEvictor"/>).</param>
/// <param name="Followed">The last configuration revision whose renames have been applied to the decisions.</param>
[Wire, ReleasedAt(4)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record OperatorState(
    ulong Epoch,
    ulong Change,
    NodeSet Standby,
    [Max(OperatorState.MaxOverrides)] IReadOnlyList<GroupOverride> Overrides,
    [Since(2)] NodeSet Maintenance,
    [Since(2), Max(OperatorState.MaxIdempotencyKeys, OperatorState.MaxOnce)] IReadOnlyList<string> Taken,
    [Since(2), Max(OperatorState.MaxOverrides * (NodeSet.Capacity + 1))] IReadOnlyList<Lifetime> Lifetimes,
    [Since(2)] NodeSet Locked = default,
    [Since(FeatureLevel.Renames)] ulong Followed = 0)
{
    /// <summary>The maximum length of a command's idempotency key, in bytes.</summary>
    public const int MaxOnce = 40;

    private const int MaxIdempotencyKeys = 100;
    private const int MaxOverrides = 10_000;

    /// <summary>The state travels in one datagram, which also needs room for the keys and the envelope.</summary>
    private const int MaxBytes = WireWriter.MaxLength - 10_000;

    public static OperatorState Initial { get; } = new(
        Epoch: 0, Change: 0, NodeSet.Empty, Overrides: [], NodeSet.Empty, Taken: [], Lifetimes: []);

    /// <summary>The nodes that must run no resources, because they are on standby or locked.</summary>
    public NodeSet Emptied => Standby | Locked;

    internal (ulong Epoch, ulong Change) Version => (Epoch, Change);

    /// <inheritdoc cref="Message.IsPlausible"/>
    internal bool IsPlausible => Change < long.MaxValue && !Taken.Contains("")
        && Overrides.All(each => each.Group != "")
        && Overrides.DistinctBy(each => each.Group).Count() == Overrides.Count;

    public bool IsNewerThan(OperatorState other) =>
        Epoch != other.Epoch ? Epoch > other.Epoch : Change > other.Change;

    /// <summary>Whether both the group and its first member are enabled, by an override or the configuration.</summary>
    public bool IsWanted(ResourceGroup group) =>
        (WordOn(group.Id).IsWanted ?? group.Started) && IsWanted(group.Members[0]);

    /// <summary>
    /// Whether a member is enabled by its own <c>target-role</c> or override, regardless of its group and the members
    /// before it.
    /// </summary>
    internal bool IsWanted(Resource member) => WordOn(member.Id).IsWanted ?? member.Started;

    /// <summary>How many members come before the first disabled one.</summary>
    internal int CountEnabledMembers(ResourceGroup group) =>
        Overrides.Count == 0 ? group.StartedMembers : group.Members.TakeWhile(IsWanted).Count();

    public bool IsManaged(ResourceGroup group) =>
        !group.IsUnderMaintenance && (WordOn(group.Id).IsManaged ?? group.IsManaged);

    /// <summary>Returns the node to which an operator has moved the group; null if there is none.</summary>
    public NodeId? PreferredNode(ResourceGroup group)
    {
        foreach (var entry in Overrides)
            if (entry.Group == group.Id)
                return entry.Preferred;
        return null;
    }

    /// <summary>
    /// Returns the state after an operator's command, with the next version number of the given view epoch.
    /// </summary>
    /// <param name="once">The command's idempotency key; empty for none.</param>
    /// <param name="until">When a move or ban ends, in seconds since 1970; zero for never.</param>
    public OperatorState After(
        ulong epoch, OperatorAction action, NodeId node, string group, string once = "", long until = 0)
    {
        var kind = OperatorActionKind.Of(action);
        var changeState = kind.Change
            ?? throw new InvariantViolation($"the operator's action {action} changes nothing that members keep");

        // Drop the lifetime of a move or ban that this command replaces, and append the command's own lifetime, if any.
        var lifetimes = Lifetimes.Where(each => !each.IsReplacedBy(action, node, group));
        if (until != 0 && kind.HasLifetime)
            lifetimes = lifetimes.Append(new Lifetime(group, action == OperatorAction.Ban ? node : null, until));
        var next = changeState(this, node, group).WithNextVersion(epoch, once) with { Lifetimes = [.. lifetimes] };
        // A checked move in progress ends with a new move, with a clear (Unmove), or with a ban of its node.
        var replacesMove = WordOn(group).Moving is { } moving
            && (action is OperatorAction.Move or OperatorAction.Unmove
                || (action == OperatorAction.Ban && node == moving));
        return replacesMove ? next.WithOverride(next.WordOn(group) with { Moving = null }) : next;
    }

    /// <summary>
    /// Returns the state after a request, which is a command with two further options. <c>IsMove</c> makes it a checked
    /// move. A nonzero <c>Lifetime</c> makes the move or ban end after a countdown of that many seconds.
    /// </summary>
    internal OperatorState After(ulong epoch, OperatorRequest request)
    {
        var action = request.Action;
        var node = request.Node;
        var group = request.Subject;
        var next = After(epoch, action, node, group, request.Once, request.Until);
        if (request.IsMove) next = next.WithOverride(next.WordOn(group) with { Moving = node });
        if (request.Lifetime == 0) return next;
        // The other overload of After has appended the command's lifetime to the list. Give that last element its
        // countdown, which starts with this version of the state.
        var withCountdown =
            next.Lifetimes[^1] with { Left = request.Lifetime, Epoch = next.Epoch, Change = next.Change };
        return next with { Lifetimes = [.. next.Lifetimes.SkipLast(1), withCountdown] };
    }

    /// <summary>Whether a command about that group, or about a node, has left all decisions unchanged.</summary>
    internal bool HasSameDecisionsAs(OperatorState before, string group)
    {
        Invariant.That(IsNewerThan(before));
        var areNodesUnchanged = (Standby, Maintenance, Locked) == (before.Standby, before.Maintenance, before.Locked);
        // Ignore Moving, because it only marks a move as being checked, and is no decision.
        var groupDecisions = WordOn(group) with { Moving = null };
        var previousGroupDecisions = before.WordOn(group) with { Moving = null };
        return areNodesUnchanged && groupDecisions == previousGroupDecisions
            && Lifetimes.Count == before.Lifetimes.Count && Lifetimes.All(before.Lifetimes.Contains);
    }

    /// <summary>
    /// Whether an earlier attempt of the request may have been carried out, although <see cref="Taken"/> lacks its
    /// idempotency key. The list evicts its oldest key when it is full.
    /// </summary>
    internal bool MayHaveLostKeyOf(OperatorRequest request)
    {
        var mayHaveEvictedKeys = Taken.Count == MaxIdempotencyKeys;
        // A retry is in doubt in two cases. Its key may have been evicted. Or its command, such as a restart, changes
        // no decision (Change is null): the key of such a command is stored only after the members have begun to
        // execute it, so it may have been executed without leaving a key.
        if (request.IsRetry) return mayHaveEvictedKeys || OperatorActionKind.Of(request.Action).Change is null;
        // KeyBefore is the newest key that the sender knew when it sent the request in an earlier view. While that key
        // is still here, the request's own key, which is newer, cannot have been evicted.
        return mayHaveEvictedKeys && request.KeyBefore is { } before && !Taken.Contains(before);
    }

    /// <summary>False if the command would make the state too long to be sent.</summary>
    internal bool HasRoomFor(OperatorAction action, NodeId node, string group, long until)
    {
        var kind = OperatorActionKind.Of(action);
        var addsNoEntry =
            kind.Change is null || kind.Subject == OperatorSubject.Node || action == OperatorAction.Unmove;
        if (addsNoEntry) return true;
        // Measure the state without its idempotency keys, for which MaxBytes leaves room.
        var writer = new WireWriter();
        new OperatorRecord(After(Epoch, action, node, group, once: "", until) with { Taken = [] }).Encode(writer);
        return writer.Length <= MaxBytes;
    }

    /// <summary>Returns this state with the next version number, and with the idempotency key recorded.</summary>
    internal OperatorState WithNextVersion(ulong epoch, string idempotencyKey)
    {
        Invariant.That(!Taken.Contains(idempotencyKey));
        // Never lower the epoch: view epochs start again when all members have lost their disks (scenario
        // a-remote-node-outlives-the-disks-of-all-members).
        epoch = Math.Max(epoch, Epoch);
        var next = this with { Epoch = epoch, Change = Epoch == epoch ? Change + 1 : 1 };
        if (idempotencyKey != "")
            next = next with { Taken = [.. Taken.TakeLast(MaxIdempotencyKeys - 1), idempotencyKey] };
        // Even a command that changes nothing gets a new number. A lost coordinator may hold a later version that no
        // other node has seen, and that version must not count as newer than this one when the coordinator returns.
        Invariant.That(next.IsNewerThan(this));
        return next;
    }

    /// <summary>Returns the state without a move or ban and its lifetime.</summary>
    /// <param name="banned">The node of the ban; null for the move.</param>
    internal OperatorState WithoutMoveOrBan(string group, NodeId? banned)
    {
        // The temporary Lifetime only identifies the move or ban for RemoveFrom.
        var remaining = new Lifetime(group, banned, Until: 0).RemoveFrom(WordOn(group));
        return WithOverride(remaining) with
        {
            Lifetimes = [.. Lifetimes.Where(each => (each.Group, each.Banned) != (group, banned))],
        };
    }

    /// <summary>
    /// Returns the state without obsolete decisions; null if there are none. A decision is obsolete if it is about a
    /// deleted node or resource, or if it only repeats the configuration. For example, "enable" for a group that is
    /// configured as started would silently override a later change of the configuration that stops the group.
    /// </summary>
    internal OperatorState? PruneOrNull(ClusterConfiguration configuration)
    {
        // Do not prune while the decisions use ids from a configuration revision that this node has not applied yet.
        if (Followed > configuration.Agreed.Number) return null;
        var nodes = configuration.AllNodes;
        var next = this with
        {
            Standby = Standby & nodes,
            Maintenance = Maintenance & nodes,
            Locked = Locked & nodes,
            // Drop the entries of which nothing is left after pruning.
            Overrides =
                [.. Overrides.Select(PruneEntry)
                    .Where(entry => entry != new GroupOverride(entry.Group, IsWanted: null))],
            Lifetimes = [.. Lifetimes.Where(each => configuration.FindGroup(each.Group) >= 0)],
        };
        Invariant.That(next.Overrides.Count <= Overrides.Count);
        return next == this ? null : next;

        GroupOverride PruneEntry(GroupOverride entry)
        {
            if (configuration.FindGroup(entry.Group) is >= 0 and var index)
            {
                var group = configuration.Groups[index];
                return new GroupOverride(
                    entry.Group,
                    IsWanted: entry.IsWanted == group.Started ? null : entry.IsWanted,
                    Preferred: IsConfigured(entry.Preferred) ? entry.Preferred : null,
                    IsManaged: entry.IsManaged == group.IsManaged ? null : entry.IsManaged,
                    Banned: entry.Banned & nodes,
                    Moving: IsConfigured(entry.Moving) ? entry.Moving : null,
                    IsSwitchover: entry.IsSwitchover && IsConfigured(entry.Moving));
            }

            // The entry is about a member of a group, or about something deleted. A member has only an enabled state,
            // which is kept if it differs from the configured one.
            var differsFromConfiguration = configuration.FindResource(entry.Group) is >= 0 and var memberIndex
                && configuration.Resources[memberIndex].Started != entry.IsWanted;
            return new GroupOverride(entry.Group, differsFromConfiguration ? entry.IsWanted : null);
        }

        bool IsConfigured(NodeId? node) => node is { } id && nodes.Contains(id);
    }

    /// <summary>
    /// Whether a decision that the current configuration makes obsolete would take effect again under the next. For
    /// example, "enable" is obsolete for a group that is configured as started, but matters again if the next
    /// configuration stops the group.
    /// </summary>
    internal bool WouldReviveDecision(ClusterConfiguration current, ClusterConfiguration next)
    {
        if (PruneOrNull(current) is not { } pruned) return false;
        var prunedByBoth = pruned.PruneOrNull(next) ?? pruned;
        var prunedByNextOnly = PruneOrNull(next) ?? this;
        return prunedByBoth != prunedByNextOnly;
    }

    /// <summary>Returns the operators' overrides for a group, or an empty entry if there are none.</summary>
    public GroupOverride WordOn(string group)
    {
        foreach (var entry in Overrides)
            if (entry.Group == group)
                return entry;
        return new GroupOverride(group, IsWanted: null);
    }

    /// <summary>Returns the state with the group's entry replaced. An entry that decides nothing is removed.</summary>
    internal OperatorState WithOverride(GroupOverride entry)
    {
        Invariant.That(entry.Group != "");
        var others = Overrides.Where(each => each.Group != entry.Group);
        var isEmpty = entry is { IsWanted: null, Preferred: null, IsManaged: null, Banned.IsEmpty: true };
        GroupOverride[] all = isEmpty ? [.. others] : [.. others, entry];
        // Members could not decode a longer list.
        Invariant.That(all.Length <= MaxOverrides);
        return this with { Overrides = all };
    }
}

/// <summary>The decisions that a node keeps without a log: at protocol level 1, or as a remote node.</summary>
[Wire(7, 32)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record OperatorRecord(OperatorState State) : Record;
