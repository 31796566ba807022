using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>Carries out a scenario's operator commands with Pacemaker's own tools.</summary>
/// <param name="stoppingFlagFile">
/// A flag file. While it exists, each node keeps Corosync running after Pacemaker has exited.
/// </param>
internal sealed class PacemakerOperator(LabCluster lab, LabShell shell, string stoppingFlagFile)
{
    private const string PidFile = "/run/pacemakerd.pid";
    private const string LeaveCommand = $"kill $(cat {PidFile})";

    // The number of command lines that have been started and have not finished.
    private int _pendingCount;

    public bool IsBusy => _pendingCount > 0;

    /// <summary>Starts the Pacemaker command for an operator's action, and does not wait for it.</summary>
    /// <param name="action">What the operator does.</param>
    /// <param name="node">The node that the action names.</param>
    /// <param name="subject">
    /// The index of a resource for cleanup, refresh and restart, and of a group for the other actions on resources.
    /// </param>
    /// <param name="lifetime">How long the action stays in force; zero for no limit.</param>
    public void Command(OperatorAction action, NodeId node, int subject, TimeSpan lifetime)
    {
        var hasLifetime = lifetime != default;
        lab.Truth.Intents.RecordCommand(action, node, subject, racesEarlierCommand: IsBusy, hasLifetime: hasLifetime);
        // A leave kills the node's own daemon, so it must run on that node. Other commands can run on any node.
        var contactNode = action == OperatorAction.Leave ? lab[node] : ChooseContactNode();
        var lifetimeOption = hasLifetime ? $" --lifetime PT{(long)lifetime.TotalSeconds}S" : "";
        Run(contactNode, BuildCommandLine(action, lab[node].Name, subject) + lifetimeOption);
    }

    /// <summary>
    /// Carries out a client's request on a node. <paramref name="onDone"/> gets the answer that Ocf would give, or null
    /// if the command has failed.
    /// </summary>
    public void Ask(NodeId node, ClientRequest request, Action<ClientAnswer?> onDone)
    {
        switch (request)
        {
            case SetAttribute set:
                Run(lab[node], BuildCommandLine(set), hasSucceeded =>
                    onDone(hasSucceeded ? new AttributeSet(StateOutcome.Done) : null));
                break;
            case StopCluster:
                var nodesToStop = lab.Truth.ViewOf(node)?.Nodes ?? (NodeSet.Empty + node);
                StopAll(nodesToStop, onDone);
                break;
            default:
                // The lab should have refused an unsupported request before it got here.
                throw new InvariantViolation($"Pacemaker was asked for {request}, which was to be refused");
        }
    }

    /// <summary>Prefers a healthy node with quorum (<c>OwesAnswers</c>), and then any node whose daemon runs.</summary>
    private LabNode ChooseContactNode() =>
        lab.Nodes.FirstOrDefault(each => lab.Truth.OwesAnswers(each.Id))
        ?? lab.Nodes.FirstOrDefault(each => each.DaemonProcessId != 0, lab.Nodes[0]);

    private static string BuildCommandLine(SetAttribute set)
    {
        var tool = set.Name.Scope == AttributeName.Transient
            ? $"attrd_updater --delay {(long)set.Delay.TotalMilliseconds}ms"
            : "crm_attribute";
        var operation = set.Value is { } value ? $"--update {LabShell.Quote(value)}" : "--delete";
        return tool + $" --node {set.Name.Owner} --name {LabShell.Quote(set.Name.Name)} " + operation;
    }

    private string BuildCommandLine(OperatorAction action, string node, int subject) => action switch
    {
        OperatorAction.Leave => LeaveCommand,
        OperatorAction.Standby => $"crm_attribute --node {node} --name standby --update on",
        OperatorAction.Unstandby => $"crm_attribute --node {node} --name standby --delete",
        OperatorAction.Maintenance => $"crm_attribute --node {node} --name maintenance --update on",
        OperatorAction.Unmaintenance => $"crm_attribute --node {node} --name maintenance --delete",
        OperatorAction.Disable => $"{GroupCommand(subject)} --meta -p target-role -v Stopped",
        OperatorAction.Enable => $"{GroupCommand(subject)} --meta -p target-role -v Started",
        OperatorAction.Unmanage => $"{GroupCommand(subject)} --meta -p is-managed -v false",
        OperatorAction.Manage => $"{GroupCommand(subject)} --meta -p is-managed -v true",
        OperatorAction.Move => $"{GroupCommand(subject)} --move --node {node}"
            + (lab.Cluster.Groups[subject].CloneOptions is { IsPromotable: true } ? " --promoted" : ""),
        OperatorAction.Ban => $"{GroupCommand(subject)} --ban --node {node}",
        OperatorAction.Unmove => $"{GroupCommand(subject)} --clear",
        // Without --force, cleanup and refresh would act on the resource's whole group.
        OperatorAction.Cleanup => $"{ResourceCommand(subject)} --cleanup --force",
        OperatorAction.Refresh => $"{ResourceCommand(subject)} --refresh --force",
        OperatorAction.Restart => $"{ResourceCommand(subject)} --restart",
        _ => throw new InvariantViolation($"Pacemaker was asked for {action}, which was to be refused"),
    };

    /// <summary>Returns the start of a <c>crm_resource</c> command for a group, or for its clone.</summary>
    private string GroupCommand(int index) =>
        $"crm_resource --resource {ResourceAliases.FindCurrentGroupId(lab.Deployed, lab.Cluster.Groups[index].Id)}"
        + (lab.Cluster.Groups[index].CloneOptions is null ? "" : SchedulerModel.CloneSuffix);

    /// <summary>Returns the start of a <c>crm_resource</c> command for a single resource.</summary>
    private string ResourceCommand(int index)
    {
        // A resource that has the id of a group is addressed as that group, which may be a clone.
        var group = lab.Cluster.FindGroup(lab.Cluster.Resources[index].Id);
        if (group >= 0) return GroupCommand(group);
        return $"crm_resource --resource "
            + $"{ResourceAliases.FindCurrentId(lab.Deployed, lab.Cluster.Resources[index].Id)}";
    }

    /// <summary>
    /// Stops Pacemaker on all these nodes, and answers once it has exited on the last one. Until then the flag file
    /// keeps Corosync running on all of them.
    /// </summary>
    private void StopAll(NodeSet nodes, Action<ClientAnswer?> onDone)
    {
        File.WriteAllText(stoppingFlagFile, "");
        var running = nodes.Count;
        foreach (var node in nodes)
            Run(lab[node], $"{LeaveCommand}; while [ -e {PidFile} ]; do sleep 0.2; done", _ =>
            {
                running--;
                if (running > 0) return;
                File.Delete(stoppingFlagFile);
                onDone(new OrderAnswered(OperatorOutcome.Done, Why: ""));
            });
    }

    /// <summary>
    /// Starts a command line on a node. <paramref name="onDone"/> is later told whether it exited with code zero.
    /// </summary>
    private void Run(LabNode contactNode, string commandLine, Action<bool>? onDone = null)
    {
        _pendingCount++;
        shell.Start(contactNode.CommandToRunInside(commandLine), result => lab.Loop.Post(() =>
        {
            _pendingCount--;
            var hasSucceeded = result is { End: ChildEnd.Exited, Code: 0 };
            if (!hasSucceeded)
                lab.Report(node: null, CommandTimelineEntries.NoEffect(commandLine, result.LastErrorLine));
            onDone?.Invoke(hasSucceeded);
        }));
    }
}
