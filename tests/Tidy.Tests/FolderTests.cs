using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Ocf.Tests;

/// <summary>
/// The folders of a project use each other in one direction only, so that each can be read, and changed, without those
/// above it. Namespaces are flat: a type that closes a cycle moves to another folder without a change of code.
/// </summary>
[Slow]
public sealed class FolderTests
{
    public static TheoryData<string> Projects =>
    [
        .. from path in SourceTree.Files("src")
           where path.EndsWith(".csproj")
           select Path.GetDirectoryName(path),
    ];

    [Theory, MemberData(nameof(Projects))]
    public void Folders_use_each_other_in_one_direction(string project) => AssertNoCycle([.. UsesIn(project)]);

    /// <summary>
    /// A component's class often has a folder to itself, above the folders of its parts. A cycle through that class and
    /// those parts is no cycle of single folders, so this test counts a component's folders as one.
    /// </summary>
    [Fact]
    public void A_component_and_another_folder_do_not_use_each_other()
    {
        var components = ProductCode.Trees.Where(DeclaresComponent).Select(FolderOf).ToHashSet();
        var uses =
            from use in UsesIn("src/Core")
            let joined = use with { From = UnitOf(use.From, components), To = UnitOf(use.To, components) }
            where joined.From != joined.To
            select joined;
        AssertNoCycle([.. uses.DistinctBy(use => (use.From, use.To))]);
    }

    private static void AssertNoCycle(List<Use> uses) => SourceTree.AssertNone(
        InCycles(uses).Select(use => $"{use.From} -> {use.To}: {use.Example}"),
        "These folders use each other in a cycle; move what closes it:");

    private static bool DeclaresComponent(SyntaxTree tree) => tree.GetRoot().DescendantNodes()
        .OfType<ClassDeclarationSyntax>()
        .Select(type => ProductCode.ModelOf(tree).GetDeclaredSymbol(type))
        .OfType<INamedTypeSymbol>()
        .Any(type => type.AllInterfaces.Any(implemented => implemented.Name == "IComponent"));

    /// <summary>
    /// Returns the nearest folder of a component at or above a folder; else the folder itself. The chapters directly
    /// below <c>src/Core</c> interleave by design, so they are not joined.
    /// </summary>
    private static string UnitOf(string folder, HashSet<string> components)
    {
        for (var above = folder; above.Split('/').Length > 3; above = Path.GetDirectoryName(above) ?? "")
        {
            if (components.Contains(above)) return above;
        }

        return folder;
    }

    /// <summary>One use for each pair of folders.</summary>
    private static IEnumerable<Use> UsesIn(string project) =>
        (from name in ProductCode.Names
         where name.Name.SyntaxTree.FilePath.StartsWith(project + "/")
         let type = name.Meaning as INamedTypeSymbol ?? name.Meaning.ContainingType
         where type is not null
         from declaration in type.DeclaringSyntaxReferences
         where declaration.SyntaxTree.FilePath.StartsWith(project + "/")
         let example = $"{ProductCode.At(name.Name)} uses {name.Name}"
         let use = new Use(FolderOf(name.Name.SyntaxTree), FolderOf(declaration.SyntaxTree), example)
         where use.From != use.To
         select use).DistinctBy(use => (use.From, use.To));

    /// <summary>What stays when folders that nothing else uses, or that use nothing else, are taken away.</summary>
    private static List<Use> InCycles(List<Use> uses)
    {
        var left = uses.FindAll(use => uses.Exists(on => on.From == use.To) && uses.Exists(by => by.To == use.From));
        return left.Count == uses.Count ? left : InCycles(left);
    }

    private static string FolderOf(SyntaxTree tree) => Path.GetDirectoryName(tree.FilePath) ?? "";

    private sealed record Use(string From, string To, string Example);
}
