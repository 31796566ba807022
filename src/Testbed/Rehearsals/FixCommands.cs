using System.Xml.Linq;
using Ocf.Pacemaker;
using static Ocf.TestbedCli.PacemakerScript;
using static Ocf.Pacemaker.ClusterFiles;

namespace Ocf.TestbedCli;

/// <summary>
/// Translates one remedy of a rehearsal into the commands that make the same change in the Pacemaker cluster from which
/// the rehearsed cluster was imported. A remedy consists of one or more fixes.
/// </summary>
/// <remarks>
/// The administrator uses either pcs or crmsh. A call of <c>_script.Add</c> with two texts gives the command for each
/// tool, and only one of them is printed. A text that begins with '#' is an instruction for the administrator.
/// </remarks>
internal sealed class FixCommands(PacemakerOrigin origin)
{
    private readonly PacemakerScript _script = new(origin);
    private readonly ClusterFiles _files = origin.Files;

    /// <summary>Whether the cluster has a quorum device, or an earlier fix of this remedy has added one.</summary>
    private bool _hasArbiter = origin.Cluster.Quorum.Device is not null;

    private string PowerAgent => Platform.PowerAgentOf(origin.Cluster);

    /// <summary>
    /// Returns the commands for the fixes. A new device comes first, because Pacemaker starts nothing while fencing is
    /// enabled without a device.
    /// </summary>
    public IReadOnlyList<string> Translate(IEnumerable<Fix> fixes)
    {
        // False sorts before true, so AddPowerSwitch comes first.
        foreach (var fix in fixes.OrderBy(each => each is not Fix.AddPowerSwitch)) WriteCommandsFor(fix);
        return _script.Lines;
    }

    private void WriteCommandsFor(Fix fix)
    {
        switch (fix)
        {
            case Fix.EnableFencing:
                _script.SetProperty("stonith-enabled", "true");
                break;
            case Fix.StartupFencing:
                _script.SetProperty("startup-fencing", "true");
                break;
            case Fix.SynchronousReplication(var id) when origin.PrimitiveOf(id) is { } primitive:
                _script.Add(
                    $"pcs resource update {IdOf(primitive)} rep_mode=sync",
                    $"crm resource param {IdOf(primitive)} set rep_mode sync");
                break;
            case Fix.FenceByPower:
                _script.Add($"# replace the storage devices by one that cuts the power, such as {PowerAgent}");
                break;
            case Fix.AddPowerSwitch:
                AddPowerSwitch();
                break;
            case Fix.AddWatchdogs(var timeout):
                AddWatchdogs(timeout);
                break;
            case Fix.AddArbiter:
                AddArbiter();
                break;
            case Fix.AddTicketArbiters:
                _script.Add($"# add arbitrators to booth.conf");
                break;
            case Fix.TwoNode or Fix.WaitForAll:
                SetQuorumFlag(fix is Fix.TwoNode ? "two_node" : "wait_for_all");
                break;
            case Fix.EqualVotes:
                _script.Add($"# with the cluster stopped, remove each quorum_votes from corosync.conf, then:");
                _script.Add($"pcs cluster sync", $"crm corosync push");
                break;
            case Fix.Delay delay when origin.PrimitiveOf(delay.Device) is { } device:
                SetFencingDelay(device, delay);
                break;
            case Fix.DeviceTimeout(var id, var time) when origin.PrimitiveOf(id) is { } device:
                _script.SetParameter(device, "pcmk_reboot_timeout", Seconds(time));
                _script.SetParameter(device, "pcmk_off_timeout", Seconds(time));
                break;
            case Fix.Monitor(var id) when origin.PrimitiveOf(id) is { } primitive:
                _script.SetMonitor(primitive, Remedies.DefaultMonitor);
                break;
            case Fix.Monitor(var id):
                _script.Add($"# Pacemaker itself defines the monitor of {id}, a part of a bundle");
                break;
            case Fix.SetOnFail response when origin.PrimitiveOf(response.Resource) is { } primitive:
                SetOnFail(primitive, response);
                break;
            case Fix.FailureTimeout(var id) when origin.PrimitiveOf(id) is { } primitive:
                _script.SetMeta(primitive, "failure-timeout", Seconds(Remedies.DefaultFailureTimeout));
                break;
            case Fix.Unban unban:
                RemoveBans(unban);
                break;
            case Fix.Admit admit:
                AllowOnNodes(admit);
                break;
        }
    }

