namespace Ocf.Generator;

/// <summary>
/// Generates <c>Equals</c> and <c>GetHashCode</c> for a record that has list fields, so that lists are compared by
/// their elements. The compiler's record equality would compare them by reference. Other records need nothing.
/// </summary>
internal static class EqualityGenerator
{
    public static void Add(Code code, Declaration type)
    {
        if (type.Fields.All(field => field.Cardinality != Count.List)) return;
        var isStruct = type.Keyword != "record";
        var comparisons = type.Fields.Select(field => field.Cardinality == Count.List
            ? $"global::Ocf.Kernel.WireList.AreEqual(this.{field.Name}, other.{field.Name})"
            : $"this.{field.Name} == other.{field.Name}");
        var parameterType = isStruct ? type.Name : $"{type.Name}?";
        var nullCheck = isStruct ? "" : "other is not null && ";
        code.Line().Line($"public bool Equals({parameterType} other) =>")
            .Line($"    {nullCheck}{string.Join("\n        && ", comparisons)};");

        code.Line().Line("public override int GetHashCode()").Line("{").Line("var hash = 17UL;");
        // The hash covers only numbers and the lengths of lists. That is enough for equal values to have equal hashes.
        foreach (var field in type.Fields)
            if (field.Cardinality == Count.List)
                code.Line($"hash = unchecked(hash * 31 + (ulong)this.{field.Name}.Count);");
            else if (field is { Cardinality: Count.One, Form: NumberForm number })
                code.Line($"hash = unchecked(hash * 31 + {number.GetUnsignedExpression($"this.{field.Name}")});");
        code.Line("return unchecked((int)(hash ^ hash >> 32));").Line("}");
    }
}
