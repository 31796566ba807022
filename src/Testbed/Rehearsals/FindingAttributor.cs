using System.Xml.Linq;
using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Pacemaker;
using Ocf.Resources;
using Ocf.Scenarios;
using static Ocf.Pacemaker.ClusterFiles;

namespace Ocf.TestbedCli;

/// <summary>
/// Decides whether a finding of a rehearsal applies to the original Pacemaker cluster too, or only to its import into
/// Ocf.
/// </summary>
/// <remarks>
/// A finding is an outage, a slow recovery or a violated invariant that the rehearsal saw in Ocf. Pacemaker is not
/// simulated, so each answer needs evidence from its configuration (the CIB). There are three answers:
/// <list type="bullet">
/// <item>Both: the two stacks share the rule behind the finding, and the import changed nothing that it reads.</item>
/// <item>Only Ocf: the CIB has a setting with which Pacemaker avoids the finding.</item>
/// <item>Undecided: anything else.</item>
/// </list>
/// The import leaves a "remark" for each thing that it changed or assumed. The <c>UndecidedIf…</c> methods return null
/// if no remark matters, so <c>UndecidedIf…() ?? Both(…)</c> reads "both, unless the import differs".
/// </remarks>
internal sealed class FindingAttributor(PacemakerOrigin origin, RehearsedCluster cluster)
{
    private const string TimingReason = "it depends on the timing of events, and only Ocf's is simulated";
    private const string PromotionReason = "in Pacemaker it depends on which instance is promoted";
    private const string SameResponseReason = "Pacemaker handles a failed resource by the same settings";

    private readonly PacemakerPlacement _pacemakerPlacement = new(origin, cluster);
    private readonly ClusterFiles _pacemakerFiles = origin.Files;
    private readonly ClusterConfiguration _imported = cluster.Original;

    /// <summary>
    /// Attributes the worst outage of a row (one fault on one service), by the rule that fits its cause.
    /// </summary>
    /// <param name="remedy">The remedy that helps; null if none does.</param>
    public Attribution Attribute(RehearsalRow row, Remedy? remedy) => row.WorstOutage switch
    {
        _ when origin.HasOmittedCommands => Undecided(PacemakerOrigin.OmittedCommandReason),
        { BlamedViolation: { } violation } => AttributeViolation(violation.Promise),
        // The service came back (cause None) after a resource was killed, so the finding is that this took long.
        { Cause: OutageCause.None } when row.Fault.IsDeath => AttributeSlowMonitor(row),
        { Cause: OutageCause.Recurs or OutageCause.NeverRan } => Undecided(TimingReason),
        { Cause: OutageCause.NotStarted } when AttributeResourceFailure(row, remedy) is { } attribution => attribution,
        // The remaining rules need all nodes, devices and constraints, which a partial input may lack.
        _ when origin.IsPartial => Undecided(PacemakerOrigin.PartialInputReason),
        // No outage was measured, because the service did not run in any of the runs.
        null => AttributeNeverStarted(row.Service),
        // The service came back after another fault, so the finding is that the fencing took long.
        { Cause: OutageCause.None } => AttributeSlowFencing(remedy),
        { Cause: OutageCause.Unfenced } => AttributeUnfenced(row),
        { Cause: OutageCause.NoQuorum } when !_imported.Quorum.TwoNode => AttributeQuorumLoss(row, remedy),
        { Cause: OutageCause.NoQuorum or OutageCause.NoNode or OutageCause.LostRace } => AttributeFenceRace(row),
        var outage => AttributePlacement(outage),
    };

    /// <summary>
    /// Attributes a failure under random faults. An outage applies to both stacks only if its remedy changes nothing
    /// but the monitoring and failure handling of resources, which Pacemaker configures in the same way.
    /// </summary>
    public Attribution Attribute(SwarmFailure failure, Remedy? remedy)
    {
        if (failure.Broken is { } broken) return AttributeViolation(broken);
        if (failure.Service is not { } service || remedy is null) return Undecided(TimingReason);
        var fixesOnlyFailureHandling =
            remedy.Fixes.All(each => each is Fix.Monitor or Fix.SetOnFail or Fix.FailureTimeout);
        if (!fixesOnlyFailureHandling) return Undecided(TimingReason);
        return UndecidedIfChanged(origin.FindPlacementRemark(service.Dependencies)) ?? Both(SameResponseReason);
    }

