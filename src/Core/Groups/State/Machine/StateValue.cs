using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>The type of an entry's value.</summary>
public enum StateType
{
    Text,

    /// <summary>Binary data, stored as base64 text.</summary>
    Bytes,

    /// <summary>A signed 64-bit integer, stored as decimal text.</summary>
    Integer,
}

/// <summary>
/// Converts values to and from their stored form. The state stores each as a type and a text (paper 4.7), so that every
/// reader can show it.
/// </summary>
internal static class StateValue
{
    public static string FormatInteger(long number) => number.ToString(CultureInfo.InvariantCulture);

    public static long ParseInteger(string text) => long.Parse(text, CultureInfo.InvariantCulture);

    /// <summary>
    /// Converts a write to an action. Returns null if the write has two values, or is an addition without an integer.
    /// </summary>
    public static StateAction? ToAction(StateWrite write) => write switch
    {
        // The parts of a write are its key, text, bytes and integer, and whether the integer is added.
        (var key, null, null, { } number, var isAdded) => new StateAction(
            isAdded ? StateActionKind.Add : StateActionKind.Set, key, FormatInteger(number), Type: StateType.Integer),
        (var key, null, { } bytes, null, false) => new StateAction(
            StateActionKind.Set, key, Convert.ToBase64String(bytes.Bytes.Span), Type: StateType.Bytes),
        (var key, { } text, null, null, false) => new StateAction(StateActionKind.Set, key, text),
        (var key, null, null, null, false) => new StateAction(StateActionKind.Remove, key),
        _ => null,
    };

    /// <summary>
    /// Returns the entry's value after an addition; null if the entry is not an integer, or the sum overflows.
    /// </summary>
    public static long? ComputeSum(StateEntry? existing, in StateAction addition)
    {
        Invariant.That(
            addition is { Kind: StateActionKind.Add, Type: StateType.Integer }, addition.Kind, addition.Type);
        if (existing is { Type: not StateType.Integer }) return null;
        var sum = (Int128)ParseInteger(existing?.Value ?? "0") + ParseInteger(addition.Value);
        return sum < long.MinValue || sum > long.MaxValue ? null : (long)sum;
    }

    public static EntryTold ToClientEntry(StateEntry entry, string node)
    {
        var isBytes = entry.Type == StateType.Bytes;
        var text = isBytes ? "" : entry.Value;
        var bytes = isBytes ? new Payload(Convert.FromBase64String(entry.Value)) : default;
        var integer = entry.Type == StateType.Integer ? ParseInteger(entry.Value) : 0;
        return new EntryTold(entry.Key, text, entry.Created, entry.Changed, node, entry.Type, bytes, integer);
    }
}
