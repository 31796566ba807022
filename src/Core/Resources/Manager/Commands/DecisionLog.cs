using System.Buffers.Text;
using System.Globalization;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Stores the <see cref="OperatorState"/> as entries of the replicated state: one for each group, and a head entry with
/// the rest. Only the coordinator writes them, so it knows their future values without reading them back. The node that
/// commits a configuration change adds its <see cref="Regrouping"/>, which the coordinator removes once it has been
/// applied to the state.
/// </summary>
internal sealed class DecisionLog(ManagerView view)
{
    private const string Head = ClusterEntry.Decisions + "head";
    private const string Groups = ClusterEntry.Decisions + "group/";
    private const string Changes = ClusterEntry.Decisions + "change/";

    /// <summary>The number of maximum-size entries that fit into one command.</summary>
    private const int PerCommand = 4;

    private DecisionsLogged _logged = new(Entries: [], WholeIn: default, IsAgreed: true);
    private bool _hasAsked;

    // What the entries are once the commands of this view are applied; null before the first of them.
    private IReadOnlyList<ClusterEntry>? _written;

    /// <summary>The operator state at the end of this node's log; null if the log has none.</summary>
    public OperatorState? State { get; private set; }

    /// <summary>The pending regroupings, in the order of their revisions.</summary>
    public IReadOnlyList<Regrouping> Regroupings { get; private set; } = [];

    /// <summary>Whether this node's log is known to contain everything that was committed before its view.</summary>
    public bool IsWhole => _hasAsked && _logged.WholeIn == view.Id;

    /// <summary>Whether the log has yet to respond to the last write or query.</summary>
    public bool IsAwaited { get; private set; }

    public void Begin()
    {
        _hasAsked = false;
        _written = null;
        IsAwaited = false;
    }

    public bool HasAgreedOn(OperatorState state) => IsWhole && _logged.IsAgreed && State?.Number == state.Number;

    public void OnLogged(DecisionsLogged logged)
    {
        Invariant.That(logged.WholeIn == default || logged.WholeIn != view.Id || _hasAsked);
        _logged = logged;
        IsAwaited = false;
        State = Read(logged);
        Regroupings = [.. logged.Entries.Where(IsChange).Select(each => PayloadOf(each).Unpack<Regrouping>())];
        Invariant.That(State is null || State.Epoch > 0); // Else a copy without decisions would count as equal.
    }

    /// <summary>Assembles the operator state from the log's entries. Returns null if the log has none.</summary>
    public static OperatorState? Read(DecisionsLogged logged)
    {
        OperatorState[] parts =
            [.. logged.Entries.Where(each => !IsChange(each)).Select(each => PayloadOf(each).Unpack<OperatorState>())];
        Invariant.That(parts.Count(part => part.Overrides.Count != 1) <= 1); // Each entry but the head is one group.
        // The head entry sorts last.
        if (logged.Entries is not [.., { Key: Head }]) return null;
        return parts[^1] with
        {
            Overrides = [.. parts.SelectMany(part => part.Overrides)],
            Lifetimes = [.. parts.SelectMany(part => part.Lifetimes)],
        };
    }

    /// <summary>Builds the write that stores one part of a regrouping. The keys sort by revision.</summary>
    public static StateAction WriteOf(Regrouping change, int part) => new(
        StateActionKind.Set,
        string.Create(CultureInfo.InvariantCulture, $"{Changes}{change.Revision:D20}-{change.Ids:x16}-{part}"),
        Convert.ToBase64String(change.Pack().Bytes.Span));

    /// <summary>Asks the log, once per view, to report when it has caught up (<see cref="IsWhole"/>).</summary>
    public void AskWhole(Effects effects)
    {
        Invariant.That(view.IsCoordinator);
        if (_hasAsked) return;
        _hasAsked = true;
        IsAwaited = true;
        effects.Raise(new DecisionsWanted(view.Id));
    }

