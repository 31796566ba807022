using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>
/// MODEL: the kernel's DLM grants nothing without quorum, or between the loss of one of its nodes and the confirmed
/// fencing. A node that does not run the DLM holds no locks, so its loss blocks nothing.
/// </summary>
internal sealed class KernelLocks(World world)
{
    private readonly Resource[] _controllers = [.. world.Configuration.Resources.Where(each => Is(each, "controld"))];
    private readonly NodeSet[] _fenced = new NodeSet[NodeSet.Capacity];
    private NodeSet _joined;

    /// <summary>A local file system on shared LVM needs the DLM only to activate its volume.</summary>
    /// <param name="given">With the parameters of the agents.</param>
    public static bool Block(RehearsedService service, ClusterConfiguration given)
    {
        var needed = service.Needs.SelectMany(each => each.Members).ToList();
        var types = needed.Where(each => Is(each, "Filesystem"))
            .Select(each => given.Resources[each.Index].Parameters.FirstOrDefault(it => it.Key == "fstype").Value);
        return types.Any(type => type is "gfs2" or "ocfs2")
            || (types.All(type => type is null) && needed.Exists(each => Is(each, "controld")));
    }

    /// <summary>Only a healthy node can leave. If no resource runs the DLM, all members are taken to.</summary>
    public void Observe()
    {
        _joined = _controllers is []
            ? world.Configuration.MemberNodes
            : _joined.Those(node => !world.Nodes[node.Index].IsHealthy || !world.Truth.Beliefs.IsQuorate(node));
        foreach (var each in _controllers) _joined |= world.Truth.Resource(each.Index).ActiveOn;
    }

    /// <summary>A node that has been fenced holds no locks until it is a member again.</summary>
    public bool AreGrantedOn(NodeId node)
    {
        var lost = _joined.Those(other =>
            !world.Nodes[other.Index].IsHealthy || (other != node && !world.Network.AreConnected(node, other)));
        var fenced = _fenced[node.Index] = (_fenced[node.Index] | world.Truth.Beliefs.KnownOffOn(node)) & lost;
        return fenced == lost && world.Truth.Beliefs.IsQuorate(node);
    }

    private static bool Is(Resource resource, string type) => RehearsalModels.TypeOf(resource) == type;
}
