using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Tracks the parameters with which each resource actually runs. Here a copy is a running resource together with the
/// parameters that it was started with. One node may run several copies of a resource.
/// <para>
/// MODEL: an agent sees only the copy that has the parameters of its call, as with an IP address. So a stop with other
/// parameters succeeds and leaves the copy running, and a start with other parameters adds a second copy. Parameters
/// whose name begins with "reloadable" do not distinguish copies, and a reload changes them. If a resource has no
/// parameters, the agent identifies its copy by the id, as the agent <c>Dummy</c> does.
/// </para>
/// </summary>
internal sealed class RunningCopyTracker(GroundTruth truth, ClusterConfiguration cluster)
{
    private readonly Dictionary<(int Resource, NodeId Node), List<Resource>> _copies = [];

    /// <summary>Whether an agent would treat the two definitions as one copy, by the model above.</summary>
    public static bool AreSameCopy(Resource first, Resource second) =>
        ResourceAliases.GetOriginalAgent(first) == ResourceAliases.GetOriginalAgent(second)
        && (first.Id == second.Id || first.Parameters.Count > 0)
        && DifferingParameterNames(first, second).All(name => name.StartsWith("reloadable", StringComparison.Ordinal));

    public static bool HaveEqualSettings(Resource first, Resource second) =>
        ResourceAliases.GetOriginalAgent(first) == ResourceAliases.GetOriginalAgent(second)
            && !DifferingParameterNames(first, second).Any();

    public bool IsRunning(Resource resource, NodeId node) =>
        CopiesOn(resource, node).Exists(each => AreSameCopy(each, resource));

    /// <summary>Returns the nodes that run a copy whose settings differ from the configured ones.</summary>
    public NodeSet OutdatedOn(Resource configured) => truth.Resource(configured.Index).ActiveOn
        .Where(node => !CopiesOn(configured, node).TrueForAll(each => HaveEqualSettings(each, configured)));

    /// <summary>Whether the node runs a copy of a resource that the given cluster file lacks.</summary>
    public bool RunsDeletedResource(ClusterConfiguration file, NodeId node)
    {
        foreach (var (key, copies) in _copies)
        {
            var runsOnNode = key.Node == node && truth.IsPresent(key.Resource, node) && copies.Count > 0;
            if (!runsOnNode) continue;
            // The resource may have been renamed in that file.
            var idInFile = ResourceAliases.FindCurrentId(file, cluster.Resources[key.Resource].Id);
            if (file.FindResource(idInFile) < 0) return true;
        }

        return false;
    }

    public void Start(Resource resource, NodeId node)
    {
        if (!IsRunning(resource, node)) CopiesOn(resource, node).Add(resource);
        truth.OnStarted(resource.Index, node);
    }

    public void Reload(Resource resource, NodeId node)
    {
        var wasRunning = Remove(resource, node);
        if (wasRunning) CopiesOn(resource, node).Add(resource);
        truth.OnReloaded(resource.Index, node);
    }

    public void Stop(Resource resource, NodeId node)
    {
        Remove(resource, node);
        if (CopiesOn(resource, node).Count == 0) truth.OnStopped(resource.Index, node);
    }

    /// <summary>
    /// Adds the source's copies to the target, for a live migration. The caller then marks the resource as stopped on
    /// the source, which ends the copies there.
    /// </summary>
    public void Move(Resource resource, NodeId source, NodeId target) =>
        CopiesOn(resource, target).AddRange(CopiesOn(resource, source));

    private static IEnumerable<string> DifferingParameterNames(Resource first, Resource second) =>
        ReferenceEquals(first.Parameters, second.Parameters)
            ? []
            : first.Parameters.Except(second.Parameters).Concat(second.Parameters.Except(first.Parameters))
                .Select(each => each.Key);

    private bool Remove(Resource resource, NodeId node) =>
        CopiesOn(resource, node).RemoveAll(each => AreSameCopy(each, resource)) > 0;

    /// <summary>
    /// Returns the copies on the node. The list is emptied if the resource is inactive, because a crash or a loss of
    /// power ends all copies.
    /// </summary>
    private List<Resource> CopiesOn(Resource resource, NodeId node)
    {
        if (!_copies.TryGetValue((resource.Index, node), out var copies))
        {
            copies = [];
            _copies[(resource.Index, node)] = copies;
        }
        if (!truth.IsPresent(resource.Index, node)) copies.Clear();
        return copies;
    }
}
