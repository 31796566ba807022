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
    /// <summary>Groups take a <c>MessageKey</c>, whose released factory takes the <c>Cluster</c> above them.</summary>
    private const string ReleasedCycle = "src/Client/Groups/MessageKey.cs";

    public static TheoryData<string> Projects =>
    [
        .. from path in SourceTree.Files("src")
           where path.EndsWith(".csproj")
           select Path.GetDirectoryName(path),
    ];

    [Theory, MemberData(nameof(Projects))]
    public void Folders_use_each_other_in_one_direction(string project)
    {
        string[] cycles = [.. InCycles([.. UsesIn(project)]).Select(use => $"{use.From} -> {use.To}: {use.Example}")];
        SourceTree.AssertNone(cycles, "These folders use each other in a circle; move what closes it:");
    }

    /// <summary>One use for each pair of folders.</summary>
    private static IEnumerable<Use> UsesIn(string project) =>
        (from name in ProductCode.Names
         where name.Name.SyntaxTree.FilePath.StartsWith(project + "/")
         where name.Name.SyntaxTree.FilePath != ReleasedCycle || name.Name.Parent is not ParameterSyntax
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
