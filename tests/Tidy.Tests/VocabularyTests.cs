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
        "told", "said", "picture", "pictures", "seat", "seats", "wish", "wishes", "those", "dice", "former", "usual",
        "happened", "news", "piece", "pieces", "deed", "deeds",
    };

    /// <summary>The name of an event is part of a trace's hash. MasterAlarm is named after its released base.</summary>
    private static readonly string[] Events = ["PatienceOver", "LockPatienceOver", "MasterAlarm"];

    /// <summary>The manual lists the scheduler's quirks under these names.</summary>
    private static readonly string[] Quirks = ["HopelessWishesDropped"];

    /// <summary>Fixed expressions of the field, in which "take" does not stand for "handle" or "apply".</summary>
    private static readonly string[] TakeIdioms = ["TakeOver", "TakeSnapshot"];

    [Fact]
    public void Only_released_names_have_old_words()
    {
        HashSet<string> fixedNames = [.. ReadProtocolNames(), .. Events, .. Quirks];
        HashSet<string> released = [.. Name().Matches(ReadPublicApi()).Select(name => name.Value), .. fixedNames];
        SourceTree.AssertNone(
            from source in SourceTree.Product
            from token in source.Syntax.DescendantTokens()
            where token.IsKind(SyntaxKind.IdentifierToken)
            where IsLocal(token) || !(IsHiddenDeclaration(token) ? fixedNames : released).Contains(token.Text)
            where Word().Matches(token.Text).Any(word => OldWords.Contains(word.Value))
            select $"{source.At(token.GetLocation())}: {token.Text}",
            "Use the glossary's term:");
    }

    /// <summary>A method that takes something removes it and returns it, as from a queue or a list of tokens.</summary>
    [Fact]
    public void A_method_that_takes_returns_what_it_took() => SourceTree.AssertNone(
        from source in SourceTree.Product
        from method in source.Syntax.DescendantNodes().OfType<MethodDeclarationSyntax>()
        where Word().Match(method.Identifier.Text).Value == "Take" && method.ReturnType.ToString() == "void"
        where !TakeIdioms.Contains(method.Identifier.Text) && !IsReleased(method)
        select $"{source.At(method)}: {method.Identifier.Text}",
        "Say what the method does, such as Handle, Apply, Add or Record:");

    [Fact]
    public void No_undefined_requirement_is_cited() => SourceTree.AssertNone(
        from path in SourceTree.Sources.Select(source => source.Path).Concat(SourceTree.Files("scenarios"))
        from id in RequirementId().Matches(SourceTree.Read(path))
        select $"{path}: {id.Value}",
        "No page defines these ids. Say what is required:");

    /// <summary>Returns the names of the protocol's messages and fields, in the spelling of C#.</summary>
    private static IEnumerable<string> ReadProtocolNames() =>
        from name in Name().Matches(Comment().Replace(SourceTree.Read("docs/ocf.proto"), ""))
        let words = name.Value.Split('_', StringSplitOptions.RemoveEmptyEntries)
        select string.Concat(words.Select(word => char.ToUpperInvariant(word[0]) + word[1..]));

    /// <summary>Whether the token names a private or internal declaration, which no public namesake excuses.</summary>
    private static bool IsHiddenDeclaration(SyntaxToken name) =>
        name.Parent is MemberDeclarationSyntax { Modifiers: var modifiers }
        && (modifiers.Any(SyntaxKind.PrivateKeyword) || modifiers.Any(SyntaxKind.InternalKeyword));

    private static bool IsReleased(MethodDeclarationSyntax method) =>
        method.Parent is TypeDeclarationSyntax type
        && ReadPublicApi().Contains($".{type.Identifier}.{method.Identifier}(");

    private static string ReadPublicApi() => string.Join('\n',
        SourceTree.Files("src").Where(path => path.EndsWith("/PublicAPI.Shipped.txt")).Select(SourceTree.Read));

    private static bool IsLocal(SyntaxToken name) =>
        name.Parent is SingleVariableDesignationSyntax or ForEachStatementSyntax
            or VariableDeclaratorSyntax { Parent.Parent: LocalDeclarationStatementSyntax };

    [GeneratedRegex(@"\w+")]
    private static partial Regex Name();

    [GeneratedRegex("//.*")]
    private static partial Regex Comment();

    [GeneratedRegex("[A-Z]?[a-z]+")]
    private static partial Regex Word();

    [GeneratedRegex(@"[ (>](BA|CF|CM|EV|FE|G[MQS]|L[KV]|M[BN]|PL|QU|R[AIMW]|TX|VO|X)\d\d?(\b|_)")]
    private static partial Regex RequirementId();
}
