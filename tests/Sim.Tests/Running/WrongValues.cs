using System.Collections;
using System.Reflection;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Sim.Tests;

/// <summary>Changes one field of a message, at any depth, as a bug or an old disk might.</summary>
internal sealed class WrongValues(Random random)
{
    /// <summary>The fields that lead to the last change.</summary>
    public string Path { get; private set; } = "";

    public Message Spoil(Message message)
    {
        Path = message.GetType().Name;
        return (Message)Change(message, message.GetType())!;
    }

    private object? Change(object? value, Type type)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        return value switch
        {
            null => type.IsValueType ? Activator.CreateInstance(type) : null,
            bool flag => !flag,
            Enum => OneOf([.. Enum.GetValues(type).Cast<object>()]),
            ulong number => unchecked(OneOf(number + 1, number - 1, number + 256, 0UL, 1UL << 50, ulong.MaxValue)),
            long number => unchecked(OneOf(number + 1, number - 1, 0, long.MinValue, long.MaxValue)),
            uint number => unchecked(OneOf(number + 1, number - 1, 0U, number ^ (1U << random.Next(16)))),
            int number => unchecked(OneOf(number + 1, number - 1, 0, -1, 1000, int.MaxValue)),
            TimeSpan span => OneOf(TimeSpan.Zero, -span, TimeSpan.FromTicks(-1), TimeSpan.MaxValue),
            string text => OneOf("", text + "x", text + "#1", text[..(text.Length / 2)]),
            NodeId => AnyNode(),
            NodeSet nodes => OneOf(NodeSet.Empty, nodes + AnyNode(), nodes - AnyNode(), new NodeSet(ulong.MaxValue)),
            ViewId view => OneOf(
                view with { Epoch = view.Epoch + 1 }, view with { Epoch = Math.Max(1, view.Epoch) - 1 },
                view with { Founder = AnyNode() }, ViewId.None),
            Payload payload => Change(payload),
            IEnumerable list => Change([.. list.Cast<object?>()], type.GetGenericArguments()[0]),
            _ => ChangeField(value, type),
        };
    }

    /// <summary>The arguments of procedures are packed, so a changed byte is a changed field.</summary>
    private Payload Change(Payload payload)
    {
        var bytes = payload.Bytes.ToArray();
        if (bytes.Length == 0 || random.Next(8) == 0) return new Payload(new byte[bytes.Length == 0 ? 1 : 0]);
        ref var one = ref bytes[random.Next(bytes.Length)];
        one = unchecked((byte)OneOf(one + 1, one - 1, 0, 127));
        return new Payload(bytes);
    }

    private Array Change(List<object?> items, Type element)
    {
        var (at, how) = (random.Next(items.Count), random.Next(6));
        if (items.Count == 0) how = 0;
        if (how == 0) items.Clear();
        else if (how == 1) items.RemoveAt(at);
        else if (how == 2) items.Add(items[at]);
        else items[at] = Change(items[at], element);
        var array = Array.CreateInstance(element, items.Count);
        for (var i = 0; i < items.Count; i++) array.SetValue(items[i], i);
        return array;
    }

    private object ChangeField(object value, Type type)
    {
        var constructor = type.GetConstructors().MaxBy(each => each.GetParameters().Length);
        if (constructor?.GetParameters() is not { Length: > 0 } fields) return value;
        var values = fields.Select(field => type.GetProperty(field.Name!)!.GetValue(value)).ToArray();
        // Most of a message lies in its lists and parts, and one for another view is only ignored.
        int[] places = [.. fields.SelectMany((field, i) => Enumerable.Repeat(i, WeightOf(values[i])))];
        var at = OneOf(places);
        Path += $".{fields[at].Name}";
        var mayBeAbsent = new NullabilityInfoContext().Create(fields[at]).ReadState == NullabilityState.Nullable;
        values[at] = mayBeAbsent && values[at] is not null && random.Next(4) == 0
            ? null
            : Change(values[at], fields[at].ParameterType);
        return constructor.Invoke(values);
    }

    private static int WeightOf(object? value) => value switch
    {
        null or ViewId or Message or ICollection { Count: 0 } or Payload { Bytes.Length: 0 } => 1,
        string or ValueType and not Payload => 2,
        _ => 8,
    };

    private NodeId AnyNode() => new((byte)OneOf(0, 1, 2, 3, 4, 63));

    private T OneOf<T>(params T[] values) => values[random.Next(values.Length)];
}
