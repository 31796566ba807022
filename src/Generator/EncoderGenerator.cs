namespace Ocf.Generator;

/// <summary>Writes the method that encodes a declared type: its fields in the order of their numbers.</summary>
internal static class EncoderGenerator
{
    /// <summary>Appends the <c>Encode</c> method of <paramref name="type"/> to the generated code.</summary>
    public static void Add(Code code, Declaration type)
    {
        // A type with a tag, which identifies it on the wire, overrides the Encode of its base class. Since is the
        // protocol level that introduced a type or field, and a tagged type must not be written at a lower level.
        var overrideModifier = type.Tag is null ? "" : "override ";
        code.Line($"public {overrideModifier}void Encode(global::Ocf.Kernel.WireWriter writer)").Line("{");
        if (type.Tag is not null && type.Since > 1)
            code.Line($"global::Ocf.Kernel.Invariant.That(writer.Level >= {type.Since});");
        foreach (var field in type.Fields)
        {
            // A field that is as old as its type needs no check of the protocol level.
            if (field.Since > type.Since) code.Line($"if (writer.Level >= {field.Since})").Line("{");
            Add(code, field, $"this.{field.Name}");
            if (field.Since > type.Since) code.Line("}");
        }

        code.Line("}");
    }

    /// <summary>
    /// Appends the code that encodes one field. <paramref name="valueExpression"/> is the C# expression for it.
    /// </summary>
    private static void Add(Code code, Field field, string valueExpression)
    {
        switch (field.Cardinality)
        {
            case Count.List when field.Form is NumberForm number:
                // A list of numbers is packed: one key, followed by all the numbers.
                code.Line("{").Line($"var list = writer.Begin({field.Key});")
                    .Line(
                        $"for (var i = 0; i < {valueExpression}.Count; i++) "
                        + $"writer.UInt({number.GetUnsignedExpression($"{valueExpression}[i]")});")
                    .Line("writer.End(list);").Line("}");
                break;
            case Count.List:
                // Any other list repeats the key for each element.
                code.Line($"for (var i = 0; i < {valueExpression}.Count; i++)").Line("{")
                    .Line(field.Form.WriteAlways(field.Key, $"{valueExpression}[i]")).Line("}");
                break;
            case Count.Optional:
                code.Line($"if ({valueExpression} is {{ }} {field.LocalName})").Line("{")
                    .Line(field.Form.WriteAlways(field.Key, field.LocalName)).Line("}");
                break;
            default:
                // Write omits a value that is zero or empty. If the field has a declared default, the decoder would
                // take the omission for that default, so such a field is always written.
                code.Line(field.Default is null
                    ? field.Form.Write(field.Key, valueExpression)
                    : field.Form.WriteAlways(field.Key, valueExpression));
                break;
        }
    }
}
