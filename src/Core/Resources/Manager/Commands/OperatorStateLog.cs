using System.Buffers.Text;
using System.Globalization;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Stores the <see cref="OperatorState"/> in the replicated log, and reads it back. The operator state is the lasting
/// effect of operators' commands, such as standby or move. The log's events call these commands "decisions".
/// </summary>
/// <remarks>
/// There are three kinds of entry. In the order of their keys:
/// <list type="number">
/// <item>A <see cref="Regrouping"/> lists the ids that a configuration change renames or moves between resource groups.
/// The node that commits the change adds the entry. The coordinator removes the entry once the operator state has been
/// adapted to the new ids.</item>
/// <item>A group entry holds the commands for one resource group (<c>Overrides</c>), and their lifetimes.</item>
/// <item>The head entry holds the rest of the operator state, including its version.</item>
/// </list>
/// Only the coordinator writes the group and head entries, so it knows their future values without reading them back.
/// </remarks>
internal sealed class OperatorStateLog(ManagerView view)
{
    private const string HeadKey = ClusterEntry.Decisions + "head";
    private const string GroupKeyPrefix = ClusterEntry.Decisions + "group/";
    private const string RegroupingKeyPrefix = ClusterEntry.Decisions + "change/";

    /// <summary>The number of maximum-size entries that fit into one command.</summary>
    private const int MaxEntriesPerCommand = 4;

    // The last notification from the replicated log. Its WholeIn is the id of the view in which the log has caught up
    // (default if none), and its IsAgreed says that its entries are committed.
    private DecisionsLogged _lastNotification = new(Entries: [], WholeIn: default, IsAgreed: true);
    private bool _hasRequestedCatchUp;

    // The group and head entries as they will be once this view's writes are applied; null before the first write.
    private IReadOnlyList<ClusterEntry>? _expectedEntries;

    /// <summary>The operator state at the end of this node's log; null if the log has none.</summary>
    public OperatorState? State { get; private set; }

    /// <summary>The pending regroupings, in the order of their revisions.</summary>
    public IReadOnlyList<Regrouping> Regroupings { get; private set; } = [];

    /// <summary>Whether this node's log is known to contain everything that was committed before its view.</summary>
    public bool IsCaughtUp => _hasRequestedCatchUp && _lastNotification.WholeIn == view.Id;

    /// <summary>Whether the log has yet to respond to the last write or query.</summary>
    public bool IsResponsePending { get; private set; }

    public void OnViewBegun()
    {
        _hasRequestedCatchUp = false;
        _expectedEntries = null;
        IsResponsePending = false;
    }

    /// <summary>Whether the log holds this version of the state, and no later leader can undo it.</summary>
    public bool IsCommitted(OperatorState state) =>
        IsCaughtUp && _lastNotification.IsAgreed && State?.Version == state.Version;

    public void OnLogged(DecisionsLogged logged)
    {
        // The log reports that it has caught up in the current view only after RequestCatchUp.
        var isCaughtUpInThisView = logged.WholeIn != default && logged.WholeIn == view.Id;
        Invariant.That(!isCaughtUpInThisView || _hasRequestedCatchUp);
        _lastNotification = logged;
        IsResponsePending = false;
        State = ReadState(logged);
        Regroupings = [.. logged.Entries.Where(IsRegrouping).Select(each => DecodePayload(each).Unpack<Regrouping>())];
        // Only the initial state has epoch zero. If a stored state had it too, a node without any stored state would
        // seem to be up to date.
        Invariant.That(State is null || State.Epoch > 0);
    }

    /// <summary>Assembles the operator state from the log's entries. Returns null if the log has none.</summary>
    public static OperatorState? ReadState(DecisionsLogged logged)
    {
        OperatorState[] parts =
            [.. logged.Entries.Where(each => !IsRegrouping(each))
                .Select(each => DecodePayload(each).Unpack<OperatorState>())];
        // Every entry except the head holds the overrides of exactly one group.
        Invariant.That(parts.Count(part => part.Overrides.Count != 1) <= 1);
        // The head entry sorts last. Without a head entry, no operator state has been stored.
        if (logged.Entries is not [.., { Key: HeadKey }]) return null;
        return parts[^1] with
        {
            Overrides = [.. parts.SelectMany(part => part.Overrides)],
            Lifetimes = [.. parts.SelectMany(part => part.Lifetimes)],
        };
    }

    /// <summary>Builds the write that stores one part of a regrouping. The keys sort by revision.</summary>
    public static StateAction BuildRegroupingWrite(Regrouping regrouping, int part) => new(
        StateActionKind.Set,
        string.Create(
            CultureInfo.InvariantCulture,
            $"{RegroupingKeyPrefix}{regrouping.Revision:D20}-{regrouping.Ids:x16}-{part}"),
        Convert.ToBase64String(regrouping.Pack().Bytes.Span));

    /// <summary>Asks the log, once per view, to report when it has caught up (<see cref="IsCaughtUp"/>).</summary>
    public void RequestCatchUp(Effects effects)
    {
        Invariant.That(view.IsCoordinator);
        if (_hasRequestedCatchUp) return;
        _hasRequestedCatchUp = true;
        IsResponsePending = true;
        effects.Raise(new DecisionsWanted(view.Id));
    }

