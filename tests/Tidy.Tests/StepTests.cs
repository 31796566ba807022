using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;

namespace Ocf.Tests;

/// <summary>A component's <c>Step</c> only dispatches, and throws on an event for which it has no case.</summary>
[Slow]
public sealed class StepTests
{
    /// <summary>These components pass every event that they do not handle themselves to their parts.</summary>
    private static readonly string[] Forwarding =
        ["EventService", "GroupMessaging", "Reconfiguration", "ReplicatedState", "ResourceManager"];

    [Fact]
    public void A_case_of_Step_has_one_statement() => SourceTree.AssertNone(
        from source in SourceTree.Core
        from method in source.Syntax.DescendantNodes().OfType<MethodDeclarationSyntax>()
        where method.Identifier.Text == "Step" && method.ParameterList.ToString().StartsWith("(in Input")
        from section in method.DescendantNodes().OfType<SwitchSectionSyntax>()
        where !SizeTests.OnlyDispatches(section)
        select source.At(section),
        "Move the statements into a method:");

    /// <summary>
    /// A case with a condition does not count: an event that fails the condition would reach the default, and stop the
    /// node.
    /// </summary>
    [Fact]
    public void A_component_has_a_case_for_each_event_that_can_reach_it() => SourceTree.AssertNone(
        from kinds in Composition.Kinds.SelectMany(ClassesOf, (kind, name) => (kind, name))
            .GroupBy(each => each.name, each => each.kind)
        where !Forwarding.Contains(kinds.Key)
        let tree = ProductCode.Trees.First(tree => tree.FilePath.StartsWith("src/Core/") && NameOf(tree) == kinds.Key)
        let missing = FindMissingCases(tree, kinds).ToList()
        where missing.Count > 0
        select $"{tree.FilePath}: {string.Join(" or ", missing)}",
        "Add these cases, and a default that calls Invariant.UnknownEvent:");

    /// <summary>
    /// The classes that a kind creates. Two kinds have one class for members and one for remote nodes.
    /// </summary>
    private static string[] ClassesOf(ComponentKind kind) => ComponentEventTests.ClassOf(kind) switch
    {
        "LivenessKinds" => ["HeartbeatLiveness"],
        "RemoteAttachment" => ["RemoteAttachment", "AttachedNodes"],
        "AttributeRelay" => ["AttributeRelay", "RemoteAttributes"],
        var name => [name],
    };

    private static IEnumerable<string> FindMissingCases(SyntaxTree tree, IEnumerable<ComponentKind> kinds)
    {
        var dispatch = tree.GetRoot().DescendantNodes().OfType<SwitchStatementSyntax>()
            .First(statement => statement.Expression.ToString() == "input.Event");
        var labels = dispatch.Sections.SelectMany(section => section.Labels).ToList();
        var handled = labels.SelectMany(UnconditionalTypes).ToHashSet();
        var declared = kinds.SelectMany(kind => kind.Hears).Select(Lineage);
        var missing =
            from lineage in declared.Concat(TimersSetBy(tree))
            where !lineage.Any(handled.Contains) && !lineage.Contains(nameof(Message))
            select lineage[0];
        var throws = dispatch.Sections.Last().ToString().Contains("Invariant.UnknownEvent(input.Event)");
        return missing.Distinct().Order().Concat(throws ? [] : ["default"]);
    }

    /// <summary>The names of the types for which a label matches every instance.</summary>
    private static IEnumerable<string> UnconditionalTypes(SwitchLabelSyntax label) => label switch
    {
        CaseSwitchLabelSyntax constant => [constant.Value.ToString()],
        CasePatternSwitchLabelSyntax { WhenClause: null } pattern => UnconditionalTypes(pattern.Pattern),
        _ => [],
    };

    private static IEnumerable<string> UnconditionalTypes(PatternSyntax pattern) => pattern switch
    {
        BinaryPatternSyntax either => UnconditionalTypes(either.Left).Concat(UnconditionalTypes(either.Right)),
        DeclarationPatternSyntax declaration => [declaration.Type.ToString()],
        ConstantPatternSyntax or TypePatternSyntax => [pattern.ToString()],
        RecursivePatternSyntax { Type: { } type } when OnlyDeconstructs(pattern) => [type.ToString()],
        _ => [],
    };

    private static bool OnlyDeconstructs(PatternSyntax pattern) =>
        pattern.DescendantNodes().OfType<SubpatternSyntax>().All(part => part.Pattern is VarPatternSyntax);

    /// <summary>
    /// The lineages of the timers that a component or one of its parts passes to a method.
    /// </summary>
    private static IEnumerable<string[]> TimersSetBy(SyntaxTree component) =>
        from tree in PartsOf(component)
        from argument in tree.GetRoot().DescendantNodes().OfType<ArgumentSyntax>()
        from expression in argument.DescendantNodes().OfType<ExpressionSyntax>()
        let type = ProductCode.ModelOf(tree).GetTypeInfo(expression).Type
        let lineage = Lineage(type)
        where type is { IsAbstract: false } && lineage.Contains(nameof(Alarm))
        select lineage;

    /// <summary>The files of a component and of all classes with effects that it uses, directly or not.</summary>
    private static HashSet<SyntaxTree> PartsOf(SyntaxTree component)
    {
        HashSet<SyntaxTree> parts = [component];
        var pending = new Queue<SyntaxTree>(parts);
        while (pending.TryDequeue(out var tree))
        {
            var called =
                from call in tree.GetRoot().DescendantNodes().OfType<InvocationExpressionSyntax>()
                let method = ProductCode.ModelOf(tree).GetSymbolInfo(call).Symbol as IMethodSymbol
                where method is not null && method.Parameters.Any(each => each.Type.Name == nameof(Effects))
                from declaration in method.DeclaringSyntaxReferences
                select declaration.SyntaxTree;
            foreach (var part in called.Where(parts.Add)) pending.Enqueue(part);
        }

        return parts;
    }

    /// <summary>The name of a type, followed by those of its base types.</summary>
    private static string[] Lineage(Type? type) => type is null ? [] : [type.Name, .. Lineage(type.BaseType)];

    private static string[] Lineage(ITypeSymbol? type) => type is null ? [] : [type.Name, .. Lineage(type.BaseType)];

    private static string NameOf(SyntaxTree tree) => Path.GetFileNameWithoutExtension(tree.FilePath);
}
