using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Ocf.Tests;

/// <summary>A type stands in one file, and a method fits a screen.</summary>
public sealed class SizeTests
{
    private const int MaxMethodLines = 60;
    private const int MaxDispatchLines = 3;
    private const int MaxColumns = 120;

    /// <summary>Generators alone write a second part.</summary>
    [Fact]
    public void A_type_stands_in_one_file() => SourceTree.AssertNone(
        from source in SourceTree.Sources
        from type in source.Syntax.DescendantNodes().OfType<TypeDeclarationSyntax>()
        where type.Modifiers.Any(word => word.IsKind(SyntaxKind.PartialKeyword))
        group source.At(type) by (source.Path.Split('/')[1], type.Identifier.Text) into parts
        where parts.Count() > 1
        select string.Join(", ", parts),
        "Split the type, not its text:");

    [Fact]
    public void Every_method_fits_a_screen() => SourceTree.AssertNone(
        from source in SourceTree.Sources
        from method in source.Syntax.DescendantNodes()
        where method is BaseMethodDeclarationSyntax or LocalFunctionStatementSyntax or AccessorDeclarationSyntax
        let lines = CountedLines(method)
        where lines > MaxMethodLines
        select $"{source.At(method)}: {lines} lines",
        $"A method has at most {MaxMethodLines} lines; a case that only dispatches counts as one:");

    [Theory]
    [InlineData("case 1:\nOnOne();\nbreak;", 1)]
    [InlineData("case 1:\ncase 2:\nif (Is()) OnOne();\nreturn;", 1)]
    [InlineData("case 1:\nOnOne();\nOnTwo();\nreturn;", 4)]
    [InlineData("case 1:\nA();\nB();\nC();\nD();\nbreak;", 6)]
    [InlineData("case 1:\nwhile (Is()) OnOne();\nbreak;", 3)]
    public void A_case_that_only_dispatches_counts_as_one_line(string section, int lines)
    {
        var method = SyntaxFactory.ParseMemberDeclaration($"void Step() {{ switch (x) {{\n{section}\n}} }}");
        Assert.NotNull(method);
        Assert.Equal(2 + lines, CountedLines(method));
    }

    [Fact]
    public void No_line_is_wider_than_a_page() => SourceTree.AssertNone(
        from source in SourceTree.Sources
        from line in source.Lines.Select((text, index) => (text, index))
        where line.text.Length > MaxColumns
        select $"{source.Path}:{line.index + 1}: {line.text.Length} columns",
        $"A line has at most {MaxColumns} columns:");

    /// <summary>
    /// A list of events and their handlers is read by searching, so a case that only dispatches counts as one line.
    /// </summary>
    private static int CountedLines(SyntaxNode method) => Length(method)
        - method.DescendantNodes().OfType<SwitchSectionSyntax>().Where(OnlyDispatches).Sum(each => Length(each) - 1);

    /// <summary>Whether a case has at most one short statement without a loop, besides the one that ends it.</summary>
    internal static bool OnlyDispatches(SwitchSectionSyntax section)
    {
        var work = section.Statements
            .Where(each => each is not (BreakStatementSyntax or ReturnStatementSyntax { Expression: null }))
            .ToList();
        return work.Count <= 1 && work.Sum(Length) <= MaxDispatchLines
            && section.DescendantNodes().OfType<StatementSyntax>().All(each =>
                each is ExpressionStatementSyntax or IfStatementSyntax or ReturnStatementSyntax
                    or BreakStatementSyntax or ThrowStatementSyntax);
    }

    private static int Length(SyntaxNode node)
    {
        var span = node.GetLocation().GetLineSpan();
        return span.EndLinePosition.Line - span.StartLinePosition.Line + 1;
    }
}
