using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>What the value of an entry is.</summary>
public enum StateType
{
    Text,

    /// <summary>Its text is base64.</summary>
    Bytes,

    /// <summary>64 bits with a sign. Its text is decimal.</summary>
    Integer,
}

/// <summary>The state keeps each value as a type and a text (paper 4.7), so every reader can show it.</summary>
internal static class StateValue
{
    public static string TextOf(long number) => number.ToString(CultureInfo.InvariantCulture);

    public static long IntegerOf(string text) => long.Parse(text, CultureInfo.InvariantCulture);

    /// <summary>Null if the write names two values, or adds no integer.</summary>
    public static StateAction? ActionOf(StateWrite write) => write switch
    {
        (var key, null, null, { } number, var isAdded) => new StateAction(
            isAdded ? StateActionKind.Add : StateActionKind.Set, key, TextOf(number), Type: StateType.Integer),
        (var key, null, { } bytes, null, false) => new StateAction(
            StateActionKind.Set, key, Convert.ToBase64String(bytes.Bytes.Span), Type: StateType.Bytes),
        (var key, { } text, null, null, false) => new StateAction(StateActionKind.Set, key, text),
        (var key, null, null, null, false) => new StateAction(StateActionKind.Remove, key),
        _ => null,
    };

    /// <summary>What the entry is after an addition; null if it is no integer, or the sum does not fit.</summary>
    public static long? SumOf(StateEntry? known, in StateAction add)
    {
        Invariant.That(add is { Kind: StateActionKind.Add, Type: StateType.Integer }, add.Kind, add.Type);
        if (known is { Type: not StateType.Integer }) return null;
        var sum = (Int128)IntegerOf(known?.Value ?? "0") + IntegerOf(add.Value);
        return sum < long.MinValue || sum > long.MaxValue ? null : (long)sum;
    }

    public static EntryTold Told(StateEntry entry, string node) => new(
        entry.Key, entry.Type == StateType.Bytes ? "" : entry.Value, entry.Created, entry.Changed, node, entry.Type,
        entry.Type == StateType.Bytes ? new Payload(Convert.FromBase64String(entry.Value)) : default,
        entry.Type == StateType.Integer ? IntegerOf(entry.Value) : 0);
}