    private static Attribution Both(string reason) => new(FindingOwner.Both, reason);

    private static Attribution OnlyOcf(string reason) => new(FindingOwner.OnlyOcf, reason);

    private static Attribution Undecided(string reason) => new(FindingOwner.Undecided, reason);

    private static Attribution? UndecidedIfChanged(ImportRemark? remark)
    {
        if (remark is null) return null;
        var kind = remark.IsAssumption ? "an assumption" : "a change";
        return Undecided($"the import made {kind} that may matter ({remark.What})");
    }

    /// <summary>Attributes a violation. S1 and S2 are the invariants that forbid a second copy of a resource.</summary>
    private Attribution AttributeViolation(Promise broken) =>
        broken.Id is "S1" or "S2" && !_imported.Properties.FencingEnabled
            ? Both("without fencing Pacemaker takes a silent node for stopped")
            : Undecided(TimingReason);

    private Attribution AttributeSlowFencing(Remedy? remedy)
    {
        // If a shorter token alone is the remedy, the delay comes from Ocf's watchdog wait, which grows with the token.
        if (remedy?.Fixes is [Fix.ShortenToken] && origin.WatchdogWait is { } wait)
            return OnlyOcf($"Pacemaker waits {HumanFormat.ExactDuration(wait)}, and Ocf needs "
                + $"{HumanFormat.ExactDuration(_imported.Fencing[0].Timeout)} with Corosync's token");
        return UndecidedIfFencingDiffers() ?? UndecidedIfOrderDiffers()
            ?? Both("Pacemaker tries one device after another");
    }

    /// <summary>Attributes a slow recovery of the "victim", the member resource that the fault has killed.</summary>
    private Attribution AttributeSlowMonitor(RehearsalRow row) =>
        origin.PrimitiveOf(row.Service.Victims.First().Id) switch
        {
            // The CIB has no such resource, so the import has created it.
            null => Undecided("the import has chosen this monitor"),
            var victim when origin.MonitorsOf(victim).Any(origin.IsGuess) =>
                Undecided("the interval is assumed, because pcs takes it from the agent"),
            var victim when origin.IsPromotable(victim) && !origin.ServingMonitorsOf(victim).Any() =>
                Both("there it is worse, because no monitor has the promoted role and the death is never noticed"),
            _ => Both("the interval is the same"),
        };

    private Attribution AttributeUnfenced(RehearsalRow row)
    {
        if (HasRequiresValue(row.Service, "quorum", "nothing"))
            return OnlyOcf("Pacemaker obeys 'requires' and recovers it without fencing");
        var hasUnimportedWatchdogInPair = origin.WatchdogWait is not null && _imported.Quorum.TwoNode
            && !_imported.Fencing.Any(each => each.IsWatchdog);
        if (hasUnimportedWatchdogInPair)
            return Undecided("Pacemaker may rely on SBD's watchdog, which is unsafe with two_node: both keep quorum");
        return UndecidedIfFencingDiffers()
            ?? Both("Pacemaker has the same devices, and waits for a confirmed fencing too");
    }

    /// <summary>
    /// Attributes an outage that is caused by lost quorum. With <c>no-quorum-policy=ignore</c> Pacemaker needs no
    /// quorum, but it recovers only if a device confirms that the lost node is off.
    /// </summary>
    private Attribution AttributeQuorumLoss(RehearsalRow row, Remedy? remedy)
    {
        const string IgnoreReason = "with no-quorum-policy=ignore Pacemaker fences and recovers without quorum";
        if (HasRequiresValue(row.Service, "nothing"))
            return OnlyOcf("Pacemaker obeys 'requires' and runs it without quorum");
        if (origin.Option("no-quorum-policy") != "ignore")
            return UndecidedIfQuorumDiffers() ?? Both("Corosync counts the same votes");
        // Pacemaker's devices are assumed to confirm the fencing in two cases: only the network has failed, or Ocf's
        // remedy works without a further device.
        var isNetworkFault = row.Fault.Name is "network" or "split";
        var remedyNeedsNoDevice =
            remedy is not null && !remedy.Fixes.Any(each => each is Fix.AddPowerSwitch or Fix.AddWatchdogs);
        var canFence = isNetworkFault || remedyNeedsNoDevice;
        return canFence
            ? OnlyOcf(IgnoreReason)
            : Undecided($"{IgnoreReason}, but only if a device confirms the fencing");
    }

