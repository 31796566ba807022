using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Ocf.Tests;

/// <summary>One folder shows all that the checkers excuse, and a report shows all that they cannot judge.</summary>
[Slow]
public sealed class CheckerTests
{
    private const string Folder = "src/Scenarios/Exemptions/";

    [Fact]
    public void Only_the_folder_of_the_exemptions_grants_one() => SourceTree.AssertNone(
        from name in ProductCode.Names
        where name.Meaning is IMethodSymbol { Name: "Grant" or "GrantTo", ContainingType.Name: "ExemptionLog" }
            or IMethodSymbol { ContainingType.Name: "ExemptionGrants" }
        let path = name.Name.SyntaxTree.FilePath
        where !path.StartsWith(Folder, StringComparison.Ordinal) && Path.GetFileName(path) != "ExemptionLog.cs"
        select ProductCode.At(name.Name),
        $"Move the condition to its exemption in {Folder}:");

    [Fact]
    public void No_exemption_asks_the_rules_that_it_judges() => SourceTree.AssertNone(
        from name in ProductCode.Names
        where name.Name.SyntaxTree.FilePath.StartsWith(Folder, StringComparison.Ordinal)
        let type = name.Meaning as INamedTypeSymbol ?? name.Meaning.ContainingType
        where type?.Name is "Standings" or "StandingRules" or "NodeStanding" or "Authority" or "PairRules"
        select ProductCode.At(name.Name),
        "A wrong rule of Core would excuse itself. Decide by the faults of the run:");

    /// <summary>The testbed of a component may cast: without a checker, its invariant is undecided.</summary>
    [Fact]
    public void No_checker_skips_a_part_by_a_cast() => SourceTree.AssertNone(
        from name in ProductCode.Names
        where name.Meaning is INamedTypeSymbol { Name: "IExactTruth" or "IServiceTruth" } && IsTypeTest(name.Name)
        let path = name.Name.SyntaxTree.FilePath
        where path.StartsWith("src/Scenarios/Components/", StringComparison.Ordinal)
        where !path.EndsWith("Testbed.cs", StringComparison.Ordinal)
            && !path.EndsWith("Facts.cs", StringComparison.Ordinal)
        select ProductCode.At(name.Name),
        "Use truth.GetSimulatorTruthOrSkip, which reports that part as not judged:");

    private static bool IsTypeTest(SyntaxNode type) => type.Parent is PatternSyntax
        || type.Parent?.Kind() is SyntaxKind.AsExpression or SyntaxKind.IsExpression;
}
