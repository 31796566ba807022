using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Stores each <see cref="PlacementLock"/> in the replicated state (paper 4.4.5). The coordinator writes and removes
/// locks, but plans only with the locks that the replicated state already contains.
/// </summary>
/// <remarks>
/// There are two kinds of lock. A shutdown lock ties a group to the node that left while running it
/// (<c>shutdown-lock</c>). A lock without a node keeps a group stopped after it was found active on two nodes at once.
/// </remarks>
/// <param name="previous">
/// The instance for the previous configuration in this incarnation, whose timers may still fire.
/// </param>
internal sealed class PlacementLocks(ClusterConfiguration configuration, PlacementLocks? previous)
{
    private const string Scope = "placement-lock";
    /// <summary>The stored value of a lock that names no node, which <c>multiple-active: stop_only</c> sets.</summary>
    private const string NoNode = "-";

    // By group id. Null until it is first needed, since most clusters never have a lock. See Entries.
    private SortedDictionary<string, Entry>? _entries;
    private long _lastTimerNumber = previous?._lastTimerNumber ?? 0;

    public IReadOnlyList<PlacementLock> All { get; private set; } = [];

    /// <summary>Updates the locks from changed attributes. Returns true if a lock may have changed.</summary>
    public bool Apply(AttributesChanged changed)
    {
        // A complete list of attributes (IsWhole) replaces all earlier entries.
        var hasChanged = changed.IsWhole && _entries is not null;
        if (changed.IsWhole) _entries = null;
        for (var i = 0; i < changed.Changes.Count; i++)
        {
            var (name, value) = changed.Changes[i];
            // A lock is stored as an attribute whose owner is the group's id, and whose value is the node's name.
            if (name.Scope != Scope) continue;
            hasChanged = true;
            if (value is null) Entries.Remove(name.Owner);
            else Entries[name.Owner] = new Entry { Lock = ParseLock(name.Owner, value) };
        }

        if (hasChanged) All = [.. Entries.Values.Select(entry => entry.Lock).OfType<PlacementLock>()];
        Invariant.That(All.Count <= configuration.Groups.Count);
        return hasChanged;
    }

    /// <summary>
    /// Starts the <c>shutdown-lock-limit</c> timers. Every node runs them, because it may become the coordinator.
    /// </summary>
    public void StartExpiryTimers(Effects effects)
    {
        var limit = configuration.Properties.ShutdownLockLimit;
        if (_entries is null || limit == TimeSpan.Zero) return;
        foreach (var (group, entry) in _entries)
        {
            // Only a lock that names a node expires, and it needs only one timer.
            if (entry is not { TimerNumber: 0, Lock.Node: not null }) continue;
            Invariant.That(!entry.IsExpired);
            entry.TimerNumber = ++_lastTimerNumber;
            effects.After(limit, new ShutdownLockExpired(group, entry.TimerNumber));
        }
    }

    /// <summary>Marks a lock as expired. Returns false if the timer's lock no longer exists.</summary>
    public bool OnExpired(ShutdownLockExpired expired)
    {
        Invariant.That(expired.Number <= _lastTimerNumber);
        if (!Entries.TryGetValue(expired.Group, out var entry) || entry.TimerNumber != expired.Number) return false;
        entry.IsExpired = true;
        return true;
    }

    /// <summary>Writes the locks that are missing, and removes those that have ended.</summary>
    /// <param name="fenced">Nodes that are off, and did not leave cleanly.</param>
    public void Update(in Situation situation, NodeSet fenced, Effects effects)
    {
        Invariant.That(situation.Quorate);
        // Decide only with full knowledge: the replicated state, and a report from every member.
        if (!situation.IsStateCurrent || situation.Reported != situation.Members) return;
        for (var i = 0; i < configuration.Groups.Count; i++)
        {
            if (PlacementLock.FindMissingLock(configuration.Groups[i], situation) is not { } missing) continue;
            var value = missing.Node is { } node ? configuration.NameOf(node) : NoNode;
            SubmitChange(configuration.Groups[i].Id, value, effects);
        }
        if (_entries is null) return;
        foreach (var (group, entry) in _entries)
            if (HasEnded(entry, situation, fenced))
                SubmitChange(group, null, effects);
    }

