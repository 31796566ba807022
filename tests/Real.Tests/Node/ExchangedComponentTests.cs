using System.Reflection;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>Paper 4.1: any component of a node can be exchanged, and its status is still told.</summary>
public sealed class ExchangedComponentTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public static TheoryData<string> Roles => [.. Composition.Kinds.Select(kind => kind.Role).Distinct()];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(Roles))]
    public void The_status_asks_for_the_role_and_not_for_the_class(string role)
    {
        var usual = Composition.Kinds.First(kind => kind.Role == role);
        var other = usual with
        {
            Name = "other",
            Create = node => Exchanged.For(usual.Interface, usual.Create(node)),
            Messages = [],
            Records = [],
        };
        var cluster = new ClusterConfiguration(
            "c", [new NodeConfiguration("only")], new QuorumOptions(), TimingOptions.Default, ClusterProperties.Default,
            [], []) { Components = [other] };
        Composition.Check(cluster);
        var key = ClusterKey.FromSecret(new byte[32], "c");
        var place = new RealNodeOptions(_folder.At("data"), LoopbackCluster.AnyPort, key);
        using var node = new RealNode(cluster, new NodeId(0), place);
        var host = new Ocf.Hosting.HostFacts(node.Stack, 0, new("", [], []));
        Assert.Equal("only", Ocf.Resources.StatusBuilder.Read(host, default).Details?.Node);
    }

    /// <summary>Has nothing in common with the usual component but the interface of its role.</summary>
    public class Exchanged : DispatchProxy
    {
        private IComponent? _usual;

        internal static IComponent For(Type role, IComponent usual)
        {
            var made = (IComponent)Create(role, typeof(Exchanged));
            ((Exchanged)made)._usual = usual;
            return made;
        }

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) =>
            targetMethod?.Invoke(_usual, args);
    }
}
