namespace Ocf.Generator;

/// <summary>
/// Generates equality by contents for a declared type that has lists. For all other types the compiler's record
/// equality already does that.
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
        code.Line().Line($"public bool Equals({type.Name}{(isStruct ? "" : "?")} other) =>")
            .Line($"    {(isStruct ? "" : "other is not null && ")}{string.Join("\n        && ", comparisons)};");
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