    /// <summary>
    /// Submits the removal of the resource's lock, if the request is a cleanup or refresh and there is such a lock.
    /// </summary>
    /// <returns>
    /// True if there is a lock. The caller then leaves the request unanswered, so that its sender repeats it. A
    /// repetition that finds the lock gone is handled normally.
    /// </returns>
    public bool TryReleaseFor(OperatorRequest request, Effects effects)
    {
        if (All.Count == 0 || request.Action is not (OperatorAction.Cleanup or OperatorAction.Refresh)) return false;
        var group = configuration.Groups[configuration.FindGroupWith(request.Subject)].Id;
        if (!Entries.ContainsKey(group)) return false;
        SubmitChange(group, null, effects);
        return true;
    }

    private SortedDictionary<string, Entry> Entries => _entries ??= new(StringComparer.Ordinal);

    /// <summary>
    /// Whether a lock is to be removed. When a node returns, its lock is what places the group on that node again. So
    /// the lock must last until the group runs.
    /// </summary>
    private bool HasEnded(Entry entry, in Situation situation, NodeSet fenced)
    {
        if (entry.Lock is not { } held) return true; // An entry without a valid lock is always removed.
        if (held.Node is not { } node) return false; // A lock without a node ends only by TryReleaseFor.
        Invariant.That(configuration.Properties.ShutdownLock);
        // While the node is away, the lock ends when its time is up or the node has been fenced.
        if (!situation.Members.Contains(node)) return entry.IsExpired || fenced.Contains(node);
        // The node is a member. If it is still leaving, the lock is yet to be needed. Otherwise the node is back, and
        // the lock ends once the group runs or is disabled.
        var group = configuration.Groups[held.Group];
        return !situation.Leaving.Contains(node)
            && (situation.IsActive(group) || !situation.IsWanted[group.Index]);
    }

    /// <summary>
    /// Parses a stored lock. Returns null if the configuration has changed and no longer has such a lock.
    /// </summary>
    private PlacementLock? ParseLock(string id, string value)
    {
        Invariant.That(id != "");
        if (configuration.FindGroup(id) is not (>= 0 and var index)) return null;
        var group = configuration.Groups[index];
        var node = configuration.FindNode(value);
        var isLockKindEnabled = value == NoNode
            ? group.MultipleActive == MultipleActivePolicy.StopOnly
            : node is not null && configuration.Properties.ShutdownLock;
        // Clones are never locked.
        return isLockKindEnabled && group.CloneOptions is null ? new PlacementLock(index, node) : null;
    }

    /// <summary>Submits a change of a group's lock, unless one is pending. A null value removes the lock.</summary>
    private void SubmitChange(string group, string? value, Effects effects)
    {
        Invariant.That(value is not null || Entries.ContainsKey(group));
        if (!Entries.TryGetValue(group, out var entry))
        {
            entry = new Entry();
            Entries.Add(group, entry);
        }
        if (entry.HasPendingChange) return;
        entry.HasPendingChange = true;
        var key = new AttributeName(Scope, group, "node").Key;
        var action = value is null
            ? new StateAction(StateActionKind.Remove, key)
            : new StateAction(StateActionKind.Set, key, value);
        effects.Raise(new ComponentCommand(StateCommand.Of(action)));
    }

    /// <summary>What this node knows about the lock of one group.</summary>
    private sealed class Entry
    {
        /// <summary>Null if the lock is not written yet, or belongs to an earlier configuration.</summary>
        public PlacementLock? Lock { get; init; }

        /// <summary>The number of its timer; zero if it has none.</summary>
        public long TimerNumber { get; set; }

        public bool IsExpired { get; set; }

        /// <summary>Whether this node has submitted a change of the entry that has yet to be applied.</summary>
        public bool HasPendingChange { get; set; }
    }
}