    /// <summary>
    /// Writes the commands that create a fence device: a switched power distribution unit (PDU), or the agent of the
    /// cluster's cloud. The words in capitals are placeholders for the administrator to fill in.
    /// </summary>
    private void AddPowerSwitch()
    {
        var isPdu = PowerAgent == Platform.PduAgent;
        var id = MakeUniqueId(isPdu ? "fence-pdu" : "fence-cloud");
        var port = isPdu ? "OUTLET" : "INSTANCE";
        var ports = origin.Cluster.AllNodes.Select(node => $"{origin.NameOf(node)}:{port}{node.Index + 1}");
        string[] access = isPdu ? ["ip=PDU_ADDRESS", "community=COMMUNITY"] : [];
        string[] parameters = [.. access, $"pcmk_host_map={string.Join(';', ports)}"];
        if (isPdu) _script.Add($"# fill in PDU_ADDRESS, COMMUNITY and each OUTLET");
        else _script.Add($"# fill in each INSTANCE, and add the region and credentials that {PowerAgent} needs");
        // A partial input lists no nodes, so the import has had to assume them.
        if (origin.IsPartial) _script.Add($"# the nodes are assumed: write yours, and a delay only if they are two");
        var canNodesFenceEachOther = Remedies.HasUndecidedFenceRace(origin.Cluster);
        if (canNodesFenceEachOther)
        {
            _script.Add($"# the delay keeps the two nodes from fencing each other; it needs Pacemaker 2.1.2 or later");
            var first = origin.NameOf(origin.Cluster.MemberNodes.Lowest);
            parameters = [.. parameters, $"pcmk_delay_base={first}:{Seconds(Remedies.DefaultDelay)}"];
        }

        _script.Add(
            $"pcs stonith create {id} {PowerAgent} {parameters}",
            $"crm configure primitive {id} stonith:{PowerAgent} params {parameters} op monitor interval=60s");
        if (_files.FenceDevices.Any()) AddLastLevel(id);
    }

    /// <summary>
    /// Adds the device as the last fencing level of every node. Once a node has levels, Pacemaker uses no device
    /// outside them. So a node that had no levels first gets one for each of its existing devices.
    /// </summary>
    private void AddLastLevel(string id)
    {
        var cluster = origin.Cluster;
        var existingLevels = _files.Configuration.Descendants("fencing-level").Select(each =>
            (Target: TargetOf(each), Index: CibValue.ParseCount(GetAttribute(each, "index")) ?? 1,
                Devices: GetAttribute(each, "devices")))
            .ToList();
        // Each target that has levels (a node, a name pattern or an attribute) gets one more after its highest.
        var newLevels = existingLevels.GroupBy(each => each.Target)
            .Select(levelsOfTarget =>
                (Target: levelsOfTarget.Key, Index: levelsOfTarget.Max(each => each.Index) + 1, Devices: id)).ToList();
        foreach (var node in cluster.AllNodes)
        {
            // crmsh writes a node as "NAME:", as in TargetOf.
            var target = origin.NameOf(node) + (origin.UsesCrm ? ":" : "");
            var hasLevels = cluster.Topology.Any(each => each.Target == node)
                || existingLevels.Exists(level => level.Target == target);
            if (hasLevels) continue;
            // Skip only the devices that are known not to fence this node. Pacemaker still has the devices that the
            // import has left out.
            var devicesOfOtherNodes =
                cluster.Fencing.Where(each => !each.Targets.Contains(node)).Select(each => each.Id);
            var devices = _files.FenceDevices.Select(IdOf)
                .Where(each => !devicesOfOtherNodes.Contains(NameSanitizer.Sanitize(each)));
            // Give each of these devices a level of its own, counted from 1. The new device gets the last level.
            newLevels.AddRange(devices.Append(id).Select((device, i) => (target, i + 1, device)));
        }

        if (!origin.UsesCrm)
        {
            newLevels.ForEach(each => _script.Add($"pcs stonith level add {each.Index} {each.Target} {each.Devices}"));
            return;
        }

        // crmsh takes the whole topology at once: each target, followed by the devices of its levels in order.
        var topology = existingLevels.Concat(newLevels).OrderBy(each => each.Index)
            .GroupBy(each => each.Target, each => each.Devices)
            .SelectMany(levelsOfTarget => levelsOfTarget.Prepend(levelsOfTarget.Key));
        if (existingLevels.Count == 0) _script.Add($"crm configure fencing_topology {topology}");
        else _script.Add($"echo fencing_topology {topology} | crm configure load update -");
    }

