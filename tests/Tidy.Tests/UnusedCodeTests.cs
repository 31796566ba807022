using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Ocf.Tests;

/// <summary>
/// What the product declares, the product uses. A member that only tests call is dead code with a test.
/// </summary>
[Slow]
public sealed class UnusedCodeTests
{
    /// <summary>Members and types that only tests use, each with its reason.</summary>
    private static readonly Dictionary<string, string> Kept = new()
    {
        ["Ocf.TestbedCli.FaultMatrix.Format"] = "the serializer writes it",
        ["Ocf.Client.DistributedLock.NamedLock."] = "implements interfaces of the package DistributedLock",
        ["Ocf.Client.DistributedLock.NamedSemaphore."] = "implements an interface of the package DistributedLock",
        ["Ocf.Grpc.NodeCalls.AskAsync("] = "the gRPC server calls it through a delegate",
        ["Ocf.Grpc.NodeMethods.OnServiceMethodDiscovery("] = "the gRPC server calls it",
        ["Ocf.Hosting.Codec.Forms"] = "the protocol's pages and the hostile inputs go over every form",
        ["Ocf.Kernel.IPacked<TSelf>"] = "generated encoders call it",
        ["Ocf.Kernel.IWireChecked"] = "generated decoders call it",
        ["Ocf.Kernel.ReleasedAtAttribute.Levels"] = "the generator reads it",
        ["Ocf.Kernel.SinceAttribute.Level"] = "the generator reads it",
        ["Ocf.Monitor.Html.AppendFormatted("] = "interpolated strings call it",
        ["Ocf.Nodes.Propose.VotesLevel"] = "it is released",
        ["Ocf.Plugins.LifeSettings.Between"] = "it is released",
        ["Ocf.Real.ParameterCheck.ClashesOf("] = "it is released",
        ["Ocf.Scenarios.AgentModels.Only("] = "it is released",
        ["Ocf.Sim.SimKeys.Unused"] = "tests check that a refused rotation leaves no key",
        ["Ocf.Plugins.NodeRemoval"] = "it is released",
        ["Ocf.Plugins.PluginAttribute."] = "the loader reads its arguments from the bytes of an assembly",
        ["Ocf.Real.ControlClient.Ask("] = "it is released",
        ["Ocf.Real.ControlClient.Find("] = "it is released",
        ["Ocf.Real.ControlRequest.MaxSeconds"] = "it is released",
        ["Ocf.Real.NodeStatus.ShortfallOf("] = "it is released",
        ["Ocf.Real.FenceBench.OrderFor(Ocf.Configuration"] = "it is released",
        ["Ocf.Resources.Refusals"] = "it is released",
        ["Ocf.Resources.AbsenceReport.Level"] = "it is released",
        ["Ocf.Resources.DeviceSeen.Level"] = "it is released",
        ["Ocf.Resources.ExpectedRecord.Level"] = "it is released",
        ["Ocf.Resources.FenceOrdered.Level"] = "it is released",
        ["Ocf.Resources.LeaseAsked.Level"] = "it is released",
        ["Ocf.Resources.StorageRestart.Level"] = "it is released",
        ["Ocf.Resources.ResourceManager.IsLeaving"] = "it is released",
        ["Ocf.Resources.ResourceManager.WaitingCommands"] = "shows that a command is confirmed",
        ["Ocf.Resources.ResourceManager.PendingActions"] = "shows that an order has ended",
        ["Ocf.Scenarios.PromiseJudge.Results()"] = "released, so programs of users may call it",
        ["Ocf.Scenarios.Testbed.ExcusedBy("] = "released, so programs of users may call it",
        ["Ocf.Sim.CrashStates"] = "a tool for tests: tries every state in which a crash may leave a disk",
        ["Ocf.Sim.TimeMachine.TraceHash"] = "shows that a replay is the same run",
        ["Ocf.Testing.ApplicationNode"] = "applications of users call it",
        ["Ocf.Testing.ApplicationResult"] = "tests of users read it",
        ["Ocf.Testing.ApplicationTest"] = "tests of users call it",
        ["Ocf.Testing.SimulatedStore"] = "applications of users call it",
        ["Ocf.Testing.StoreHistory"] = "assertions of users read it",
        ["Ocf.Testing.ClusterTest"] = "tests of users call it",
        ["Ocf.Testing.TestCluster"] = "tests of users call it",
    };

