using Microsoft.CodeAnalysis;
using Ocf.Plugins;

namespace Ocf.Generator.Tests;

/// <summary>Writes <c>protocol.md</c>: what each message and record is for, by component.</summary>
internal static class ProtocolPage
{
    private const string Head = """
        # The protocol

        What the nodes of a cluster send each other, and what they keep on their disks. This page and
        [ocf.proto](../ocf.proto), which is normative, are made from the declarations in `src/Core`; a test holds them
        together.

        A message is its number as a varint, and then its fields in the encoding of
        [Protocol Buffers](https://protobuf.dev/programming-guides/encoding/); a record on disk is the same. A number is
        64 times the family of its component plus the message's own: `3.1` is 193. A field whose value is zero, false or
        empty is left out, and a reader passes over fields that it does not know.

        **Levels.** Each release speaks a range of protocol levels, and a cluster uses the newest that all its members
        speak. A field or message that is marked *since level N* is not sent below that level. Where a field is absent,
        it has the value that the page names, or else zero, false or empty.

        **Bounds.** A message with a longer list or text, or a larger number, than its field may have is dropped whole,
        as is one that cannot be read.

        **Clients on a node** talk to it over its local socket. They send frames with a `ClientAsk`, and get frames
        with a `ClientTold`. Each frame begins with its length in four bytes, the highest first. `WatchMembership` is
        such a request.

        **Numbers are used once.** The number of a field or message that is gone stays reserved.

        """;

    public static string Text()
    {
        var lines = new List<string>(Head.Split('\n'));
        foreach (var family in Declarations.All.Where(each => each.Type.Tag is not null)
            .GroupBy(each => each.Type.Tag / KernelNames.FamilySize))
        {
            var role = Composition.Kinds.FirstOrDefault(kind => kind.Family == family.Key)?.Role ?? "host";
            lines.AddRange([$"## {char.ToUpperInvariant(role[0])}{role[1..]}", ""]);
            foreach (var declared in family) Add(lines, declared);
        }

        lines.AddRange(["## Parts of messages", ""]);
        foreach (var declared in Declarations.All.Where(each => each.Type.Tag is null)) Add(lines, declared);
        lines.AddRange(["## Values that are one number", ""]);
        foreach (var type in Declarations.PackedTypes)
            lines.Add($"- **{type.Name}**: {Comments.SummaryOf(type)} "
                + Comments.SummaryOf(type.GetMembers("Packed").Single()));
        lines.AddRange(["", "## Enumerations", ""]);
        foreach (var type in Declarations.Enumerations) lines.Add($"- **{type.Name}**: {ValuesOf(type)}");
        return string.Join('\n', lines);
    }

    private static void Add(List<string> lines, Documented declared)
    {
        var type = declared.Type;
        var kind = type.IsRecord ? "record" : "message";
        var number = type.Tag is { } tag
            ? $", {kind} {tag / KernelNames.FamilySize}.{tag % KernelNames.FamilySize}"
            : "";
        lines.AddRange([$"### {type.Name}{number}", "", declared.Summary + Since(type.Since), ""]);
        if (type.Fields.Count == 0) return;
        lines.AddRange(["| | field | type | |", "|---|---|---|---|"]);
        foreach (var field in type.Fields)
            lines.Add($"| {field.Number} | `{ProtoFile.ToSnakeCase(field.Name)}` | {TypeOf(field)} | "
                + $"{declared.MeaningOf(field)}{Since(field.Since)}{Absent(field)} |");
        lines.Add("");
    }

    private static string ValuesOf(INamedTypeSymbol enumeration) => string.Join(", ", enumeration.GetMembers()
        .OfType<IFieldSymbol>().Select(value => $"{value.ConstantValue} {NameCasing.ToLowerCaseWords(value.Name)}"));

    private static string TypeOf(Field field)
    {
        var name = field.Form.Type.Split('.')[^1];
        var isNamed = field.Form.Type.StartsWith("global::Ocf.") && name != field.Form.ProtoType;
        return ProtoFile.TypeOf(field) + (isNamed ? $" ({name})" : "") + BoundOf(field);
    }

    private static string BoundOf(Field field) => (field.Cardinality, field.Form) switch
    {
        (Count.List, TextForm text) => $", at most {field.Max:N0} of {text.Max:N0} bytes",
        (Count.List, _) => $", at most {field.Max:N0}",
        (_, TextForm text) => $", at most {text.Max:N0} bytes",
        (_, { }) when field.Max > 0 => $", at most {field.Max:N0}",
        _ => "",
    };

    private static string Since(int level) => level > 1 ? $" Since level {level}." : "";

    private static string Absent(Field field) =>
        field.Default is { } value ? $" Absent: {value[(value.LastIndexOf('(') + 1)..].TrimEnd(')')}." : "";
}