    /// <summary>
    /// Writes the entries that differ. The head is written last, so a log that has the new version also has the rest.
    /// </summary>
    public void Write(OperatorState state, Effects effects)
    {
        Invariant.That(view.IsCoordinator && IsCaughtUp && state.Epoch >= view.Id.Packed);
        var previousEntries = new SortedDictionary<string, string?>(StringComparer.Ordinal);
        foreach (var entry in _expectedEntries ?? _lastNotification.Entries.Where(each => !IsRegrouping(each)))
            previousEntries.Add(entry.Key, entry.Value);
        _expectedEntries = [.. BuildEntries(state)];
        // Each current entry is removed from the previous ones, which leaves only the entries to delete.
        var writes = new List<StateAction>();
        foreach (var entry in _expectedEntries)
        {
            var existed = previousEntries.Remove(entry.Key, out var value);
            if (!existed || value != entry.Value)
                writes.Add(new StateAction(StateActionKind.Set, entry.Key, entry.Value ?? ""));
        }

        StateAction[] changedEntries = [.. writes];
        // Either nothing has changed, or the last write is the head, because every change makes a new version.
        Invariant.That(changedEntries is [.., { Key: HeadKey }] || changedEntries.Length + previousEntries.Count == 0);
        var hasChanges = changedEntries.Length > 0;
        IsResponsePending |= hasChanges;
        var groupWrites = changedEntries.SkipLast(1);
        var groupRemovals = previousEntries.Keys.Select(key => new StateAction(StateActionKind.Remove, key));
        var headWrite = changedEntries.TakeLast(1);
        var regroupingRemovals = hasChanges ? BuildRemovalsOfAppliedRegroupings(state) : [];

        // The order matters, because a crash may cut the log after any command. For example, a renamed group's new
        // entry must be written before its old entry is removed.
        var allActions = groupWrites.Concat(groupRemovals).Concat(headWrite).Concat(regroupingRemovals);
        // OnlyIn restricts each command to the current view.
        foreach (var actions in allActions.Chunk(MaxEntriesPerCommand))
            effects.Raise(new ComponentCommand(StateCommand.Of(actions)) { OnlyIn = view.Id });
    }

    /// <summary>Returns a removal for each regrouping to which the operator state has been adapted.</summary>
    private IEnumerable<StateAction> BuildRemovalsOfAppliedRegroupings(OperatorState state)
    {
        var lastAppliedRevision = state.Followed;
        // Regroupings sort first among the entries, so Zip pairs each such entry with its decoded regrouping.
        return _lastNotification.Entries.Zip(Regroupings, (entry, regrouping) => (entry.Key, regrouping.Revision))
            .Where(each => each.Revision <= lastAppliedRevision)
            .Select(each => new StateAction(StateActionKind.Remove, each.Key));
    }

    private static bool IsRegrouping(ClusterEntry entry) =>
        entry.Key.StartsWith(RegroupingKeyPrefix, StringComparison.Ordinal);

    private static Payload DecodePayload(ClusterEntry entry) => new(Convert.FromBase64String(entry.Value ?? ""));

    private static IEnumerable<ClusterEntry> BuildEntries(OperatorState state)
    {
        foreach (var groupOverride in state.Overrides)
            yield return BuildEntry(GroupKeyPrefix + groupOverride.Group, OperatorState.Initial with
            {
                Overrides = [groupOverride],
                Lifetimes = [.. state.Lifetimes.Where(each => each.Group == groupOverride.Group)],
            });
        yield return BuildEntry(HeadKey, state with { Overrides = [], Lifetimes = [] });
    }

    private static ClusterEntry BuildEntry(string key, OperatorState part) =>
        new(key, Convert.ToBase64String(part.Pack().Bytes.Span), Revision: 0);

    /// <summary>
    /// Validates writes, so that the log never holds an entry that the nodes could not read, now or after a restart.
    /// It derives from <see cref="StateProcedure"/> only for that hook: it owns no keys and accepts no calls.
    /// </summary>
    internal sealed class WriteValidator : StateProcedure
    {
        internal override bool Owns(string key) => false;

        internal override StateResult Execute(StateEditor state, StateAction call) =>
            throw new InvariantViolation("the decisions of operators are plain entries");

        internal override bool IsValidCall(StateAction call) => false;

        internal override bool IsWriteAllowed(StateAction write)
        {
            if (!ClusterEntry.IsOperatorCommandKey(write.Key)) return true;
            // Besides Set, only a removal is allowed, and never that of the head.
            if (write.Kind != StateActionKind.Set) return write is { Kind: StateActionKind.Remove, Key: not HeadKey };
            if (!Base64.IsValid(write.Value)) return false;
            var payload = new Payload(Convert.FromBase64String(write.Value));
            // A regrouping's Heirs map old ids to new ones. Each must name the new id (To) that inherits the commands.
            if (write.Key.StartsWith(RegroupingKeyPrefix, StringComparison.Ordinal))
                return payload.DecodesAs<Regrouping>(regrouping => regrouping.Heirs.All(each => each.To != ""));
            return payload.DecodesAs<OperatorState>(part => part.IsPlausible && FitsKey(part, write.Key));
        }

        /// <summary>The head entry holds no group. Any other entry holds the one group that its key names.</summary>
        private static bool FitsKey(OperatorState part, string key)
        {
            if (key == HeadKey) return part is { Overrides: [], Epoch: > 0 };
            return part.Overrides is [var only] && key == GroupKeyPrefix + only.Group;
        }
    }
}