    /// <summary>Members that the language itself calls.</summary>
    private static readonly string[] Patterns = ["GetEnumerator", "MoveNext", "Dispose", "Deconstruct", "Main"];

    [Fact]
    public void Everything_that_is_declared_is_used()
    {
        var unused = Unused().ToList();
        SourceTree.AssertNone(unused.Where(each => !IsKept(each.Name)).Select(each => $"{each.At}: {each.Name}"),
            "Nothing in the product uses these. Delete them, or say in Kept what they are for:");
        SourceTree.AssertNone(
            Kept.Keys.Where(name => !unused.Exists(each => each.Name.StartsWith(name))), "Take these out of Kept:");
    }

    private static IEnumerable<(string At, string Name)> Unused()
    {
        var used = ProductCode.Names.Select(name => name.Meaning).ToHashSet(SymbolEqualityComparer.Default);
        used.UnionWith(Exports());
        // A class of extensions or exports is used through its members alone.
        used.UnionWith(used.Select(symbol => symbol.ContainingType).OfType<ISymbol>().ToList());
        return
            from tree in ProductCode.Trees
            from node in tree.GetRoot().DescendantNodes().OfType<MemberDeclarationSyntax>()
            from symbol in Declared(node)
            where !used.Contains(symbol) && symbol.DeclaredAccessibility != Accessibility.Private
            where !IsClientApi(symbol)
            where !symbol.IsOverride && !Patterns.Contains(symbol.Name) && !Implements(symbol)
            select (ProductCode.At(node), symbol.ToDisplayString());
    }

    /// <summary>C programs call these.</summary>
    private static IEnumerable<ISymbol> Exports() =>
        from tree in ProductCode.Trees
        where tree.FilePath.StartsWith("src/Native/")
        from method in tree.GetRoot().DescendantNodes().OfType<MethodDeclarationSyntax>()
        where method.AttributeLists.ToString().Contains("UnmanagedCallersOnly(EntryPoint")
        from symbol in Declared(method)
        select symbol;

    /// <summary>Programs of users call the public part of the client libraries.</summary>
    private static bool IsClientApi(ISymbol symbol) =>
        symbol.ContainingNamespace.ToDisplayString().StartsWith("Ocf.Client") && IsVisible(symbol);

    private static bool IsVisible(ISymbol symbol) =>
        symbol.DeclaredAccessibility is Accessibility.Public or Accessibility.Protected
        && (symbol.ContainingType is null || IsVisible(symbol.ContainingType));

    private static bool IsKept(string name) => Kept.Keys.Any(name.StartsWith);

    private static IEnumerable<ISymbol> Declared(MemberDeclarationSyntax node)
    {
        var model = ProductCode.ModelOf(node.SyntaxTree);
        IEnumerable<ISymbol?> symbols = node switch
        {
            BaseFieldDeclarationSyntax field => field.Declaration.Variables.Select(one => model.GetDeclaredSymbol(one)),
            BaseTypeDeclarationSyntax or DelegateDeclarationSyntax or MethodDeclarationSyntax
                or PropertyDeclarationSyntax or EnumMemberDeclarationSyntax => [model.GetDeclaredSymbol(node)],
            _ => [],
        };
        return symbols.OfType<ISymbol>();
    }

    private static bool Implements(ISymbol symbol) => symbol.ContainingType is { } type && type.AllInterfaces
        .SelectMany(face => face.GetMembers())
        .Select(type.FindImplementationForInterfaceMember)
        .Contains(symbol, SymbolEqualityComparer.Default);
}
