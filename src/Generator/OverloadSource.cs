namespace Ocf.Generator;

/// <summary>
/// Writes the constructor and the <c>Deconstruct</c> that a type had in each earlier release. A new field changes the
/// signatures of both, and programs that were compiled against that release still call the old ones.
/// </summary>
internal static class OverloadSource
{
    public static void Add(Code code, Declaration type)
    {
        foreach (var level in type.ReleasedAt)
        {
            var releasedFields = type.Fields.Where(field => field.Since <= level).ToList();
            var parameters = releasedFields.Select(field => $"{GetTypeName(field)} {field.Name}").ToList();
            var arguments =
                type.Fields.Select(field => field.Since <= level ? field.Name : GetDefaultExpression(field));
            code.Line();
            code.Line($"/// <summary>With the fields of protocol level {level}.</summary>");
            code.Line($"public {type.Name}({string.Join(", ", parameters)})");
            code.Line($"    : this({string.Join(", ", arguments)})");
            code.Line("{").Line("}");

            code.Line().Line($"public void Deconstruct(out {string.Join(", out ", parameters)})").Line("{");
            foreach (var field in releasedFields) code.Line($"{field.Name} = this.{field.Name};");
            code.Line("}");
        }
    }

    private static string GetTypeName(Field field) => field.Cardinality switch
    {
        Count.List => $"global::System.Collections.Generic.IReadOnlyList<{field.Form.Type}>",
        Count.Optional => field.Form.Type + "?",
        _ => field.Form.Type,
    };

    /// <summary>Returns the expression that an old constructor passes for a field that was added later.</summary>
    private static string GetDefaultExpression(Field field) => field switch
    {
        { Cardinality: Count.List } => "[]",
        { Cardinality: Count.One, Form.Type: "string" } => "\"\"",
        _ => field.Default ?? "default",
    };
}