    /// <summary>Writes the entries that differ. The head is written last, so its number covers all of them.</summary>
    public void Write(OperatorState state, Effects effects)
    {
        Invariant.That(view.IsCoordinator && IsWhole && state.Epoch >= view.Id.Packed);
        var before = new SortedDictionary<string, string?>(StringComparer.Ordinal);
        foreach (var entry in _written ?? _logged.Entries.Where(each => !IsChange(each)))
            before.Add(entry.Key, entry.Value);
        _written = [.. EntriesOf(state)];
        // The query removes each current entry from the previous ones, which leaves only the entries to delete.
        StateAction[] changed =
        [
            .. from entry in _written
               where !before.Remove(entry.Key, out var value) || value != entry.Value
               select new StateAction(StateActionKind.Set, entry.Key, entry.Value ?? ""),
        ];
        Invariant.That(changed is [.., { Key: Head }] || changed.Length + before.Count == 0);
        IsAwaited |= changed.Length > 0;
        var removed = before.Keys.Select(key => new StateAction(StateActionKind.Remove, key));
        // Remove the regroupings that the state has applied. They sort first among the entries, so the lists line up.
        var followed = _logged.Entries.Zip(Regroupings)
            .Where(each => changed.Length > 0 && each.Second.Revision <= state.Followed)
            .Select(each => new StateAction(StateActionKind.Remove, each.First.Key));
        // The log may end after any command, so a renamed group's new entry is written before the old one is removed.
        var all = changed.SkipLast(1).Concat(removed).Concat(changed.TakeLast(1)).Concat(followed);
        foreach (var actions in all.Chunk(PerCommand))
            effects.Raise(new ComponentCommand(StateCommand.Of(actions)) { OnlyIn = view.Id });
    }

    private static bool IsChange(ClusterEntry entry) => entry.Key.StartsWith(Changes, StringComparison.Ordinal);

    private static Payload PayloadOf(ClusterEntry entry) => new(Convert.FromBase64String(entry.Value ?? ""));

    private static IEnumerable<ClusterEntry> EntriesOf(OperatorState state)
    {
        foreach (var word in state.Overrides)
            yield return Entry(Groups + word.Group, OperatorState.Initial with
            {
                Overrides = [word],
                Lifetimes = [.. state.Lifetimes.Where(each => each.Group == word.Group)],
            });
        yield return Entry(Head, state with { Overrides = [], Lifetimes = [] });
    }

    private static ClusterEntry Entry(string key, OperatorState part) =>
        new(key, Convert.ToBase64String(part.Pack().Bytes.Span), Revision: 0);

    /// <summary>
    /// Validates writes, so that the log never holds an entry that the nodes could not read, now or after a restart.
    /// </summary>
    internal sealed class Format : StateProcedure
    {
        internal override bool Owns(string key) => false;

        internal override StateResult Call(StateEditor state, StateAction call) =>
            throw new InvariantViolation("the decisions of operators are plain entries");

        internal override bool Accepts(StateAction call) => false;

        internal override bool Allows(StateAction write)
        {
            if (!ClusterEntry.IsDecision(write.Key)) return true;
            if (write.Kind != StateActionKind.Set) return write is { Kind: StateActionKind.Remove, Key: not Head };
            if (!Base64.IsValid(write.Value)) return false;
            var payload = new Payload(Convert.FromBase64String(write.Value));
            if (write.Key.StartsWith(Changes, StringComparison.Ordinal))
                return payload.Holds<Regrouping>(change => change.Heirs.All(each => each.To != ""));
            return payload.Holds<OperatorState>(part => part.IsPlausible && FitsKey(part, write.Key));
        }

        /// <summary>The head entry holds no group. Any other entry holds the one group that its key names.</summary>
        private static bool FitsKey(OperatorState part, string key)
        {
            if (key == Head) return part is { Overrides: [], Epoch: > 0 };
            return part.Overrides is [var only] && key == Groups + only.Group;
        }
    }
}
