using System.Buffers.Text;
using System.Globalization;

namespace Ocf.Groups;

/// <summary>
/// Validates the rules that every command from a correct node satisfies, whatever the current state. The state machine
/// relies on them.
/// </summary>
internal static class CommandValidator
{
    /// <param name="hasCaller">False for a command that the leader itself has added.</param>
    public static bool IsValid(StateCommand command, bool hasCaller, StateMachine machine)
    {
        if (command.CountBytes() > StateLimits.Command) return false;
        if (command is { Session: not null, MaxSessions: 0 }) return false;
        if (command.IsOperatorCommand && command is not { Conditions.Count: 0, Once: "" }) return false;
        for (var i = 0; i < command.Actions.Count; i++)
        {
            var action = command.Actions[i];
            var endsIncarnation = action.Kind is StateActionKind.NodeLeft or StateActionKind.NodeOver;

            // Only the leader ends an incarnation, and every other action needs a caller.
            var isValid = endsIncarnation
                ? !hasCaller && action.Life != 0
                : hasCaller && IsValid(action, command, machine);
            if (!isValid) return false;
        }

        return true;
    }

    private static bool IsValid(StateAction action, StateCommand command, StateMachine machine)
    {
        var owner = machine.FindOwner(action.Key);
        if (action.IsCall) return command.Actions.Count == 1 && owner?.IsValidCall(action) != false;
        // The command is checked once, before its first action, so no other action may change the key of a Hold or Add.
        if (action.Kind is StateActionKind.Hold or StateActionKind.Add && !IsOnlyActionOnKey(action.Key, command))
            return false;

        // The data of an action other than a call can only be a time to live.
        if (!action.Data.Bytes.IsEmpty && !action.Data.DecodesAs<TimeLeft>(timeLeft => timeLeft.IsSound)) return false;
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
