using System.Text.RegularExpressions;
using System.Xml.Linq;
using Microsoft.CodeAnalysis;

namespace Ocf.Generator.Tests;

/// <summary>A declared type of Core as the generator reads it, with what its comments say.</summary>
internal sealed record Documented(Declaration Type, INamedTypeSymbol Symbol)
{
    public string Summary => Comments.SummaryOf(Symbol);

    public string MeaningOf(Field field) => Comments.ParameterOf(Symbol, field.Name);
}

/// <summary>All declarations of Core, from its source.</summary>
internal static class Declarations
{
    private static readonly Compilation Core = Compiler.Compile(
        Directory.EnumerateFiles(SourceFiles.Path("src/Core"), "*.cs", SearchOption.AllDirectories)
            .Where(path => !path.Contains("/obj/") && !path.Contains("/bin/"))
            .Order(StringComparer.Ordinal).Select(File.ReadAllText));

    /// <summary>Messages and records by number, then their parts by name.</summary>
    public static IReadOnlyList<Documented> All { get; } =
    [
        .. Core.GetSymbolsWithName(_ => true, SymbolFilter.Type).OfType<INamedTypeSymbol>()
            .Where(type => type.GetAttributes().Any(each => each.AttributeClass?.ToDisplayString() == KernelNames.Wire))
            .Select(Read)
            .OrderBy(each => each.Type.Tag ?? int.MaxValue).ThenBy(each => each.Type.Name, StringComparer.Ordinal),
    ];

    /// <summary>The enumerations that fields have, by name.</summary>
    public static IReadOnlyList<INamedTypeSymbol> Enumerations { get; } =
        [.. TypesOfFields().Where(type => type.TypeKind == TypeKind.Enum)];

    /// <summary>The types whose values travel as one number, by name.</summary>
    public static IReadOnlyList<INamedTypeSymbol> PackedTypes { get; } =
        [.. TypesOfFields().Where(type => type.AllInterfaces.Any(each => each.Name == "IPacked"))];

    /// <summary>The numbers of messages and records that are gone.</summary>
    public static IReadOnlyList<int> Retired { get; } =
        [.. RetiredTags.ReadFromAssembly(Core).Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(int.Parse)
            .Order()];

    private static Documented Read(INamedTypeSymbol symbol)
    {
        var declaration = DeclarationReader.Read(symbol, out var faults);
        return new Documented(
            declaration ?? throw new InvalidOperationException(string.Join("; ", faults.Select(each => each.Text))),
            symbol);
    }

    private static IEnumerable<INamedTypeSymbol> TypesOfFields() => All.SelectMany(each => each.Type.Fields)
        .Select(field => Core.GetTypeByMetadataName(field.Form.Type.Replace("global::", "")))
        .OfType<INamedTypeSymbol>().Distinct<INamedTypeSymbol>(SymbolEqualityComparer.Default)
        .OrderBy(type => type.Name, StringComparer.Ordinal);
}

/// <summary>Comments of the source as plain text on one line.</summary>
internal static partial class Comments
{
    public static string SummaryOf(ISymbol symbol) => Plain(Read(symbol)?.Element("summary"));

    public static string ParameterOf(ISymbol symbol, string name) =>
        Plain(Read(symbol)?.Elements("param").FirstOrDefault(each => each.Attribute("name")?.Value == name));

    private static XElement? Read(ISymbol symbol) =>
        symbol.GetDocumentationCommentXml() is { Length: > 0 } text ? XElement.Parse(text) : null;

    private static string Plain(XElement? comment) => comment is null ? "" : Space().Replace(
        string.Concat(comment.Nodes().Select(node => node switch
        {
            XElement named when named.Attribute("cref") is { } type => type.Value.Split('.', ':')[^1],
            XElement named when named.Attribute("name") is { } parameter =>
                $"`{ProtoFile.ToSnakeCase(parameter.Value)}`",
            XElement other => other.Value,
            _ => node.ToString(),
        })),
        " ").Trim();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Space();
}
