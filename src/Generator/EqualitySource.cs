namespace Ocf.Generator;

/// <summary>
/// Generates equality by contents for a declared type that has lists. For all other types the compiler's record
/// equality already does that.
/// </summary>
internal static class EqualitySource
{
    public static void Add(Code code, Declaration type)
    {
        if (type.Fields.All(field => field.Count != Count.List)) return;
        var isStruct = type.Keyword != "record";
        var equal = type.Fields.Select(field => field.Count == Count.List
            ? $"global::Ocf.Kernel.WireList.AreEqual(this.{field.Name}, other.{field.Name})"
            : $"this.{field.Name} == other.{field.Name}");
        code.Line().Line($"public bool Equals({type.Name}{(isStruct ? "" : "?")} other) =>")
            .Line($"    {(isStruct ? "" : "other is not null && ")}{string.Join("\n        && ", equal)};");
        code.Line().Line("public override int GetHashCode()").Line("{").Line("var hash = 17UL;");
        // The hash covers only numbers and the lengths of lists. That is enough for equal values to have equal hashes.
        foreach (var field in type.Fields)
            if (field.Count == Count.List)
                code.Line($"hash = unchecked(hash * 31 + (ulong)this.{field.Name}.Count);");
            else if (field is { Count: Count.One, Form: NumberForm number })
                code.Line($"hash = unchecked(hash * 31 + {number.BitsOf($"this.{field.Name}")});");
        code.Line("return unchecked((int)(hash ^ hash >> 32));").Line("}");
    }
}
