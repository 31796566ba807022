using System.Collections;
using System.Globalization;
using System.Reflection;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Ocf.Kernel;
using Ocf.Plugins;

namespace Ocf.Generator.Tests;

/// <summary>
/// What a value says, as text: its fields in their order, without the names, which may change. Ours and Google's
/// reading of the same bytes give the same text.
/// </summary>
internal static class Meaning
{
    /// <param name="level">Fields that are newer are left out.</param>
    public static string Of(object? value, int level = int.MaxValue) => value switch
    {
        null => "none",
        string text => $"\"{text}\"",
        TimeSpan span => Of(span.Ticks),
        Payload payload => Convert.ToHexString(payload.Bytes.Span),
        bool or Enum => Of(Convert.ToInt64(value, CultureInfo.InvariantCulture)),
        ByteString message => Of(Composition.Codec.DecodeMessage(message.Span), level),
        IMessage message => Join(message.Descriptor.Fields.InDeclarationOrder().Select(field => Of(message, field))),
        IEnumerable list => $"[{string.Join(", ", list.Cast<object>().Select(each => Of(each, level)))}]",
        IFormattable number => number.ToString(null, CultureInfo.InvariantCulture),
        _ when value.GetType().IsDefined(typeof(WireAttribute)) => Join(
            from field in Samples.FieldsOf(value.GetType())
            where Samples.SinceOf(field) <= level
            select Of(Samples.ValueOf(value, field), level)),
        _ => Of(value.GetType().GetProperty("Packed", BindingFlags.Public | BindingFlags.Instance)?.GetValue(value)
            ?? throw new ArgumentException($"a {value.GetType()} has no form on the wire")),
    };

    private static string Of(IMessage message, FieldDescriptor field)
    {
        var value = field.Accessor.GetValue(message);
        if (field.ToProto().Proto3Optional && !field.Accessor.HasValue(message)) return Of(null);
        // Both a message within another one and a payload are bytes to Google.
        var ours = OurTypeOf(message, field);
        if (value is ByteString bytes && (ours == typeof(Payload) || ours == typeof(Payload?)))
            return Of(new Payload(bytes.Memory));
        if (value is IEnumerable<ByteString> list && ours == typeof(IReadOnlyList<Payload>))
            return Of(list.Select(each => new Payload(each.Memory)));
        // A part that is all zero and empty is left out.
        return Of(value ?? field.MessageType.Parser.ParseFrom([]));
    }

    private static Type OurTypeOf(IMessage message, FieldDescriptor field) =>
        Samples.FieldsOf(Samples.Declared.Single(type => type.Name == message.Descriptor.Name))[field.Index]
            .ParameterType;

    private static string Join(IEnumerable<string> fields) => $"({string.Join(", ", fields)})";
}
