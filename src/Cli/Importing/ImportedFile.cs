using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Pacemaker;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Writes the <c>cluster.yaml</c> for either step of a migration: replacing only Corosync, or replacing Pacemaker too.
/// Both files give a node the same number.
/// </summary>
internal static class ImportedFile
{
    public static string Write(ImportedCluster imported) => YamlWriter.Write(BuildTree(imported.Cluster, imported));

    /// <summary>
    /// Returns a cluster file that replaces only Corosync, and leaves resources and fencing to Pacemaker.
    /// </summary>
    public static string WriteForCorosyncOnly(ImportedCluster imported, Terminal terminal)
    {
        var fullCluster = imported.Cluster;
        var members = fullCluster.Nodes.Where(node => !node.IsRemote).ToList();
        if (imported.CorosyncIds.Count == 0)
            throw new CommandFailure(ExitCode.Usage, "--keep-pacemaker needs a corosync.conf with a nodelist");
        foreach (var (originalName, name) in imported.Names)
            if (originalName != name && members.Exists(node => node.Name == name))
                throw new CommandFailure(
                    ExitCode.BadConfiguration,
                    $"Ocf cannot call a node '{originalName}'; first rename it in Pacemaker");
        // Either all ids change, or none.
        var changedIds = imported.CorosyncIds.Where(_ => !CanKeepIds(imported));
        foreach (var (name, id) in changedIds)
        {
            var newId = fullCluster.FindNode(name)?.Index + 1;
            terminal.Error.WriteLine(
                $"warning: {name} gets the nodeid {newId} for {id}, because Ocf has only the "
                + $"ids 1 to {NodeSet.Capacity}; set its permanent attributes in Pacemaker again [setup]");
        }

        var cluster = new ClusterConfiguration(
            fullCluster.Name, [.. members.Select(node => node with { Attributes = [], Utilization = [] })],
            fullCluster.Quorum,
            fullCluster.Timing, ClusterProperties.Default with { FencingEnabled = false }, Fencing: [], Groups: [])
        {
            Networks = fullCluster.Networks,
        };
        // Pacemaker's daemons are in the system group haclient, and need access to the node's socket.
        return YamlWriter.Write(BuildTree(cluster, imported).Put("access", "use", "haclient"));
    }

    /// <summary>
    /// Returns whether the Corosync node ids can be kept, which needs all of them to be distinct and in Ocf's range.
    /// Either all are kept or none, because a tie-breaker may rely on their order.
    /// </summary>
    private static bool CanKeepIds(ImportedCluster imported) =>
        imported.CorosyncIds.Values.Distinct().Count(id => id is > 0 and <= NodeSet.Capacity)
        == imported.CorosyncIds.Count;

    /// <summary>
    /// Builds the file with node numbers that preserve the Corosync ids. The CIB knows a node by its id, which Ocf's
    /// Corosync libraries derive from the number.
    /// </summary>
    private static YamlMapping BuildTree(ClusterConfiguration cluster, ImportedCluster imported)
    {
        var file = ClusterFileWriter.BuildTree(cluster, "cluster.key");
        if (!CanKeepIds(imported) || file.Find("nodes") is not YamlMapping nodes) return file;
        var ids = imported.CorosyncIds;
        var freeIds = new Queue<uint>(Enumerable.Sequence<uint>(1, NodeSet.Capacity, 1).Except(ids.Values));
        foreach (var (index, name) in cluster.Names.Index())
        {
            var corosyncId = ids.TryGetValue(name, out var id) ? id : freeIds.Dequeue();
            // Corosync ids start at 1, and node numbers at 0. A number equal to the node's position is the default.
            var number = corosyncId - 1;
            if (number != index) nodes = nodes.Put(name, "number", $"{number}");
        }

        return file.Put("nodes", nodes);
    }
}
