using System.Reflection;
using System.Text;
using Ocf.Kernel;
using Ocf.Plugins;

namespace Ocf.Generator.Tests;

/// <summary>
/// Values of declared types, made from their declarations alone: a new message is in every test here without a line.
/// </summary>
internal static class Samples
{
    private const int MostElements = 5;

    private static readonly Rune[] Letters = [.. "ab z09-\u00e9\u20ac\U0001f600".EnumerateRunes()];

    /// <summary>Every declared type of Core, by name.</summary>
    public static IReadOnlyList<Type> Declared { get; } =
    [
        .. typeof(Message).Assembly.GetTypes().Where(type => type.IsDefined(typeof(WireAttribute)))
            .OrderBy(type => type.Name, StringComparer.Ordinal),
    ];

    /// <summary>Those that have a number: messages and records.</summary>
    public static IReadOnlyList<Type> Numbered { get; } =
        [.. Declared.Where(type => type.IsAssignableTo(typeof(Event))).OrderBy(TagOf)];

    public static int TagOf(Type type) => type.GetCustomAttribute<WireAttribute>()?.Tag ?? 0;

    public static int SinceOf(ICustomAttributeProvider declared) =>
        declared.GetCustomAttributes(typeof(SinceAttribute), false) is [SinceAttribute since] ? since.Level : 1;

    /// <summary>The parameters of the primary constructor.</summary>
    public static ParameterInfo[] FieldsOf(Type type) =>
        type.GetConstructors().MaxBy(each => each.GetParameters().Length)?.GetParameters() ?? [];

    public static object? ValueOf(object owner, ParameterInfo field) =>
        owner.GetType().GetProperty(field.Name ?? "")?.GetValue(owner);

    public static object Of(Type type, FuzzRandom dice)
    {
        while (true)
        {
            var values = FieldsOf(type).Select(field => Value(field, dice)).ToArray();
            var made = Activator.CreateInstance(type, values)
                ?? throw new InvalidOperationException($"{type} has no public constructor");
            // Fields that are right each by itself may be wrong together.
            if (made is not IWireChecked whole || whole.IsWellFormed()) return made;
        }
    }

    private static object? Value(ParameterInfo field, FuzzRandom dice)
    {
        var max = field.GetCustomAttribute<MaxAttribute>();
        if (field.ParameterType is not { IsGenericType: true } generic)
            return One(field.ParameterType, max?.Value, dice);
        var inner = generic.GetGenericArguments()[0];
        if (generic.GetGenericTypeDefinition() == typeof(Nullable<>))
            return dice.Below(3) == 0 ? null : One(inner, max?.Value, dice);
        long? each = max is { Each: > 0 } ? max.Each : null;
        var list = Array.CreateInstance(inner, dice.Below((int)Math.Min(MostElements, max?.Value ?? 0) + 1));
        for (var i = 0; i < list.Length; i++) list.SetValue(One(inner, each, dice), i);
        return list;
    }

    private static object One(Type type, long? max, FuzzRandom dice)
    {
        if (type == typeof(string)) return Text(max ?? 0, dice);
        if (type == typeof(Payload))
            return new Payload(Encoding.UTF8.GetBytes(Text(max ?? 0, dice)));
        if (type == typeof(bool)) return dice.Below(2) == 1;
        if (type == typeof(TimeSpan)) return new TimeSpan(Signed(dice.Number()));
        if (type == typeof(ulong)) return dice.Number(max is { } most ? (ulong)most : ulong.MaxValue);
        if (type == typeof(long)) return max is { } most ? (long)dice.Number((ulong)most) : Signed(dice.Number());
        if (type == typeof(int))
            return max is { } most ? (int)dice.Number((ulong)most) : (int)Signed(dice.Number(uint.MaxValue));
        if (type == typeof(uint)) return (uint)dice.Number((ulong)(max ?? uint.MaxValue));
        if (type == typeof(byte)) return (byte)dice.Number((ulong)(max ?? byte.MaxValue));
        if (type.IsEnum)
        {
            var values = Enum.GetValues(type);
            return values.GetValue(dice.Below((int)Math.Min(values.Length, (max ?? values.Length) + 1))) ?? 0;
        }

        if (type == typeof(Message)) return Of(AnyMessage(dice), dice);
        return type.GetMethod("TryUnpack") is { } unpack ? Packed(unpack, dice) : Of(type, dice);
    }

    private static Type AnyMessage(FuzzRandom dice)
    {
        // No message that holds another can stand within one.
        var messages = Numbered.Where(type => type.IsAssignableTo(typeof(Message))
            && FieldsOf(type).All(field => field.ParameterType != typeof(Message))).ToList();
        return messages[dice.Below(messages.Count)];
    }

    private static object Packed(MethodInfo unpack, FuzzRandom dice)
    {
        while (true)
        {
            object?[] arguments = [dice.Number(), null];
            if (unpack.Invoke(null, arguments) is true && arguments[1] is { } value) return value;
        }
    }

    private static string Text(long max, FuzzRandom dice)
    {
        var text = new StringBuilder();
        // A letter has up to four bytes.
        for (var left = Math.Min(max, dice.Below(30)); left >= 4; left -= 4)
            text.Append(Letters[dice.Below(Letters.Length)]);
        return text.ToString();
    }

    private static long Signed(ulong value) => unchecked((long)(value >> 1) ^ -(long)(value & 1));
}
