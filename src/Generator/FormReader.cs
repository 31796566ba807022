using Microsoft.CodeAnalysis;

namespace Ocf.Generator;

/// <summary>Determines the wire encoding of a C# type, or explains why it has none.</summary>
internal static class FormReader
{
    /// <summary>Returns the encoding of a field's type, or a null form and the text of the build error.</summary>
    /// <param name="type">The C# type of the field, or of its elements.</param>
    /// <param name="max">The bound from <c>[Max]</c>: the largest number, or the most bytes of a text.</param>
    /// <param name="isFixed">Whether the field has <c>[Fixed64]</c>.</param>
    public static (ValueForm? Form, string Fault) GetForm(ITypeSymbol type, long? max, bool isFixed)
    {
        var typeName = type.ToDisplayString(SymbolDisplayFormat.FullyQualifiedFormat);
        if (isFixed)
        {
            if (type.SpecialType == SpecialType.System_UInt64) return (new Fixed64Form(), "");
            return (null, "is no ulong, and cannot be [Fixed64]");
        }

        if (type.SpecialType == SpecialType.System_String)
        {
            if (max is { } maxTextBytes) return (new TextForm(maxTextBytes), "");
            return (null, "is a text: say how many bytes it may have, [Max(n)]");
        }

        if (typeName == KernelNames.Payload)
        {
            if (max is { } maxPayloadBytes) return (new PayloadForm(maxPayloadBytes), "");
            return (null, "is a payload: say how many bytes it may have, [Max(n)]");
        }

        // The strings in a NumberForm are the C# type, the Protobuf type, the generated expression that reads a value,
        // and the template of the expression that converts a value, {0}, to the unsigned number on the wire.
        if (GetNumberForm(type, typeName, max) is { } number) return (number, "");
        if (type.TypeKind == TypeKind.Enum) return GetEnumForm((INamedTypeSymbol)type, typeName, max);
        if (typeName == KernelNames.Message) return (new MessageForm(), "");
        // An IPacked value, such as a set of nodes, is serialized as one unsigned number.
        if (type.AllInterfaces.Any(each => each.Name == "IPacked"))
            return (new NumberForm(typeName, "uint64", $"reader.Packed<{typeName}>()", "{0}.Packed"), "");
        // A record with [Wire] is serialized as a nested message.
        if (type.GetAttributes().Any(each => each.AttributeClass?.ToDisplayString() == KernelNames.Wire))
            return (new PartForm(typeName, type.Name), "");
        return (null, $"cannot travel: it is a {type.ToDisplayString()}; "
            + "take a number, text, enumeration, list, or a record that has [Wire]");
    }

    /// <summary>
    /// Returns the encoding of a Boolean, an integer or a <c>TimeSpan</c>, or null for any other type. A signed integer
    /// with a bound is encoded as unsigned. Without a bound it may be negative, and uses ZigZag encoding.
    /// </summary>
    private static NumberForm? GetNumberForm(ITypeSymbol type, string typeName, long? max) =>
        (type.SpecialType, max) switch
        {
            (SpecialType.System_Boolean, _) => new(typeName, "bool", "reader.UpTo(1) != 0", "({0} ? 1UL : 0UL)"),
            (SpecialType.System_Byte, _) =>
                new(typeName, "uint32", $"(byte)reader.UpTo({max ?? byte.MaxValue})", "{0}"),
            (SpecialType.System_UInt32, _) =>
                new(typeName, "uint32", $"(uint)reader.UpTo({max ?? uint.MaxValue})", "{0}"),
            (SpecialType.System_UInt64, null) => new(typeName, "uint64", "reader.UInt()", "{0}"),
            (SpecialType.System_UInt64, _) => new(typeName, "uint64", $"reader.UpTo({max})", "{0}"),
            (SpecialType.System_Int32, null) => new(typeName, "sint32", "reader.Int32()", ZigZagTemplate),
            (SpecialType.System_Int32, _) => new(typeName, "uint32", $"(int)reader.UpTo({max})", "(ulong){0}"),
            (SpecialType.System_Int64, null) => new(typeName, "sint64", "reader.Int()", ZigZagTemplate),
            (SpecialType.System_Int64, _) => new(typeName, "uint64", $"(long)reader.UpTo({max})", "(ulong){0}"),
            _ when typeName == "global::System.TimeSpan" =>
                new(typeName, "sint64", "new global::System.TimeSpan(reader.Int())",
                    ZigZagTemplate.Replace("{0}", "{0}.Ticks")),
            _ => null,
        };

    /// <summary>
    /// Returns the encoding of an enum. Its values must be 0, 1, 2 and so on, so that the decoder can validate a value
    /// by comparing it with the last one.
    /// </summary>
    private static (ValueForm? Form, string Fault) GetEnumForm(INamedTypeSymbol type, string typeName, long? max)
    {
        var values = type.GetMembers().OfType<IFieldSymbol>().Where(each => each.HasConstantValue)
            .Select(each => Convert.ToInt64(each.ConstantValue)).ToList();
        for (var i = 0; i < values.Count; i++)
            if (values[i] != i)
                return (null, $"cannot travel: number the values of {type.Name} 0, 1, 2 and so on, in their order");
        var maxValue = Math.Min(max ?? long.MaxValue, values.Count - 1);
        return (new NumberForm(typeName, type.Name, $"({typeName})reader.UpTo({maxValue})", "(ulong){0}"), "");
    }

    private const string ZigZagTemplate = "global::Ocf.Kernel.WireWriter.ZigZag({0})";
}
