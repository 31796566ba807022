using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates the operator who steps in when a run ends with the cluster waiting. The operator knows only what the
/// status shows. A wait is an entry of the status that says what the cluster or a resource is waiting for, with the
/// remedies that would end it. The operator picks a remedy, meets its precondition (such as switching a node off), and
/// gives its command. The invariant L1 (the cluster converges) then demands that the service returns.
/// </summary>
/// <param name="grantExemption">
/// Called with each action of the operator, because some invariants cannot hold after it.
/// </param>
internal sealed class SimAdministrator(World world, IScenarioHost host, Action<Verb> grantExemption)
{
    /// <summary>The operator gives up after this many rounds of reading the status and applying remedies.</summary>
    private const int MaxRounds = 12;

    /// <summary>
    /// How often a remedy is tried. The first attempt may have come too early, before another remedy took effect.
    /// </summary>
    private const int MaxAttempts = 2;

    private readonly Dictionary<Advice, int> _attempts = [];

    // The nodes whose disks this operator has already replaced.
    private NodeSet _nodesWithReplacedDisk;

    // The nodes on which this operator has tried to start the daemon, and so has seen its error message.
    private NodeSet _startedNodes;
    private int _rounds;

    public bool HasGivenUp => _rounds >= MaxRounds;

    private ClusterConfiguration Cluster => world.Configuration;

    /// <summary>
    /// The nodes that can answer with a status, in the order in which the operator asks them: the coordinator, and then
    /// the nodes of the largest partition, healthy ones first.
    /// </summary>
    private IEnumerable<SimNode> StatusNodes => world.Nodes
        .Where(node => node.HasManager && !node.IsFrozen && !Cluster.RemoteNodes.Contains(node.Id))
        .OrderByDescending(node => (
            node.Stack?.Of<IManager>().IsCoordinator == true, host.Facts.ViewOf(node.Id)?.Nodes.Count ?? 0,
            node.IsHealthy));

    /// <summary>
    /// Applies the remedies of one node's status, or else that of a daemon which refuses to start. Returns false if
    /// there is none that can be applied.
    /// </summary>
    public bool TryRemedies()
    {
        var statusNodes = StatusNodes.ToList();
        if (statusNodes is []) return false;
        if (TryRemediesOf(statusNodes[0]) || TryReplaceDamagedDisks()) return true;

        // The largest partition may be unable to go on, while a smaller one offers a remedy (scenario
        // `a-split-restore-is-recovered-on-one-side`). No operator recovers a minority beside a quorum.
        var hasQuorum = statusNodes.Exists(node => host.Facts.Quorate(node.Id));
        if (hasQuorum) return false;
        foreach (var node in statusNodes.Skip(1))
            if (TryRemediesOf(node))
                return true;
        return false;
    }

    /// <summary>Applies one remedy for each wait in the node's status. Returns false if none can be applied.</summary>
    private bool TryRemediesOf(SimNode statusNode)
    {
        if (statusNode.Stack is not { } stack) return false;
        if (TryReplaceDivergedDisks(statusNode)) return true;
        var waits = StatusBuilder.ReadWaits(new HostFacts(stack, statusNode.Date, MachineFacts.Simulated));
        var chosenRemedies = waits.Select(ChooseRemedy).OfType<Advice>().Distinct().ToList();
        if (chosenRemedies is []) chosenRemedies = FindStandbyCleanups(stack);
        if (chosenRemedies is []) return false;
        _rounds++;
        // A cluster-wide wait comes first, and is often the cause of the others. So if there is one, this round applies
        // only the first remedy.
        var hasClusterWideWait = waits is [{ Subject: WaitSummary.ClusterSubject }, ..];
        foreach (var advice in hasClusterWideWait ? chosenRemedies[..1] : chosenRemedies)
        {
            _attempts[advice] = _attempts.GetValueOrDefault(advice) + 1;
            host.Report("remedy", statusNode.Id, $"advises '{advice.Command}', and an operator follows");
            world.Truth.OnFaultChanged();
            ApplyRemedy(advice, statusNode.Id);
        }

        return true;
    }