    /// <summary>
    /// Attributes an outage in which no usable node is left. In a pair that is usually the result of a fence race, in
    /// which both nodes keep quorum and try to fence each other.
    /// </summary>
    private Attribution AttributeFenceRace(RehearsalRow row)
    {
        if (_imported.AllNodes.Count == 1) return Both("it has one node");
        if (UndecidedIfQuorumDiffers() is { } changed) return changed;
        if (!_imported.Quorum.TwoNode) return Undecided(TimingReason);
        if (row.WorstOutage?.Cause == OutageCause.LostRace)
            return Both("with two_node the unplugged node keeps quorum, and can win the fence race through the disk");
        var hasDelay = _imported.Properties.PriorityFencingDelay > TimeSpan.Zero
            || _imported.Fencing.Any(each => each.LongestDelay + each.AgentDelay > TimeSpan.Zero);
        if (hasDelay || row.Fault.Name is not ("split" or "network")) return Undecided(TimingReason);
        return UndecidedIfFencingDiffers() ?? Both("both nodes keep quorum, and no delay decides the fence race");
    }

    /// <summary>Attributes an outage that the response to a failed resource causes; null for any other.</summary>
    private Attribution? AttributeResourceFailure(RehearsalRow row, Remedy? remedy)
    {
        var member = row.Fault.TargetsIn(row.Service).First();
        // If the CIB lacks the resource, an empty element stands in for it.
        var primitive = origin.PrimitiveOf(member.Id) ?? new XElement("primitive");
        var stopOperations =
            _pacemakerFiles.GetOperations(primitive).Where(each => GetAttribute(each, "name") == "stop");
        // The fault "stop" makes the member's stop fail, "death" kills it, and "route" cuts its node off from clients.
        return (row.Fault.Name, member) switch
        {
            ("stop", _) when stopOperations.Any(each => GetAttribute(each, "on-fail") == "ignore") =>
                OnlyOcf($"Pacemaker ignores the failed stop of {IdOf(primitive)}, at the risk of a second copy"),
            ("stop", { OnFail.Stop: OnFail.Block }) => BothUnlessChanged("Pacemaker obeys on-fail=block too"),
            ("stop", _) when !_imported.Properties.FencingEnabled =>
                BothUnlessChanged("without fencing Pacemaker blocks after a failed stop too"),
            ("death", { IsWatched: false }) =>
                origin.FindRemark(ImportImpact.Operation, primitive.Equals) is { IsAssumption: true }
                    ? Undecided("it is assumed to have no monitor")
                    : Both("Pacemaker learns of a death only from a monitor"),
            ("death", { OnFail.Monitor: OnFail.Ignore or OnFail.Block or OnFail.Stop }) =>
                BothUnlessChanged("Pacemaker obeys the same on-fail"),
            ("death", _) when remedy is not null => BothUnlessChanged(SameResponseReason),
            ("route", _) => BothUnlessChanged("Pacemaker adds up the same scores"),
            _ => null,
        };

        Attribution BothUnlessChanged(string reason) =>
            UndecidedIfChanged(origin.FindPlacementRemark([row.Service])) ?? Both(reason);
    }

    /// <summary>Attributes a service that never ran in Ocf, by planning its start with Pacemaker's rules.</summary>
    private Attribution AttributeNeverStarted(RehearsedService service)
    {
        if (_pacemakerPlacement.StartsOn(service, _imported.AllNodes))
            return OnlyOcf("by Pacemaker's rules your configuration starts it"
                + (origin.FindPlacementRemark(service.Dependencies) is { } remark ? $", but {remark.What}" : ""));
        if (new Bans(cluster.Cluster).AllowedNodes(service).IsEmpty)
            return UndecidedIfChanged(origin.FindPlacementRemark(service.Dependencies))
                ?? Both("Pacemaker obeys the same constraints");
        // MayStart also tries each node as the only one that can be promoted, whereas Starts scores all nodes alike.
        if (_pacemakerPlacement.MayStart(service, _imported.AllNodes)) return Undecided(PromotionReason);
        // FixedFacts.Decide is true of a rule that reads only a node's name or kind. Any other rule is dynamic.
        var hasDynamicRules = _imported.Locations.Any(each => !each.Rules.All(FixedFacts.Decide)
            && each.Resources.Any(id => service.Dependencies.Any(need => need.ContainsResource(id))));
        if (hasDynamicRules) return Undecided("its rules read values that may be different on your nodes");
        return UndecidedIfChanged(origin.FindPlacementRemark(service.Dependencies))
            ?? Both("by Pacemaker's rules it does not start either");
    }

