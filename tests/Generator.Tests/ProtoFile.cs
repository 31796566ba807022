using Microsoft.CodeAnalysis;

namespace Ocf.Generator.Tests;

/// <summary>Writes <c>ocf.proto</c>: every declaration in the language of Protocol Buffers.</summary>
internal static class ProtoFile
{
    private const string Head = """
        // What the nodes of a cluster say to each other and keep on their disks, for any language that knows Protocol
        // Buffers. This file is normative. tests/Generator.Tests writes it from the declarations in src/Core, and
        // reference/protocol.md explains it.
        syntax = "proto3";

        package ocf;

        option csharp_namespace = "Ocf.Protobuf";

        """;

    public static string Text()
    {
        var lines = new List<string>(Head.Split('\n'));
        AddNumbers(lines);
        foreach (var declared in Declarations.All) Add(lines, declared);
        foreach (var type in Declarations.Enumerations) Add(lines, type);
        AddCalls(lines);
        return string.Join('\n', lines);
    }

    /// <summary>The type of a field as the language writes it.</summary>
    public static string TypeOf(Field field) => field.Cardinality switch
    {
        Count.List => "repeated " + field.Form.ProtoType,
        Count.Optional => "optional " + field.Form.ProtoType,
        // Otherwise zero could not be told from absence, which means another value.
        _ => (field.Default is null ? "" : "optional ") + field.Form.ProtoType,
    };

    public static string LineOf(Field field) =>
        $"{TypeOf(field)} {ToSnakeCase(field.Name)} = {field.Number};";

    private static void AddNumbers(List<string> lines)
    {
        lines.Add("// The number before the fields of each message and record, as a varint.");
        lines.Add("enum Number {");
        if (Declarations.Retired.Count > 0) lines.Add($"  reserved {string.Join(", ", Declarations.Retired)};");
        lines.Add("  NUMBER_NONE = 0;");
        foreach (var (type, _) in Declarations.All)
            if (type.Tag is { } tag)
                lines.Add($"  {ValueOf("Number", type.Name)} = {tag};");
        lines.Add("}");
    }

    private static void Add(List<string> lines, Documented declared)
    {
        var type = declared.Type;
        lines.Add("");
        lines.Add($"message {type.Name} {{");
        if (type.Retired.Count > 0) lines.Add($"  reserved {string.Join(", ", type.Retired)};");
        foreach (var field in type.Fields) lines.Add($"  {LineOf(field)}");
        lines.Add("}");
    }

    private static void Add(List<string> lines, INamedTypeSymbol enumeration)
    {
        lines.Add("");
        lines.Add($"enum {enumeration.Name} {{");
        foreach (var value in enumeration.GetMembers().OfType<IFieldSymbol>())
            lines.Add($"  {ValueOf(enumeration.Name, value.Name)} = {value.ConstantValue};");
        lines.Add("}");
    }

    /// <summary>What clients ask their node, as calls of gRPC.</summary>
    private static void AddCalls(List<string> lines)
    {
        lines.Add("");
        lines.Add("// An answer by gRPC. Later requests may name its call. The standing is that of the node.");
        lines.Add("message Answer {");
        lines.Add("  uint64 call = 1;");
        lines.Add("  Standing standing = 2;");
        lines.Add("  oneof answer {");
        foreach (var type in DeclaredAs("ClientAnswer"))
            lines.Add($"    {type.Name} {ToSnakeCase(type.Name)} = {type.Tag};");
        lines.AddRange(["  }", "}", ""]);
        lines.Add("// What clients ask their node. All calls of one connection are those of one client.");
        lines.Add("service Node {");
        foreach (var type in DeclaredAs("ClientRequest"))
            lines.Add($"  rpc {type.Name}(ocf.{type.Name}) returns (stream Answer);");
        lines.Add("}");
    }

    private static IEnumerable<Declaration> DeclaredAs(string parent) =>
        Declarations.All.Where(each => Derives(each.Symbol, parent)).Select(each => each.Type);

    /// <summary><c>LastSeen</c> is <c>last_seen</c>.</summary>
    public static string ToSnakeCase(string name) => NameCasing.ToLowerCaseWords(name).Replace(' ', '_');

    private static bool Derives(Microsoft.CodeAnalysis.ITypeSymbol type, string ancestor) =>
        type.BaseType is { } parent && (parent.Name == ancestor || Derives(parent, ancestor));

    /// <summary>Values of all enumerations share one scope, so each begins with the name of its own.</summary>
    private static string ValueOf(string enumeration, string value) =>
        $"{ToSnakeCase(enumeration)}_{ToSnakeCase(value)}".ToUpperInvariant();
}