    /// <summary>
    /// Returns a cleanup for each failure that keeps a node in standby. If only a clone lacks an instance for that, the
    /// status has no wait, but its finding <c>resource-failed</c> advises the cleanup
    /// (scenario <c>an-operator-cleans-up-a-clone-that-has-put-a-node-in-standby</c>).
    /// </summary>
    private List<Advice> FindStandbyCleanups(Stack stack)
    {
        if (stack.Of<IManager>() is not IPlanningManager { Overview.CurrentSituation: { } situation }) return [];
        var cleanups =
            from resource in situation.Configuration.Resources
            where !situation.Table.Demanding(resource.Index, OnFail.Standby).IsEmpty
            select Advice.AdviseCommand(OperatorAction.Cleanup, resource.Id);
        return [.. cleanups.Where(each => CanApply(each) && _attempts.GetValueOrDefault(each) < MaxAttempts)];
    }

    /// <summary>
    /// Replaces the disks of nodes that are excluded because their history has diverged. The status reports such a node
    /// as a finding and not as a wait, yet no wait ends while the node is excluded. The operator keeps the history of
    /// the node whose status was read (scenario `an-operator-ends-the-dispute-of-two-recoveries`).
    /// </summary>
    private bool TryReplaceDivergedDisks(SimNode statusNode)
    {
        var divergedNodes = DivergenceAdviceReader.FindStoresToDrop(world, statusNode) - _nodesWithReplacedDisk;
        if (divergedNodes.IsEmpty) return false;
        ReplaceDisks(divergedNodes, adviser: statusNode.Id);
        return true;
    }

    /// <summary>
    /// Replaces the disk of a node whose daemon has refused to start with a damaged store. Its peers cannot know of the
    /// damage, so their status only advises the start. The daemon's error message then names this remedy (scenario
    /// `a-node-that-refuses-its-damaged-store-returns-with-an-empty-one`).
    /// </summary>
    private bool TryReplaceDamagedDisks()
    {
        var damagedNodes = (_startedNodes - _nodesWithReplacedDisk)
            .Where(node => host.Facts.HasPower(node) && !host.Facts.IsUp(node) && host.Injector.IsStoreDamaged(node));
        if (damagedNodes.IsEmpty) return false;
        ReplaceDisks(NodeSet.Of(damagedNodes.Lowest), adviser: damagedNodes.Lowest);
        return true;
    }

    private void ReplaceDisks(NodeSet nodes, NodeId adviser)
    {
        _nodesWithReplacedDisk |= nodes;
        _rounds++;
        var names = Cluster.NamesOf(nodes);
        host.Report("remedy", adviser, $"advises an empty data directory for {names}, and an operator follows");
        world.Truth.OnFaultChanged();
        RunVerb(new DiskFault(NodeSelector.Of(nodes), DiskFaultKind.Replaced, SpanDistribution.Zero));
    }

    /// <summary>
    /// Chooses a remedy for a wait; null if none is left. Remedies that give up data or votes come last, and otherwise
    /// the least tried comes first. Ties are broken by a hash of the time, so that different seeds choose differently.
    /// </summary>
    private Advice? ChooseRemedy(AdvisedWait wait) => wait.Remedies
        .Where(each => CanApply(each) && _attempts.GetValueOrDefault(each) < MaxAttempts).Index()
        .OrderBy(each => GivesUpDataOrVotes(each.Item))
        .ThenBy(each => _attempts.GetValueOrDefault(each.Item))
        .ThenBy(each => StableHash.Mix((ulong)world.Simulation.Now, (ulong)each.Index))
        .Select(each => each.Item).FirstOrDefault();

    private static bool GivesUpDataOrVotes(Advice advice) =>
        advice is { Kind: AdviceKind.Recover } or { Action: OperatorAction.ForcePromote };

    /// <summary>Whether the node's machine is off, or has booted without its daemon being up.</summary>
    private bool CanStart(NodeId node) =>
        (!host.Facts.IsUp(node) && host.Injector.HasBooted(node)) || !host.Facts.HasPower(node);

    /// <summary>
    /// Whether the simulated operator can carry out the advice. It neither investigates (<c>Inquiry</c>) nor grants
    /// tickets. A start needs a node that is down, and an operator command (<c>Order</c>) needs an existing subject.
    /// </summary>
    private bool CanApply(Advice advice) => advice.Kind switch
    {
        AdviceKind.Inquiry or AdviceKind.Grant => false,
        AdviceKind.Start => !FindNodes(advice).Where(node => CanStart(node)).IsEmpty,
        AdviceKind.Order => FindSubjectIndex(advice) >= 0,
        _ => true,
    };

