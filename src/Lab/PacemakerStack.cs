using System.Security.Cryptography;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Lab;

/// <summary>Runs the installed Pacemaker and Corosync, instead of Ocf, on the machines of a lab.</summary>
internal sealed class PacemakerStack
{
    private readonly LabCluster _lab;
    private readonly LabShell _shell;
    private readonly string _labFolder;
    private readonly string _pacemakerFolder;
    private readonly PacemakerLog[] _logs;

    public PacemakerStack(LabCluster lab, LabShell shell, string folder)
    {
        _lab = lab;
        _shell = shell;
        _labFolder = folder;
        _pacemakerFolder = Directory.CreateDirectory(Path.Combine(folder, "pacemaker")).FullName;
        _logs = [.. lab.Nodes.Select(node => new PacemakerLog(node.LogFile))];
        Operator = new PacemakerOperator(lab, shell, $"{_pacemakerFolder}/stopping");

        // The cluster starts with a configuration (CIB) without resources. cib.xml always holds the last applied one.
        var emptyCib = PacemakerFiles.WithoutResources(PacemakerFiles.CreateCib(lab.Deployed)).ToString();
        File.WriteAllText($"{_pacemakerFolder}/empty.xml", emptyCib);
        File.WriteAllText($"{_pacemakerFolder}/cib.xml", emptyCib);
        File.WriteAllText($"{_pacemakerFolder}/corosync.conf", PacemakerFiles.CreateCorosyncConf(lab.Deployed));
        File.WriteAllBytes($"{_pacemakerFolder}/authkey", RandomNumberGenerator.GetBytes(256));
        LabScripts.Install($"{_pacemakerFolder}/node", LabScripts.ReadEmbedded("pacemaker-node.sh"));
        LabScripts.Install($"{_pacemakerFolder}/fence", $"#!/bin/sh\nexec {lab.Agents.FenceFolder}/fence_ocf_lab\n");
        shell.Run($"chmod -R a+rX {lab.Agents.Root}/resource.d");
    }

    public PacemakerOperator Operator { get; }

    /// <inheritdoc cref="PacemakerLog.HasGivenUp"/>
    public bool HasGivenUp(NodeId node) => _logs[node.Index].HasGivenUp;

    public void Start(LabNode node)
    {
        _logs[node.Id.Index].Reset();
        node.StartDaemon($"{_pacemakerFolder}/node {_labFolder} {node.Name}");
    }

    /// <summary>Gives the cluster its resources, once all nodes have joined.</summary>
    public void Configure() => _shell.Run(PrepareApplyCommand(_lab.Deployed, _lab.Nodes[0]));

    /// <summary>
    /// Writes the next configuration to a file, and returns the command that applies its difference from the last
    /// configuration, as <c>pcs</c> does.
    /// </summary>
    public string PrepareApplyCommand(ClusterConfiguration next, LabNode contactNode)
    {
        File.WriteAllText($"{_pacemakerFolder}/next.xml", PacemakerFiles.CreateCib(next).ToString());

        // crm_diff exits with a nonzero code if the files differ, so "||" applies the patch only if there is one.
        return contactNode.CommandToRunInside(
            $"cd {_pacemakerFolder}; crm_diff --no-version -o cib.xml -n next.xml > patch.xml || cibadmin --patch "
            + $"-x patch.xml; "
            + "mv next.xml cib.xml");
    }

    /// <summary>Updates the lab's observed state from the nodes' logs. Returns true if anything has changed.</summary>
    public bool UpdateObservedState()
    {
        foreach (var log in _logs) log.ReadNew();
        var runningNodes = _lab.Cluster.AllNodes.Where(_lab.Truth.IsUp);
        var changed = false;
        foreach (var node in runningNodes)
        {
            var log = _logs[node.Index];
            var lastReport = _lab.Truth.ReportOf(node);
            var view = BuildView(log, runningNodes);
            var current = (view?.Id, view?.Nodes, log.IsQuorate, log.IsIdle);
            var previous = (lastReport.View?.Id, lastReport.View?.Nodes, lastReport.IsQuorate, lastReport.IsIdle);
            if (current == previous) continue;
            _lab.Truth.RecordReport(node, new NodeReport(view, log.IsQuorate, log.IsIdle));
            changed = true;
        }

        return changed;
    }

    /// <summary>Returns Corosync's membership as a view with the DC first, or null during an election.</summary>
    private View? BuildView(PacemakerLog log, NodeSet runningNodes)
    {
        var coordinators = (log.Members & runningNodes).Where(each => _logs[each.Index].IsCoordinator);
        if (!log.HasJoined || coordinators.Count != 1) return null;
        var coordinator = new Member(coordinators.Lowest, Incarnation: 0, Born: 0);
        var others = (log.Members - coordinators).Select(node => new Member(node, Incarnation: 0, Born: 0));
        Member[] members = [coordinator, .. others];
        // Corosync's log gives no epoch here, so the set of members serves as the view's number.
        return new View(new ViewId(log.Members.Bits, coordinators.Lowest), members, new ulong[_logs.Length]);
    }
}
