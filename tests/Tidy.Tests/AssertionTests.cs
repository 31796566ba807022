using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Ocf.Tests;

/// <summary>A component asserts what it takes for granted and what it leaves behind.</summary>
public sealed class AssertionTests
{
    /// <summary>What only reads or describes has little to assert, so the others have more. Bounds only rise.</summary>
    [Theory]
    [InlineData(1.0, "Nodes", "Resources")]
    [InlineData(1.0, "Locks")]
    [InlineData(1.0, "Groups", "Events")]
    public void Components_have_about_as_many_assertions_as_methods(double least, params string[] folders)
    {
        var components = SourceTree.Core.Where(
            source => folders.Any(folder => source.Path.StartsWith($"src/Core/{folder}/")));
        var nodes = components.SelectMany(source => source.Syntax.DescendantNodes()).ToArray();
        var methods = nodes.OfType<BaseMethodDeclarationSyntax>().Count(method => method.Body is not null);
        var assertions = nodes.OfType<InvocationExpressionSyntax>()
            .Count(call => call.Expression.ToString() == "Invariant.That");
        Assert.True(
            assertions >= least * methods,
            $"{assertions} assertions for {methods} methods with a body; assert what the new ones take for granted");
    }
}
