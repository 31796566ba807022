using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Ocf.Tests;

/// <summary>
/// Calls <see cref="Iteration.Before"/> before each statement. Coyote's own points at fields leave out asynchronous
/// methods, which most of the client is.
/// </summary>
internal sealed class PreemptionPoints(string file) : CSharpSyntaxRewriter
{
    public override SyntaxNode? Visit(SyntaxNode? node)
    {
        var visited = base.Visit(node);
        return (node, visited) switch
        {
            (BlockSyntax old, BlockSyntax block) => block.WithStatements(Mark(old.Statements, block.Statements)),
            (SwitchSectionSyntax old, SwitchSectionSyntax section) =>
                section.WithStatements(Mark(old.Statements, section.Statements)),
            (StatementSyntax { Parent: not (BlockSyntax or SwitchSectionSyntax) } old, StatementSyntax embedded) =>
                SyntaxFactory.Block(Mark(old, embedded)),
            _ => visited,
        };
    }

    private SyntaxList<StatementSyntax> Mark(SyntaxList<StatementSyntax> old, SyntaxList<StatementSyntax> visited) =>
        [.. old.Zip(visited).SelectMany(pair => Mark(pair.First, pair.Second))];

    private StatementSyntax[] Mark(StatementSyntax old, StatementSyntax visited)
    {
        if (old is LocalFunctionStatementSyntax) return [visited];
        var line = old.GetLocation().GetLineSpan().StartLinePosition.Line + 1;
        return [SyntaxFactory.ParseStatement($"global::Ocf.Tests.Iteration.Before(\"{file}:{line}\");"), visited];
    }
}