    /// <summary>Returns the target of a fencing level in the syntax of the administrator's tool.</summary>
    private string TargetOf(XElement level)
    {
        if (GetAttribute(level, "target") is [_, ..] node) return node + (origin.UsesCrm ? ":" : "");
        if (GetAttribute(level, "target-pattern") is [_, ..] pattern)
            return (origin.UsesCrm ? "pattern:" : "regexp%") + pattern;
        var prefix = origin.UsesCrm ? "attr:" : "attrib%";
        return $"{prefix}{GetAttribute(level, "target-attribute")}={GetAttribute(level, "target-value")}";
    }

    /// <summary>
    /// Writes the commands that enable SBD, Pacemaker's watchdog daemon. A quorum device may hold up Corosync for 30 s
    /// (<c>sync_timeout</c>), so with such a device SBD's timeout must be longer than that. Pacemaker must wait at
    /// least twice as long as SBD.
    /// </summary>
    private void AddWatchdogs(TimeSpan timeout)
    {
        var seconds = _hasArbiter ? 35 : 15;
        _script.Add($"pcs stonith sbd enable SBD_WATCHDOG_TIMEOUT={seconds}", $"crm cluster init sbd --enable-sbd");
        _script.Add($"# restart the cluster, and go on only if every node runs sbd with a timeout of {seconds} s:");
        _script.SetProperty("stonith-watchdog-timeout", $"{Math.Max(2 * seconds, (long)timeout.TotalSeconds)}s");
        if (!_files.FenceDevices.Any()) return;
        _script.Add($"# Pacemaker turns to the watchdog after a failed device only if fence_watchdog is a later level");
        _script.Add($"# add that level and test it: Pacemaker 2.1.5 may time out before the watchdog's wait ends");
    }

    private void AddArbiter()
    {
        _hasArbiter = true;
        if (origin.Cluster.Quorum.HasRules)
            _script.Add($"# first remove auto_tie_breaker and last_man_standing from corosync.conf");
        _script.Add($"# QNETD_HOST is a machine outside the cluster that runs corosync-qnetd");
        _script.Add(
            $"pcs quorum device add model net host=QNETD_HOST algorithm=ffsplit",
            $"crm cluster init qdevice --qnetd-hostname QNETD_HOST");
    }

    /// <summary>
    /// Sets a quorum flag in corosync.conf. With pcs, <c>two_node</c> needs a manual edit, because there is no command
    /// for it.
    /// </summary>
    private void SetQuorumFlag(string key)
    {
        // A partial input lists no nodes, so the import has had to assume them.
        if (origin.IsPartial) _script.Add($"# the nodes are assumed: do this only if they are two");
        _script.Add($"# with the cluster stopped:");
        if (origin.UsesCrm) _script.Add($"crm corosync set quorum.{key} 1 && crm corosync push");
        else if (key == "wait_for_all") _script.Add($"pcs quorum update {key}=1");
        else _script.Add($"pcs cluster sync  # after writing {key}: 1 under quorum in corosync.conf");
    }

