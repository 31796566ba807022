using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Ocf.Tests;

/// <summary>The command line reaches its node through <c>Ocf.Client</c>, so a program can do all that it can.</summary>
public sealed class OneProtocolTests
{
    /// <summary>A node of release 0.1.0 has no declared request for its cluster file.</summary>
    private const string Exempt = "ReadFromEarlierReleaseAsync";

    private static readonly string[] OtherWays =
        ["ControlClient", "ControlRequest", "ControlAnswer", "NodeStatus", "UnixDomainSocketEndPoint"];

    /// <summary>The sockets of PostgreSQL and of its keeper, and one that is handed to <c>Ocf.Client</c>.</summary>
    private static readonly string[] OtherSockets = ["SqlSession.cs", "KeeperProcess.cs", "ServiceUser.cs"];

    [Fact]
    public void The_command_line_speaks_no_json_lines_and_opens_no_socket_of_its_own()
    {
        var uses = SourceTree.Product
            .Where(source => source.Path.StartsWith("src/Cli/") || source.Path.StartsWith("src/PostgreSql/"))
            .Where(source => !OtherSockets.Contains(Path.GetFileName(source.Path)))
            .SelectMany(source => source.Syntax.DescendantNodes().OfType<IdentifierNameSyntax>()
                .Where(name => OtherWays.Contains(name.Identifier.Text)).Select(name => (source.Path, Name: name)))
            .ToLookup(use => IsExempt(use.Name), use => $"{use.Path}: {use.Name}");
        SourceTree.AssertNone(uses[false], "Declare a request, and send it with Ocf.Client:");
        Assert.NotEmpty(uses[true]);
    }

    private static bool IsExempt(SyntaxNode use) =>
        use.FirstAncestorOrSelf<MethodDeclarationSyntax>()?.Identifier.Text == Exempt;
}
