using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;

namespace Ocf.Tests;

/// <summary>
/// Puts the types of the folder Control in the place of what Coyote's rewriting leaves uncontrolled or without time.
/// It goes by names. A use that it misses ends the search as uncontrolled, or does not compile.
/// </summary>
internal sealed class Substitution : CSharpSyntaxRewriter
{
    private const string Home = "global::Ocf.Tests.";

    private static readonly Dictionary<string, string> Types = new()
    {
        ["CancellationTokenSource"] = nameof(ControlledCancellation),
        ["Lock"] = nameof(ControlledLock),
        ["SemaphoreSlim"] = nameof(ControlledSemaphore),
    };

    private static readonly string[] Clocks = ["TimeProvider.System", "LeaseClock.ForThisMachine"];

    private static readonly string[] Statics =
    [
        "Channel.CreateBounded", "Channel.CreateUnbounded", "Environment.TickCount64", "Interlocked.Exchange",
        "RandomNumberGenerator.GetBytes", "Stopwatch.GetElapsedTime", "Stopwatch.GetTimestamp", "Task.Delay",
        "Task.WhenAll", "Task.WhenAny", "ThreadPool.UnsafeQueueUserWorkItem",
    ];

    private static readonly Dictionary<string, string> Extensions = new()
    {
        ["ConfigureAwait"] = nameof(Controlled.ControlledAwait),
        ["WaitAsync"] = nameof(Controlled.ControlledWaitAsync),
        ["WithCancellation"] = nameof(Controlled.ControlledWithCancellation),
    };

    public override SyntaxNode? VisitIdentifierName(IdentifierNameSyntax node) =>
        Types.TryGetValue(node.Identifier.Text, out var type)
        && (node.Parent as MemberAccessExpressionSyntax)?.Name != node
            ? ParseName(Home + type).WithTriviaFrom(node)
            : node;

    public override SyntaxNode? VisitGenericName(GenericNameSyntax node) => node.Identifier.Text == "Channel"
        ? ParseName($"{Home}ControlledChannel{node.TypeArgumentList}").WithTriviaFrom(node)
        : base.VisitGenericName(node);

    public override SyntaxNode? VisitMemberAccessExpression(MemberAccessExpressionSyntax node)
    {
        var name = node.Name.Identifier.Text;
        var whole = $"{node.Expression.GetLastToken().Text}.{name}";
        if (Clocks.Contains(whole)) return ParseExpression($"{Home}Controlled.Time").WithTriviaFrom(node);
        if (Statics.Contains(whole)) return ParseExpression($"{Home}Controlled.{node.Name}").WithTriviaFrom(node);
        var visited = (MemberAccessExpressionSyntax?)base.VisitMemberAccessExpression(node);
        return Extensions.TryGetValue(name, out var other) ? visited?.WithName(IdentifierName(other)) : visited;
    }

    /// <summary>Coyote ignores <c>ConfigureAwait(false)</c> on a task, and breaks it on anything else.</summary>
    public override SyntaxNode? VisitInvocationExpression(InvocationExpressionSyntax node) =>
        node is { Expression: MemberAccessExpressionSyntax { Name.Identifier.Text: "ConfigureAwait" } call }
        && node.ArgumentList.ToString() == "(false)"
            ? Visit(call.Expression).WithTriviaFrom(node)
            : base.VisitInvocationExpression(node);

    public override SyntaxNode? VisitAssignmentExpression(AssignmentExpressionSyntax node) =>
        node.Left.ToString() == "_"
            ? ParseExpression($"{Home}Controlled.Discard({Visit(node.Right)})").WithTriviaFrom(node)
            : base.VisitAssignmentExpression(node);

    /// <summary>System calls and regular expressions, whose generators do not run here.</summary>
    public override SyntaxNode? VisitMethodDeclaration(MethodDeclarationSyntax node) =>
        node.Modifiers.Any(SyntaxKind.PartialKeyword)
            ? node.WithAttributeLists(default)
                .WithModifiers(TokenList(node.Modifiers.Where(word => !word.IsKind(SyntaxKind.PartialKeyword))))
                .WithExpressionBody(ArrowExpressionClause(ParseExpression("throw new NotSupportedException()")))
            : base.VisitMethodDeclaration(node);
}