    /// <summary>
    /// Sets a fixed fencing delay. It removes <c>pcmk_delay_max</c>, which would cap that delay and add a random one
    /// for the other node.
    /// </summary>
    private void SetFencingDelay(XElement device, Fix.Delay delay)
    {
        var isShared = origin.Cluster.Fencing.Any(each => each.Id == delay.Device && each.Targets.Count > 1);
        if (isShared) _script.Add($"# a delay for one node needs Pacemaker 2.1.2 or later");
        // On a device that fences several nodes, "NODE:DELAY" limits the delay to the node that should survive.
        var nodePrefix = isShared ? $"{origin.NameOf(delay.Winner)}:" : "";
        _script.SetParameter(device, "pcmk_delay_base", nodePrefix + Seconds(delay.Time));
        if (_files.FindParameterValue(device, "pcmk_delay_max") is not null)
            _script.SetParameter(device, "pcmk_delay_max", null);
    }

    /// <summary>Sets <c>on-fail</c> on each operation of the action, and adds an operation if there is none.</summary>
    private void SetOnFail(XElement primitive, Fix.SetOnFail response)
    {
        var value = $"{response.OnFail}".ToLowerInvariant();
        var defaultOperation =
            new XElement("op", new XAttribute("name", response.Action), new XAttribute("interval", "0s"));
        var operations = _files.GetOperations(primitive).Where(each => GetAttribute(each, "name") == response.Action);
        var operationsToChange =
            operations.DefaultIfEmpty(defaultOperation).Where(each => GetAttribute(each, "on-fail") != value);
        foreach (var operation in operationsToChange) _script.UpdateOperation(primitive, operation, "on-fail", value);
    }

    /// <summary>
    /// Removes the bans of a service. A constraint that has other resources or further rules is edited instead of
    /// deleted. A ban that is left over from a manual move is removed with the tool's <c>clear</c> command.
    /// </summary>
    private void RemoveBans(Fix.Unban unban)
    {
        var resourceIds = origin.PartsOf(unban.Service).Select(IdOf).ToList();
        foreach (var (ban, _) in origin.BansOf(unban.Service).Where(each => each.Nodes.Overlaps(unban.Nodes)))
        {
            var hasOtherEffects = ban.Rules.Count > 1
                || origin.Input.Locations.Any(each => each.Id == ban.Id && !each.Resources.All(resourceIds.Contains));
            if (hasOtherEffects)
                _script.Add(
                    $"pcs cluster edit scope=constraints  # and take the ban of {resourceIds[0]} out of {ban.Id}",
                    $"crm configure edit {ban.Id}  # and take the ban of {resourceIds[0]} out");
            else if (PacemakerOrigin.IsLeftover(ban)) _script.ClearBans(ban.Resources[0]);
            else _script.Add($"pcs constraint remove {ban.Id}", $"crm configure delete {ban.Id}");
        }
    }

    /// <summary>
    /// Allows a service on more nodes of an opt-in cluster, where it runs only with a positive score.
    /// </summary>
    private void AllowOnNodes(Fix.Admit admit)
    {
        // The first part is the service's outermost resource, such as its group or clone.
        foreach (var id in origin.PartsOf(admit.Service).Take(1).Select(IdOf))
        foreach (var node in admit.Nodes.Select(origin.NameOf))
            _script.Add(
                $"pcs constraint location {id} prefers {node}=1",
                $"crm configure location {MakeUniqueId($"{id}-on-{node}")} {id} 1: {node}");
    }

    private string MakeUniqueId(string id) =>
        _files.Configuration.Descendants().Any(each => IdOf(each) == id) ? MakeUniqueId($"{id}-2") : id;
}
