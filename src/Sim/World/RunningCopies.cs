using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Tracks the parameters with which each resource actually runs. MODEL: an agent sees only the copy that has the
/// parameters of its call, as with an IP address. A stop with other parameters therefore succeeds and leaves the copy
/// running, and a start adds a second copy. Parameters whose name begins with "reloadable" do not distinguish copies,
/// and a reload changes them. Without any parameter the agent identifies its copy by the id, as <c>Dummy</c> does.
/// </summary>
internal sealed class RunningCopies(PhysicalTruth truth, ClusterConfiguration cluster)
{
    private readonly Dictionary<(int Resource, NodeId Node), List<Resource>> _copies = [];

    public static bool AreSameCopy(Resource one, Resource other) => Aliases.AgentOf(one) == Aliases.AgentOf(other)
        && (one.Id == other.Id || one.Parameters.Count > 0)
        && Differences(one, other).All(name => name.StartsWith("reloadable", StringComparison.Ordinal));

    public static bool AreEqual(Resource one, Resource other) =>
        Aliases.AgentOf(one) == Aliases.AgentOf(other) && !Differences(one, other).Any();

    public bool Has(Resource resource, NodeId node) => On(resource, node).Exists(each => AreSameCopy(each, resource));

    public NodeSet OutdatedOn(Resource configured) => truth.Resource(configured.Index).ActiveOn
        .Where(node => !On(configured, node).TrueForAll(each => AreEqual(each, configured)));

    /// <summary>Whether the node runs a copy of a resource that this file lacks.</summary>
    public bool HasDeleted(ClusterConfiguration file, NodeId node) => _copies.Any(each => each.Key.Node == node
        && truth.IsActive(each.Key.Resource, node) && each.Value.Count > 0
        && file.FindResource(Aliases.In(file, cluster.Resources[each.Key.Resource].Id)) < 0);

    public void Start(Resource resource, NodeId node)
    {
        if (!Has(resource, node)) On(resource, node).Add(resource);
        truth.Started(resource.Index, node);
    }

    public void Reload(Resource resource, NodeId node)
    {
        var wasRunning = Remove(resource, node);
        if (wasRunning) On(resource, node).Add(resource);
        truth.Reloaded(resource.Index, node);
    }

    public void Stop(Resource resource, NodeId node)
    {
        Remove(resource, node);
        if (On(resource, node).Count == 0) truth.Stopped(resource.Index, node);
    }

    public void Move(Resource resource, NodeId source, NodeId target) =>
        On(resource, target).AddRange(On(resource, source));

    private static IEnumerable<string> Differences(Resource one, Resource other) =>
        ReferenceEquals(one.Parameters, other.Parameters)
            ? []
            : one.Parameters.Except(other.Parameters).Concat(other.Parameters.Except(one.Parameters))
                .Select(each => each.Key);

    private bool Remove(Resource resource, NodeId node) =>
        On(resource, node).RemoveAll(each => AreSameCopy(each, resource)) > 0;

    /// <summary>
    /// Returns the copies on the node. The list is emptied if the resource is inactive, because a crash or a loss of
    /// power ends all copies.
    /// </summary>
    private List<Resource> On(Resource resource, NodeId node)
    {
        if (!_copies.TryGetValue((resource.Index, node), out var copies))
        {
            copies = [];
            _copies[(resource.Index, node)] = copies;
        }
        if (!truth.IsActive(resource.Index, node)) copies.Clear();
        return copies;
    }
}
