using System.Buffers.Text;
using System.Globalization;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Stores the <see cref="OperatorState"/> as entries of the replicated state: one for each group, and a head entry with
/// the rest, including the state's version. Only the coordinator writes these entries, so it knows their future values
/// without reading them back.
/// </summary>
/// <remarks>
/// A third kind of entry holds a <see cref="Regrouping"/>: the ids that a configuration change renames or moves between
/// groups. The node that commits the change adds that entry. The coordinator removes it once the operator state has
/// been adapted to the new ids. In the order of their keys, the regroupings come first, then the groups, then the head.
/// </remarks>
internal sealed class DecisionLog(ManagerView view)
{
    private const string HeadKey = ClusterEntry.Decisions + "head";
    private const string GroupKeyPrefix = ClusterEntry.Decisions + "group/";
    private const string RegroupingKeyPrefix = ClusterEntry.Decisions + "change/";

    /// <summary>The number of maximum-size entries that fit into one command.</summary>
    private const int MaxEntriesPerCommand = 4;

    // The last notification from the replicated log. Its WholeIn is the id of the view in which the log has caught up
    // (default if none), and its IsAgreed says that its entries are committed.
    private DecisionsLogged _lastLogReport = new(Entries: [], WholeIn: default, IsAgreed: true);
    private bool _hasRequestedCatchUp;

    // The group and head entries as they will be once this view's writes are applied; null before the first write.
    private IReadOnlyList<ClusterEntry>? _expectedEntries;

    /// <summary>The operator state at the end of this node's log; null if the log has none.</summary>
    public OperatorState? State { get; private set; }

    /// <summary>The pending regroupings, in the order of their revisions.</summary>
    public IReadOnlyList<Regrouping> Regroupings { get; private set; } = [];

    /// <summary>Whether this node's log is known to contain everything that was committed before its view.</summary>
    public bool IsCaughtUp => _hasRequestedCatchUp && _lastLogReport.WholeIn == view.Id;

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
        IsCaughtUp && _lastLogReport.IsAgreed && State?.Version == state.Version;

    public void OnLogged(DecisionsLogged logged)
    {
        // The log reports that it has caught up in the current view only after RequestCatchUp.
        Invariant.That(logged.WholeIn == default || logged.WholeIn != view.Id || _hasRequestedCatchUp);
        _lastLogReport = logged;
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
        // The head entry sorts last.
        if (logged.Entries is not [.., { Key: HeadKey }]) return null;
        return parts[^1] with
        {
            Overrides = [.. parts.SelectMany(part => part.Overrides)],
            Lifetimes = [.. parts.SelectMany(part => part.Lifetimes)],
        };
    }

    /// <summary>Builds the write that stores one part of a regrouping. The keys sort by revision.</summary>
    public static StateAction BuildRegroupingWrite(Regrouping change, int part) => new(
        StateActionKind.Set,
        string.Create(
            CultureInfo.InvariantCulture, $"{RegroupingKeyPrefix}{change.Revision:D20}-{change.Ids:x16}-{part}"),
        Convert.ToBase64String(change.Pack().Bytes.Span));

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
        foreach (var entry in _expectedEntries ?? _lastLogReport.Entries.Where(each => !IsRegrouping(each)))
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
        // Every change gives the state a new version, so the last write is that of the head.
        Invariant.That(changedEntries is [.., { Key: HeadKey }] || changedEntries.Length + previousEntries.Count == 0);
        IsResponsePending |= changedEntries.Length > 0;
        var removals = previousEntries.Keys.Select(key => new StateAction(StateActionKind.Remove, key));
        // Remove the regroupings that the state has applied, which are those up to the revision state.Followed. They
        // sort first among the entries, so Zip pairs each entry (First) with its decoded regrouping (Second).
        var appliedRegroupings = _lastLogReport.Entries.Zip(Regroupings)
            .Where(each => changedEntries.Length > 0 && each.Second.Revision <= state.Followed)
            .Select(each => new StateAction(StateActionKind.Remove, each.First.Key));
        // The order is: group writes, group removals, the head, the regroupings. A crash may cut the log after any
        // command, so a renamed group's new entry must be written before its old one is removed.
        var allActions =
            changedEntries.SkipLast(1).Concat(removals).Concat(changedEntries.TakeLast(1)).Concat(appliedRegroupings);
        foreach (var actions in allActions.Chunk(MaxEntriesPerCommand))
            effects.Raise(new ComponentCommand(StateCommand.Of(actions)) { OnlyIn = view.Id });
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
                return payload.DecodesAs<Regrouping>(change => change.Heirs.All(each => each.To != ""));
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
