using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Decides for <see cref="StateMachine"/> whether a command can be carried out as a whole, before any part of it is.
/// </summary>
/// <remarks>
/// An entry is either permanent, or held by a client's request and removed when that request ends. A <c>Hold</c> action
/// creates a held entry. If the entry exists, and both it and the action are exclusive, the request waits in its queue.
/// </remarks>
internal static class CommandEvaluator
{
    /// <summary>A UTF-16 character takes at most this many bytes in UTF-8.</summary>
    private const int MaxBytesPerChar = 3;

    /// <summary>Returns <c>Done</c> if the command can be carried out, and otherwise the reason to refuse it.</summary>
    public static StateOutcome Evaluate(StateMachine machine, StateCommand command, StateEditor editor)
    {
        Invariant.That(machine.Changes.Count == 0, machine.Changes.Count);

        // Each condition names the revision that last changed its key, or zero if the key must not exist.
        foreach (var (key, revision) in command.Conditions)
            if ((machine.Find(key)?.Changed ?? 0) != revision)
                return StateOutcome.Conflict;
        if (LacksGroupQuorum(machine, command.QuorumOf, editor)) return StateOutcome.NoGroupQuorum;

        // An upper bound on the growth of the state, which ignores the space that replaced entries give back.
        var addedBytes = 0;
        for (var i = 0; i < command.Actions.Count; i++)
        {
            var action = command.Actions[i];
            if (!action.CanGrowState) continue;
            addedBytes += StateLimits.Overhead + (action.Key.Length + action.Value.Length) * MaxBytesPerChar
                + action.Data.Bytes.Length;
            if (machine.Find(action.Key) is not { } entry) continue;

            // There is no sum if the entry is not an integer, or the addition overflows.
            if (action.Kind == StateActionKind.Add && StateValue.ComputeSum(entry, action) is null)
                return StateOutcome.NoSum;
            var canWait = action is { Kind: StateActionKind.Hold, IsExclusive: true } && entry.IsExclusive;

            // A held entry can only be waited for, and a permanent entry cannot be held.
            var isHeld = entry.Holder is not null;
            var isBlocked = isHeld ? !canWait : action.Kind == StateActionKind.Hold;
            if (isBlocked) return StateOutcome.Held;

            // The queue is stored in the entry, so it is limited both in length and by the entry's size.
            var isQueueFull =
                entry.Waiting.Count == StateLimits.Waiting || entry.CountBytes() + addedBytes > StateLimits.Command;
            if (canWait && isQueueFull) return StateOutcome.Full;
        }

        var fitsByEstimate = addedBytes == 0 || addedBytes <= editor.FreeBytes;
        // An operator's command is carried out even if the state is full.
        if (fitsByEstimate || command.IsOperatorCommand) return StateOutcome.Done;

        // The estimate does not fit, so check exactly, counting the space that is given back. Protocol level 2 has no
        // exact check, and so refuses even to replace a value when the state is full.
        if (machine.Level < FeatureLevel.StateReserves) return StateOutcome.Full;
        return machine.Space.HasRoomFor(PredictChanges(machine, command)) ? StateOutcome.Done : StateOutcome.Full;
    }

    /// <summary>Whether a command requires the quorum of a group, and that group does not have it.</summary>
    private static bool LacksGroupQuorum(StateMachine machine, string groupKey, StateEditor editor)
    {
        // An empty key means that the command names no group.
        if (groupKey == "") return false;
        return machine.FindOwner(groupKey) is not { } procedure || !procedure.HasQuorum(editor, groupKey);
    }

    /// <summary>
    /// Predicts the effect of a command on space. For each key that the command names, returns the current entry and
    /// the largest entry that the command can leave; null stands for no entry. Only the size of the predicted entry
    /// matters, so its revisions and callers are placeholders.
    /// </summary>
    public static List<(StateEntry? Before, StateEntry? After)> PredictChanges(
        StateMachine machine, StateCommand command)
    {
        var changes = new List<(StateEntry?, StateEntry?)>();
        // Only the last action on each key counts.
        foreach (var action in Enumerable.Reverse(command.Actions).DistinctBy(action => action.Key))
        {
            var existing = machine.Find(action.Key);
            var written = new StateEntry(
                action.Key,
                action.Value,
                Created: 0,
                Changed: 0,
                Holder: null,
                IsExclusive: false,
                Waiting: [],
                action.Data);
            var after = action.Kind switch
            {
                StateActionKind.Set or StateActionKind.Renew => written,
                StateActionKind.Add =>
                    written with { Value = StateValue.FormatInteger(StateValue.ComputeSum(existing, action) ?? 0) },
                StateActionKind.Hold when existing is null =>
                    written with { Holder = default(ProgramCall), IsExclusive = action.IsExclusive },
                StateActionKind.Hold =>
                    existing with { Waiting = [.. existing.Waiting, new(Caller: default, action.Value)] },
                StateActionKind.Remove when existing is { Waiting.Count: 0 } => null,
                _ => existing,
            };
            changes.Add((existing, after));
        }

        return changes;
    }
}
