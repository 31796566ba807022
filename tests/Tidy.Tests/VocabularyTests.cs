using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Ocf.Tests;

/// <summary>The code uses the terms of <c>docs/reference/glossary.md</c>.</summary>
public sealed partial class VocabularyTests
{
    /// <summary>Only words without a second sense: a program may be an executable, and an order a constraint.</summary>
    private static readonly HashSet<string> OldWords = new(StringComparer.OrdinalIgnoreCase)
    {
        "life", "lives", "patience", "alarm", "alarms", "circle", "circles", "cure", "cures", "mend", "sick", "unwell",
    };

    /// <summary>The name of an event is part of a trace's hash. MasterAlarm is named after its released base.</summary>
    private static readonly string[] Events = ["PatienceOver", "LockPatienceOver", "MasterAlarm"];

    [Fact]
    public void Only_released_names_have_old_words()
    {
        var released = SourceTree.Files("src")
            .Where(path => path.EndsWith("/PublicAPI.Shipped.txt"))
            .SelectMany(path => Name().Matches(SourceTree.Read(path)), (_, name) => name.Value)
            .Concat(Events)
            .ToHashSet();
        SourceTree.AssertNone(
            from source in SourceTree.Product
            from token in source.Syntax.DescendantTokens()
            where token.IsKind(SyntaxKind.IdentifierToken) && (IsLocal(token) || !released.Contains(token.Text))
            where Word().Matches(token.Text).Any(word => OldWords.Contains(word.Value))
            select $"{source.At(token.GetLocation())}: {token.Text}",
            "Use the glossary's term:");
    }

    [Fact]
    public void No_undefined_requirement_is_cited() => SourceTree.AssertNone(
        from path in SourceTree.Sources.Select(source => source.Path).Concat(SourceTree.Files("scenarios"))
        from id in RequirementId().Matches(SourceTree.Read(path))
        select $"{path}: {id.Value}",
        "No page defines these ids. Say what is required:");

    private static bool IsLocal(SyntaxToken name) =>
        name.Parent is SingleVariableDesignationSyntax or ForEachStatementSyntax
            or VariableDeclaratorSyntax { Parent.Parent: LocalDeclarationStatementSyntax };

    [GeneratedRegex(@"\w+")]
    private static partial Regex Name();

    [GeneratedRegex("[A-Z]?[a-z]+")]
    private static partial Regex Word();

    [GeneratedRegex(@"[ (>](BA|CF|CM|EV|FE|G[MQS]|L[KV]|M[BN]|PL|QU|R[AIMW]|TX|VO|X)\d\d?(\b|_)")]
    private static partial Regex RequirementId();
}
