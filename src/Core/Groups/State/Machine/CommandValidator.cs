using System.Buffers.Text;
using System.Globalization;

namespace Ocf.Groups;

/// <summary>
/// Validates the rules that every command from a correct node satisfies, whatever the current state. The state machine
/// relies on them.
/// </summary>
internal static class CommandValidator
{
    /// <summary>Whether the command may enter the log.</summary>
    /// <param name="hasCaller">False for a command that the leader itself has added.</param>
    public static bool IsValid(StateCommand command, bool hasCaller, StateMachine machine)
    {
        if (command.CountBytes() > StateLimits.Command) return false;

        // A command of a client session must allow at least one session.
        if (command is { Session: not null, MaxSessions: 0 }) return false;

        // An operator's command has neither conditions nor an idempotency key (Once).
        if (command.IsOperatorCommand && command is not { Conditions.Count: 0, Once: "" }) return false;
        for (var i = 0; i < command.Actions.Count; i++)
        {
            var action = command.Actions[i];
            var endsIncarnation = action.Kind is StateActionKind.NodeLeft or StateActionKind.NodeOver;

            // Only the leader itself ends an incarnation, and the action must name that incarnation (Life). Every other
            // action must come from a caller.
            var isValid = endsIncarnation
                ? !hasCaller && action.Life != 0
                : hasCaller && IsValid(action, command, machine);
            if (!isValid) return false;
        }

        return true;
    }

    private static bool IsValid(StateAction action, StateCommand command, StateMachine machine)
    {
        // Some keys are managed by a procedure of the state machine, their "owner"; an ordinary key has none. A "call"
        // is an action that runs the key's owner, and must be alone in its command. A call to a key without an owner
        // may enter the log, and fails when it is applied.
        var owner = machine.FindOwner(action.Key);
        if (action.IsCall) return command.Actions.Count == 1 && (owner is null || owner.IsValidCall(action));

        // Whether a Hold or Add can succeed is evaluated once, before the command's first action. So no other action
        // may change its key.
        var dependsOnExistingEntry = action.Kind is StateActionKind.Hold or StateActionKind.Add;
        if (dependsOnExistingEntry && !IsOnlyActionOnKey(action.Key, command)) return false;

        // If an action other than a call has data, that data must be a valid time to live.
        if (!action.Data.Bytes.IsEmpty && !action.Data.DecodesAs<TimeLeft>(timeLeft => timeLeft.IsSound)) return false;

        // A key with an owner accepts only calls.
        return owner is null && machine.IsWriteAllowed(action) && HasValidValue(action);
    }

    /// <summary>Whether the action's text is a value of its type. Only an integer can be added.</summary>
    private static bool HasValidValue(StateAction action) => action.Type switch
    {
        StateType.Integer =>
            long.TryParse(action.Value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out _),
        StateType.Bytes => action.Kind != StateActionKind.Add && Base64.IsValid(action.Value),
        _ => action.Kind != StateActionKind.Add,
    };

    private static bool IsOnlyActionOnKey(string key, StateCommand command) =>
        command.Actions.Count(each => each.Key == key) == 1;
}