    private void ApplyRemedy(Advice advice, NodeId statusNode)
    {
        var nodes = FindNodes(advice);
        switch (advice.Kind)
        {
            case AdviceKind.Start:
                _startedNodes += nodes.Lowest;
                Restart.PowerOnOrStart(host, nodes.Lowest);
                break;
            case AdviceKind.Fence:
                RunVerb(new FenceByOperator(NodeSelector.Of(nodes)));
                break;
            case AdviceKind.Confirm:
                foreach (var node in nodes.Where(host.Facts.HasPower))
                    host.Injector.CutPower(node, "is switched off by an operator");
                // This verb is not executed. It only tells the checkers what the next line does.
                grantExemption(new FenceConfirm(NodeSelector.Of(nodes), ConfirmationBasis.PowerOff));
                new OperatorFenceRequest(host, nodes.Lowest, isConfirmation: true).Send(statusNode);
                break;
            case AdviceKind.Recover:
                foreach (var node in nodes.Where(host.Facts.HasPower))
                    host.Injector.CutPower(node, "is switched off by an operator");
                RunVerb(new Recover(NodeSelector.Of(NodeSet.Of(ChooseRecoveryNode(statusNode)))));
                break;
            case AdviceKind.Arm:
                RunVerb(new EditCluster("property set fencing-disarmed=false"));
                break;
            case AdviceKind.Cancel or AdviceKind.Undo:
                // The verb's second argument is the goal of the database's procedure: null cancels that procedure.
                RunVerb(new DatabaseVerb(
                    Cluster.FindResource(advice.Subject),
                    advice.Kind == AdviceKind.Undo ? new(DatabaseTask.Undo) : null));
                break;
            case AdviceKind.Edit:
                RunVerb(new EditCluster(advice.Subject));
                break;
            default:
                GiveCommand(advice, nodes);
                break;
        }
    }

    /// <summary>
    /// Chooses the node on which to run the recovery. A newcomer, which is a node with a new disk, refuses a recovery
    /// and refers the operator to a node that has had quorum.
    /// </summary>
    private NodeId ChooseRecoveryNode(NodeId statusNode)
    {
        if (host.Facts.ViewOf(statusNode) is not { } view || !view.Newcomers.Contains(statusNode)) return statusNode;
        var establishedMembers = view.Nodes - view.Newcomers;
        return establishedMembers.IsEmpty ? statusNode : establishedMembers.Lowest;
    }

    private void GiveCommand(Advice advice, NodeSet nodes)
    {
        var subject = FindSubjectIndex(advice);
        if (advice.Action == OperatorAction.ForcePromote)
        {
            RunVerb(new Switchover(advice.Action, subject, NodeSelector.Of(nodes)));
            return;
        }

        // The operator repairs the cause of a failure before clearing it.
        if (advice.Action is OperatorAction.Cleanup or OperatorAction.Refresh)
            foreach (var node in world.Nodes)
                node.Agents.Faults.Repair(subject);
        if (!advice.StopByHand.IsEmpty)
            RunVerb(new ManualResourceAction(subject, NodeSelector.Of(advice.StopByHand), ManualAction.Stop));
        host.Injector.SendCommand(advice.Action, nodes.IsEmpty ? default : nodes.Lowest, subject);
    }

    private void RunVerb(DirectVerb verb)
    {
        grantExemption(verb);
        verb.Execute(host);
    }

    private NodeSet FindNodes(Advice advice) =>
        Cluster.AllNodes.Where(node => advice.Nodes.Split(',').Contains(Cluster.NameOf(node)));

    /// <summary>
    /// The index of the resource or group that the command takes; negative if the cluster has none of that name. A
    /// command about a node needs no index, and gets 0. For a command about a resource, a group stands for its first
    /// member.
    /// </summary>
    private int FindSubjectIndex(Advice advice) => OperatorActionKind.Of(advice.Action).Subject switch
    {
        OperatorSubject.Node => 0,
        OperatorSubject.Resource => FindResourceOrFirstMember(advice.Subject),
        _ => Cluster.FindGroupWith(advice.Subject),
    };

    private int FindResourceOrFirstMember(string id)
    {
        var resource = Cluster.FindResource(id);
        if (resource >= 0) return resource;
        var group = Cluster.FindGroup(id);
        return group >= 0 ? Cluster.Groups[group].Members[0].Index : -1;
    }
}
