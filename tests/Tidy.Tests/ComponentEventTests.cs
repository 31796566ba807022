using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;

namespace Ocf.Tests;

/// <summary>
/// What a component's kind declares of events is what its code does (paper 4.1). A type that is heard and not declared
/// never arrives, and one that is declared and never raised is a promise that is not kept.
/// </summary>
public sealed class ComponentEventTests
{
    /// <summary>These classes hear for each component that makes one, and not for that of their folder.</summary>
    private static readonly string[] SharedListeners = ["Tenure", "Authority"];

    /// <summary>These come to the component that they are for, whatever it declares.</summary>
    private static readonly Type[] Addressed =
    [
        typeof(Message), typeof(Alarm), typeof(Reply), typeof(Request), typeof(Kernel.Record), typeof(Started),
        typeof(HeldTooLong),
    ];

    private static readonly SortedDictionary<string, List<ComponentKind>> Kinds = KindsByFolder();

    public static TheoryData<string> Folders => [.. Kinds.Keys];

    [Theory, MemberData(nameof(Folders))]
    public void A_component_hears_what_its_kind_declares(string folder)
    {
        var declared = Kinds[folder].SelectMany(kind => kind.Hears).Select(type => type.Name).Distinct().Order();
        Assert.Equal(declared, Heard(folder).Distinct().Order());
    }

    [Theory, MemberData(nameof(Folders))]
    public void A_component_raises_what_its_kind_declares(string folder)
    {
        var declared = Kinds[folder].SelectMany(kind => kind.Raises.Concat(kind.Tells)).ToList();
        Assert.Equal(
            declared.Select(type => type.Name).Distinct().Order(), Raised(folder).SelectMany(Named).Distinct().Order());

        // A component that ends its incarnation for several reasons keeps the reason as their base type.
        IEnumerable<string> Named(string raised) => raised == "LifeOver" && declared.All(type => type.Name != raised)
            ? declared.Where(type => type.BaseType?.Name == raised).Select(type => type.Name).DefaultIfEmpty(raised)
            : [raised];
    }

    [Fact]
    public void What_a_component_hears_some_other_component_or_a_client_raises() => SourceTree.AssertNone(
        from kind in Composition.Kinds
        from heard in kind.Hears
        where !kind.Commands.Contains(heard) && heard != typeof(Outgoing) && heard != typeof(Reconfigured)
        where heard.Name != "PeerMisbehaved" // Each component may raise it.
        where heard.Name != "OutsiderHeard" // The host raises it.
        where !Composition.Kinds.Any(other => other.Raises.Any(heard.IsAssignableFrom))
        select $"{kind} hears {heard.Name}",
        "No component raises it:");

    [Theory]
    [InlineData("src/Core/Resources/Fencing/Fencer.cs", "src/Core/Resources/Fencing")]
    [InlineData("src/Core/Resources/Fencing/Any/Depth/File.cs", "src/Core/Resources/Fencing")]
    [InlineData("src/Core/Resources/Fencing/Watchdog/Part/File.cs", "src/Core/Resources/Fencing/Watchdog")]
    [InlineData("src/Core/Kernel/File.cs", null)]
    public void A_file_belongs_to_the_nearest_component_above_it(string file, string? folder) =>
        Assert.Equal(folder, ComponentFolderOf(file));

    /// <summary>
    /// The name of the class that declares a kind, and with it the lambda that creates the component.
    /// </summary>
    internal static string ClassOf(ComponentKind kind) => kind.Create.Method.DeclaringType?.DeclaringType?.Name ?? "";

    private static SortedDictionary<string, List<ComponentKind>> KindsByFolder()
    {
        var folders = new SortedDictionary<string, List<ComponentKind>>(StringComparer.Ordinal);
        foreach (var kind in Composition.Kinds)
        {
            var made = ClassOf(kind);
            var source = SourceTree.Core.First(source => Path.GetFileNameWithoutExtension(source.Path) == made);
            if (!folders.TryGetValue(source.Folder, out var kinds)) folders.Add(source.Folder, kinds = []);
            kinds.Add(kind);
        }

        return folders;
    }

    private static IEnumerable<string> Heard(string folder) =>
        from tree in ProductCode.Trees
        let name = Path.GetFileNameWithoutExtension(tree.FilePath)
        where SharedListeners.Contains(name)
            ? In(folder).Any(user => Regex.IsMatch(user.ToString(), $@"new {name}\(|\b{name} \w+ = new\("))
            : ComponentFolderOf(tree.FilePath) == folder
        from type in Patterns(tree)
        where IsRouted(type)
        select type.Name;

    private static IEnumerable<ITypeSymbol> Patterns(SyntaxTree tree)
    {
        var model = ProductCode.ModelOf(tree);
        foreach (var node in tree.GetRoot().DescendantNodes())
        {
            var type = node switch
            {
                DeclarationPatternSyntax pattern => pattern.Type,
                RecursivePatternSyntax pattern => pattern.Type,
                TypePatternSyntax pattern => pattern.Type,
                CaseSwitchLabelSyntax label => label.Value,
                ConstantPatternSyntax { Expression: IdentifierNameSyntax name } => name,
                _ => null,
            };
            if (type is not null && model.GetSymbolInfo(type).Symbol is ITypeSymbol symbol) yield return symbol;
        }
    }

    private static IEnumerable<string> Raised(string folder) =>
        from tree in In(folder)
        from call in tree.GetRoot().DescendantNodes().OfType<InvocationExpressionSyntax>()
        where call.Expression is MemberAccessExpressionSyntax { Name.Identifier.Text: "Raise" }
        let argument = call.ArgumentList.Arguments[0].Expression
        select ProductCode.ModelOf(tree).GetTypeInfo(argument).Type?.Name ?? "unknown";

    private static IEnumerable<SyntaxTree> In(string folder) =>
        ProductCode.Trees.Where(tree => ComponentFolderOf(tree.FilePath) == folder);

    private static string? ComponentFolderOf(string path) => Path.GetDirectoryName(path) is { Length: > 0 } folder
        ? Kinds.ContainsKey(folder) ? folder : ComponentFolderOf(folder)
        : null;

    private static bool IsRouted(ITypeSymbol type)
    {
        for (var at = type; at is not null; at = at.BaseType)
        {
            if (Addressed.Any(addressed => addressed.FullName == at.ToDisplayString())) return false;
            if (at.ToDisplayString() == typeof(Event).FullName) return !SymbolEqualityComparer.Default.Equals(at, type);
        }

        return false;
    }
}
