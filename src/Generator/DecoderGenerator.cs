namespace Ocf.Generator;

/// <summary>
/// Generates the method that decodes a declared type. Fields may come in any order. If a field occurs twice the last
/// one wins, and unknown fields are skipped.
/// </summary>
/// <remarks>
/// The format is that of Protocol Buffers, in which each value follows a key made of its field's number and wire type.
/// The generated method declares a local for each field, reads keys in a loop with one <c>case</c> for each, and then
/// calls the record's constructor.
/// <para>
/// A field's <c>Cardinality</c> is one value, an optional value, or a list. Its <c>Form</c> says how one value is
/// encoded. For some forms the local stays null until the field is read (<c>StartsAsNull</c>). If such a field is
/// absent and required, decoding fails. If it is absent and not required, it gets an empty value: for a local
/// <c>name</c>, the generated code declares <c>nameWhole</c>, which holds either the value read or the empty one.
/// </para>
/// </remarks>
internal static class DecoderGenerator
{
    public static void AddDecodeMethod(Code code, Declaration type)
    {
        code.Line($"public static {type.Name} Decode(ref global::Ocf.Kernel.WireReader reader)").Line("{");
        foreach (var field in type.Fields) AddLocal(code, field);

        // The generated loop reads one field at a time. The key zero marks the end.
        code.Line("for (uint key; (key = reader.Key()) != 0;)").Line("{").Line("switch (key)").Line("{");
        foreach (var field in type.Fields) AddCases(code, field);
        code.Line("default:").Line("{").Line("reader.Skip(key);").Line("break;").Line("}");
        code.Line("}").Line("}").Line();

        // After the loop, the generated code completes the absent fields, and fails if a required one is missing.
        foreach (var field in type.Fields)
            if (field.Cardinality == Count.One && field.Form.StartsAsNull && !field.Form.IsRequired)
                code.Line($"var {field.LocalName}Whole = {field.Form.GetValueExpression(field.LocalName)};");
        foreach (var field in type.Fields)
            if (field.Cardinality == Count.One && field.Form.IsRequired)
                code.Line($"if ({field.LocalName} is null) reader.Fail();");
        code.Line("if (reader.Failed) return default!;");

        // Finally it constructs the record, and runs the record's own check if there is one.
        code.Line($"var made = new {type.Name}({string.Join(", ", type.Fields.Select(GetConstructorArgument))});");
        if (type.HasWellFormedCheck) code.Line("if (!made.IsWellFormed()) reader.Fail();");
        code.Line("return made;").Line("}");
    }

    /// <summary>Declares the local that collects a field's value. A list also gets a count of its elements.</summary>
    private static void AddLocal(Code code, Field field)
    {
        var type = field.Form.Type;
        var initialValue = field.Default ?? (type == "string" ? "\"\"" : "default");
        code.Line((field.Cardinality, field.Form.StartsAsNull) switch
        {
            (Count.List, _) => $"{type}[]? {field.LocalName} = null; var {field.LocalName}Count = 0;",
            (Count.Optional, _) or (_, true) => $"{type}? {field.LocalName} = null;",
            _ => $"{type} {field.LocalName} = {initialValue};",
        });
    }

    /// <summary>Adds the <c>case</c> labels that read one field.</summary>
    private static void AddCases(Code code, Field field)
    {
        if (field.Cardinality != Count.List)
        {
            AddCase(code, field.Key, $"{field.LocalName} = {field.Form.ReadExpression};");
            return;
        }

        // MakeRoom allocates the array at the first element, and returns false if the list exceeds its maximum.
        var ensureCapacity =
            $"if (reader.MakeRoom(ref {field.LocalName}, key, {field.Max}, {(field.IsPackedList ? "true" : "false")}))";
        var readElement = $"{field.LocalName}[{field.LocalName}Count++] = {field.Form.ReadExpression};";
        // As in protobuf, a list of numbers is accepted both packed (all elements after one key, between Enter and
        // Leave) and with one key for each element.
        if (field.IsPackedList)
            AddCase(code, field.Key, ensureCapacity, "{", "var rest = reader.Enter();",
                $"while (!reader.IsAtEnd) {readElement}",
                "reader.Leave(rest);", "}");
        AddCase(code, field.FormatKey(field.Form.WireType), ensureCapacity, "{", readElement, "}");
    }

    private static void AddCase(Code code, string key, params string[] lines)
    {
        code.Line($"case {key}:").Line("{");
        foreach (var line in lines) code.Line(line);
        code.Line("break;").Line("}");
    }

    private static string GetConstructorArgument(Field field) => (field.Cardinality, field.Form) switch
    {
        (Count.List, _) => $"{field.LocalName} ?? []",
        (Count.One, { StartsAsNull: true, IsRequired: false }) => $"{field.LocalName}Whole",
        (Count.One, { IsRequired: true }) => $"{field.LocalName}!",
        _ => field.LocalName,
    };
}