    /// <summary>
    /// Attributes an outage by planning with Pacemaker's rules on the nodes that the fault has left.
    /// </summary>
    private Attribution AttributePlacement(Outage outage)
    {
        var service = outage.Service;
        var isConfined = outage.Cause == OutageCause.Confined;
        var remark = origin.FindPlacementRemark(service.Dependencies);
        var mayStart = _pacemakerPlacement.MayStart(service, outage.RemainingNodes);
        if (!mayStart)
        {
            // Pacemaker would leave the service down too. That counts only if the loss of nodes is the reason: either
            // the service does start when all nodes are up, or the constraints exclude the remaining nodes ("confined")
            // and the import has not changed those constraints.
            var isConfinedInCibToo = isConfined && remark is null;
            if (_pacemakerPlacement.StartsOn(service, _imported.AllNodes) || isConfinedInCibToo)
                return Both("by Pacemaker's rules none of the remaining nodes may run it either");
        }

        return UndecidedIfChanged(remark) ?? Undecided("no setting that both have explains it");
    }

    /// <summary>
    /// Returns whether the meta attribute <c>requires</c> has one of the given values, for every resource of the
    /// service and of its dependencies.
    /// </summary>
    private bool HasRequiresValue(RehearsedService service, params string[] values) =>
        service.Dependencies.SelectMany(each => each.Members).All(member =>
            origin.PrimitiveOf(member.Id) is { } primitive
                && values.Contains(_pacemakerFiles.FindMetaValue(primitive, "requires")));

    /// <summary>
    /// Returns "undecided" if the import changed the fencing, else null. Changes to a poison pill or a watchdog are
    /// ignored, because another delay or a longer wait does not change whether such a device confirms the fencing.
    /// </summary>
    private Attribution? UndecidedIfFencingDiffers()
    {
        var enabledDevices = _pacemakerFiles.FenceDevices
            .Where(each => _pacemakerFiles.FindMetaValue(each, "target-role") is not ("Stopped" or "stopped")).ToList();
        if (enabledDevices.Find(each => FindImported(each) is null) is { } missing)
            return Undecided($"Pacemaker also has the fence device {IdOf(missing)}, which the import has left out");
        var remark = origin.FindRemark(ImportImpact.Fencing, each =>
            each.Name == "fencing-level"
                || (enabledDevices.Contains(each) && FindImported(each) is { IsWatchdog: false }));
        return UndecidedIfChanged(remark);

        FencingDevice? FindImported(XElement device) =>
            _imported.Fencing.FirstOrDefault(each => each.Id == NameSanitizer.Sanitize(IdOf(device)));
    }

    /// <summary>Returns "undecided" if Pacemaker may try the devices in another order, else null.</summary>
    private Attribution? UndecidedIfOrderDiffers()
    {
        // Pacemaker 2.1.5 may time out before it uses the watchdog, even if that has a fencing level of its own.
        if (_imported.Fencing.Any(each => each.Agent == FencingDevice.WatchdogAgent))
            return Undecided("Ocf turns to the watchdog when a device fails, and Pacemaker may never do so");
        // A level that is not in the topology is implicit: a node without configured levels gets one for each device.
        var hasSeveralImplicitLevels = _imported.AllNodes.Select(_imported.LevelsOf)
            .Any(levels => levels.Except(_imported.Topology).Count() > 1);
        if (hasSeveralImplicitLevels)
            return Undecided("without fencing levels Pacemaker may try the devices in another order");
        return null;
    }

    private Attribution? UndecidedIfQuorumDiffers()
    {
        if (_pacemakerFiles.Corosync is null) return Undecided("the votes are assumed, so name corosync.conf too");
        if (_imported.Quorum.Device is not null)
            return Undecided("an arbiter of Ocf stands in for corosync-qnetd here");
        if (_imported.Quorum.LastManStanding is not null)
            return Undecided("Ocf's last-man-standing differs from Corosync's");
        return UndecidedIfChanged(origin.Imported.Remarks.FirstOrDefault(each => each.Impact == ImportImpact.Quorum));
    }
}
