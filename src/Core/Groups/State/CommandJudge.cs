using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Decides whether a command can be carried out as a whole, before any part of it is.</summary>
internal static class CommandJudge
{
    public static StateOutcome Judge(StateMachine machine, StateCommand command, StateEditor editor)
    {
        Invariant.That(machine.Changes.Count == 0);
        foreach (var (key, revision) in command.Conditions)
            if ((machine.Find(key)?.Changed ?? 0) != revision)
                return StateOutcome.Conflict;
        if (command.QuorumOf != "" && machine.OwnerOf(command.QuorumOf)?.HasQuorum(editor, command.QuorumOf) != true)
            return StateOutcome.NoGroupQuorum;
        var added = 0;
        for (var i = 0; i < command.Actions.Count; i++)
        {
            var action = command.Actions[i];
            if (!action.Adds) continue;
            added += StateLimits.Overhead + (action.Key.Length + action.Value.Length) * 3;
            if (machine.Find(action.Key) is not { } entry) continue;
            if (action.Kind == StateActionKind.Add && StateValue.SumOf(entry, action) is null)
                return StateOutcome.NoSum;
            var canWait = action is { Kind: StateActionKind.Hold, IsExclusive: true } && entry.IsExclusive;
            if (entry.Holder is not null ? !canWait : action.Kind == StateActionKind.Hold) return StateOutcome.Held;
            var isFull = entry.Waiting.Count == StateLimits.Waiting || entry.CountBytes() + added > StateLimits.Command;
            if (canWait && isFull) return StateOutcome.Full;
        }

        var fits = added == 0 || machine.Bytes + added <= StateLimits.Total || command.IsDecision;
        return fits ? StateOutcome.Done : StateOutcome.Full;
    }
}
