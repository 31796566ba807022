namespace Ocf.Generator;

/// <summary>
/// Generates the method that decodes a declared type. Fields may come in any order. If a field occurs twice the last
/// one wins, and unknown fields are skipped.
/// </summary>
internal static class DecoderSource
{
    public static void Add(Code code, Declaration type)
    {
        code.Line($"public static {type.Name} Decode(ref global::Ocf.Kernel.WireReader reader)").Line("{");
        foreach (var field in type.Fields) AddLocal(code, field);
        code.Line("for (uint key; (key = reader.Key()) != 0;)").Line("{").Line("switch (key)").Line("{");
        foreach (var field in type.Fields) AddCases(code, field);
        code.Line("default:").Line("{").Line("reader.Skip(key);").Line("break;").Line("}");
        code.Line("}").Line("}").Line();
        // After the loop, the generated code completes the absent fields, and fails if a required one is missing.
        foreach (var field in type.Fields)
            if (field.Count == Count.One && field.Form.StartsAsNull && !field.Form.IsRequired)
                code.Line($"var {field.Local}Whole = {field.Form.Complete(field.Local)};");
        foreach (var field in type.Fields)
            if (field.Count == Count.One && field.Form.IsRequired)
                code.Line($"if ({field.Local} is null) reader.Fail();");
        code.Line("if (reader.Failed) return default!;");
        code.Line($"var made = new {type.Name}({string.Join(", ", type.Fields.Select(ArgumentOf))});");
        if (type.IsChecked) code.Line("if (!made.IsWellFormed()) reader.Fail();");
        code.Line("return made;").Line("}");
    }

    private static void AddLocal(Code code, Field field)
    {
        var type = field.Form.Type;
        var initialValue = field.Default ?? (type == "string" ? "\"\"" : "default");
        code.Line((field.Count, field.Form.StartsAsNull) switch
        {
            (Count.List, _) => $"{type}[]? {field.Local} = null; var {field.Local}Count = 0;",
            (Count.Optional, _) or (_, true) => $"{type}? {field.Local} = null;",
            _ => $"{type} {field.Local} = {initialValue};",
        });
    }

    private static void AddCases(Code code, Field field)
    {
        if (field.Count != Count.List)
        {
            AddCase(code, field.Key, $"{field.Local} = {field.Form.Read};");
            return;
        }

        var room = $"if (reader.MakeRoom(ref {field.Local}, key, {field.Max}, {(field.IsNumbers ? "true" : "false")}))";
        var one = $"{field.Local}[{field.Local}Count++] = {field.Form.Read};";
        // As in protobuf, a list of numbers is accepted both packed and with one field for each element.
        if (field.IsNumbers)
            AddCase(code, field.Key, room, "{", "var rest = reader.Enter();", $"while (!reader.IsAtEnd) {one}",
                "reader.Leave(rest);", "}");
        AddCase(code, field.KeyOf(field.Form.WireType), room, "{", one, "}");
    }

    private static void AddCase(Code code, string key, params string[] lines)
    {
        code.Line($"case {key}:").Line("{");
        foreach (var line in lines) code.Line(line);
        code.Line("break;").Line("}");
    }

    private static string ArgumentOf(Field field) => (field.Count, field.Form) switch
    {
        (Count.List, _) => $"{field.Local} ?? []",
        (Count.One, { StartsAsNull: true, IsRequired: false }) => $"{field.Local}Whole",
        (Count.One, { IsRequired: true }) => $"{field.Local}!",
        _ => field.Local,
    };
}
