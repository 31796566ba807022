using System.Security.Cryptography;
using System.Text;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Translates a resource of the class <c>stonith</c> into a fence device, as pacemaker-fenced(7) describes its options.
/// </summary>
/// <remarks>
/// Terms used in this class:
/// <list type="bullet">
/// <item>A plug is the device's own name for a machine, such as a socket number.</item>
/// <item>The host map assigns a plug to each node, as in <c>n1:1;n2:2</c>.</item>
/// <item>A legacy agent is an old STONITH plug-in that a <c>fence_*</c> agent replaces.</item>
/// <item>A watchdog device is one whose target resets itself. That includes a poison pill (SBD).</item>
/// <item>The ledger collects the remarks that the import shows to the user.</item>
/// <item>
/// <c>Consume</c> reads a parameter and marks it as translated, and <c>Peek</c> only reads it. Given the name
/// <c>a|b</c>, both read <c>a</c> if that is set, and otherwise <c>b</c>.
/// </item>
/// </list>
/// </remarks>
/// <param name="resourcePath">The resource first, followed by the group and the clone that contain it, if any.</param>
internal sealed class DeviceImport(
    ResourceDefinition[] resourcePath, NodeImport nodes, ClusterConfiguration cluster, ImportLedger ledger)
{
    private const string HostList = "pcmk_host_list";
    private const string DelayBase = "pcmk_delay_base";
    private const string RebootAction = "pcmk_reboot_action";

    /// <summary>Agents that power the one machine at their address, whichever node they are asked to fence.</summary>
    private const string SingleMachineAgents =
        "fence_ipmilan* fence_ilo fence_ilo? fence_ilo*_ssh fence_ilo_mp fence_idrac fence_imm fence_redfish fence_rs? "
        + "fence_amt* fence_alom";

    // resourcePath[0] is the stonith resource itself.
    private readonly string _id = resourcePath[0].Id;

    /// <summary>How to replace the resource's agent, or null if it is not a legacy agent.</summary>
    private readonly LegacyAgent? _legacyAgent = LegacyAgent.Find(resourcePath[0].Type);
    private readonly Attributes _meta =
        new(ledger, resourcePath.Select(each => each.Meta)) { Impact = ImportImpact.Fencing };

    private readonly Attributes _parameters =
        new(ledger, resourcePath.Select(each => each.Parameters)) { Impact = ImportImpact.Fencing };

    /// <summary>Returns true for a reboot, false for a power-off, and null for any other action.</summary>
    public static bool? ParseIsReboot(string action) => action.ToLowerInvariant() switch
    {
        "reboot" => true,
        "off" or "poweroff" => false,
        _ => null,
    };

    /// <summary>Returns the fence device, or null if it is left out.</summary>
    /// <param name="isRebootRequested">Whether <c>stonith-action</c> asks for a reboot.</param>
    /// <param name="likelyTarget">The target to assume for a single-machine device that does not name its node.</param>
    /// <param name="sbd">Completes a watchdog or poison pill device.</param>
    public FencingDevice? Translate(bool isRebootRequested, NodeSet likelyTarget, SbdImport sbd)
    {
        var agent = SbdImport.UsesSbdDisk(resourcePath[0])
            ? FencingDevice.PoisonPillAgent
            : _legacyAgent?.Agent ?? resourcePath[0].Type;
        if (_meta.Consume("target-role", CibValue.ParseRole) == Role.Stopped) return Omit("it is disabled");
        if (!agent.StartsWith("fence_", StringComparison.Ordinal) || agent == "fence_legacy")
            return Omit($"no fence agent is known to replace {agent}; add a device with a fence_* agent");
        if (agent == FencingDevice.WatchdogAgent && cluster.Quorum.TwoNode)
            return Omit(SbdImport.TwoNodeWatchdogMessage);
        foreach (var operation in resourcePath[0].Operations)
            ledger.ReportOmitted(
                operation, ImportImpact.Cosmetic,
                $"the operation {operation.Name} of {_id} is left out: Ocf checks each device once a minute");

        // Create a bare device first, because the steps below depend on what kind of agent it has.
        var device = new FencingDevice(
            Index: 0, NameSanitizer.Sanitize(_id), agent, nodes.Ids, Parameters: [], Timeout: default, Delays: []);
        if (device.Id != _id)
            ledger.AddRemark(
                _id, ImportImpact.Cosmetic, $"{_id} is called {device.Id} here: {NameSanitizer.ExplainChange(_id)}");
        // A device that leaves the power on cuts storage or network. Ocf always unfences after such a device, so
        // provides=unfencing counts as translated.
        if (device.LeavesPower && _meta.Peek("provides") == "unfencing") _meta.Consume("provides");
        // A heuristic switches nothing. Its success lets the other devices of its fencing level act.
        if (device.IsHeuristic)
            ledger.AddRemark(
                _id, ImportImpact.Operation,
                $"the heuristic {_id} guards all devices of its level, also those that are listed before it, "
                + "but does not keep a node without quorum from fencing itself");

        // Fill in the device. The order matters, because later steps read what earlier steps have set.
        var hostMap = HostMap.Read(_parameters.Consume(HostMap.Parameter) ?? "");
        if (_legacyAgent is not null) hostMap = [.. _legacyAgent.ConsumeHosts(_parameters), .. hostMap];
        device = device with { Parameters = device.IsWatchdog ? [] : ImportParameters(device) };
        device = WithAction(device, isRebootRequested);
        device = device with { Targets = ImportTargets(device, hostMap, likelyTarget) };
        device = WithDelays(device);
        return device.IsWatchdog
            ? sbd.CompleteDevice(device, resourcePath[0], _parameters)
            : WithHostMap(device, hostMap);
    }

    private FencingDevice? Omit(string reason)
    {
        ledger.ReportOmitted(_id, ImportImpact.Fencing, $"the fence device {_id} is left out: {reason}");
        return null;
    }

    /// <summary>
    /// Consumes and returns the parameters that stay with the device. The host map and a standard reboot action are
    /// imported separately, and the agent parameters of a legacy agent are translated.
    /// </summary>
    private List<KeyValuePair<string, string>> ImportParameters(FencingDevice device)
    {
        var rules = new FenceParameters(device);
        var supportedNames = _parameters.Names.Where(StaysWithDevice);
        if (_legacyAgent is not null)
            ledger.AddRemark(
                _id, _legacyAgent.MissingSetup is null ? ImportImpact.Setup : ImportImpact.Fencing,
                $"{resourcePath[0].Type} of {_id} became {device.Agent}: "
                + $"{_legacyAgent.MissingSetup ?? "install and test that agent"}");
        return [.. _legacyAgent?.Translate(_parameters) ?? [], .. _parameters.ConsumeAll(supportedNames)];

        bool StaysWithDevice(string name)
        {
            if (name is HostMap.Parameter or "priority") return false;
            var value = _parameters.Peek(name) ?? "";
            // Only Pacemaker's own parameters carry over from a legacy agent. LegacyAgent.Translate handles the rest.
            if (rules.WhyIgnored(name, value) is not null) return false;
            if (_legacyAgent is not null && !name.StartsWith("pcmk_", StringComparison.Ordinal)) return false;
            var isStandardRebootAction = name == RebootAction && ParseRebootAction(value) is not null;
            return !isStandardRebootAction;
        }
    }

    /// <summary>
    /// Returns true for a reboot action, false for 'off' or the agent's own word for it, and null for any other custom
    /// action.
    /// </summary>
    private bool? ParseRebootAction(string action) =>
        ParseIsReboot(action) ?? (action == _parameters.Peek("pcmk_off_action") ? false : null);

    /// <summary>
    /// Sets whether the device reboots, and its timeout. Old configurations have <c>action</c> in place of
    /// <c>pcmk_reboot_action</c>.
    /// </summary>
    private FencingDevice WithAction(FencingDevice device, bool isRebootRequested)
    {
        // ImportParameters has kept the reboot action among the parameters only if it is a custom one.
        var hasCustomRebootAction = device.Parameters.Any(each => each.Key == RebootAction);

        // Only a device that switches power can reboot a node. A fabric device cuts storage or network instead.
        var isPowerSwitch = device is { IsWatchdog: false, IsKdump: false, IsHeuristic: false }
            && !new FenceAgent(device, FenceAbilities.Unknown).IsFabric;

        // A reboot is allowed unless the device's action is explicitly a power-off (false). Null means not set.
        var deviceAllowsReboot =
            hasCustomRebootAction || _parameters.Consume($"{RebootAction}|action", ParseRebootAction) != false;
        var timeoutNames = isRebootRequested && deviceAllowsReboot
            ? "pcmk_reboot_timeout|pcmk_off_timeout"
            : "pcmk_off_timeout|pcmk_reboot_timeout";
        return device with
        {
            Reboots = isRebootRequested && deviceAllowsReboot && isPowerSwitch,
            Timeout = _parameters.Consume(timeoutNames, CibValue.ParseTimeout) ?? cluster.Properties.FencingTimeout,
        };
    }

    /// <summary>Determines which nodes the device can fence, from its host list and host map.</summary>
    private NodeSet ImportTargets(
        FencingDevice device, IReadOnlyList<(string Node, string Plug)> hostMap, NodeSet likelyTarget)
    {
        var listedHosts = (_parameters.Consume(HostList) ?? "")
            .Split([' ', ',', ';', '\t', '\n'], StringSplitOptions.RemoveEmptyEntries);
        string[] namedHosts = [.. listedHosts.Concat(hostMap.Select(entry => entry.Node))];
        // The host list may also name plugs, so report only a name that is neither a node nor a plug.
        foreach (var name in namedHosts.Where(
            each => nodes.Find(each) is null && hostMap.All(entry => entry.Plug != each)))
            ledger.AddRemark(
                _id, ImportImpact.Fencing, $"the target {name} of {_id} is left out: no node has that name");
        // With pcmk_host_check=none, Pacemaker assumes that the device can fence any node.
        var fencesAll = _parameters.Consume<bool>("pcmk_host_check", ParseIsHostCheckOff) == true;

        // The device controls one machine if the plug is fixed, or if its agent knows only the machine at its address
        // and is not told to use the target as that address.
        var plug = new FenceParameters(device).FixedPlug;
        var usesTargetAsAddress = _parameters.Peek("port_as_ip|pcmk_host_argument") is not null;
        var controlsOneMachine =
            plug is not null || (Leftovers.Matches(SingleMachineAgents, device.Agent) && !usesTargetAsAddress);
        if (!controlsOneMachine)
        {
            if (namedHosts.Length == 0 && !fencesAll && !device.IsWatchdog)
                ledger.AddAssumption(
                    _id, ImportImpact.Fencing,
                    $"{_id} is assumed to fence all nodes: it has no host list, so Pacemaker asks the device; check "
                    + "'targets' with 'ocf fence device test'");
            return namedHosts.Length == 0 || fencesAll ? nodes.Ids : nodes.FindAll(namedHosts);
        }

        // Find the node of that one machine: from the host list or map, or else from the plug, or else by a guess.
        var targets = nodes.FindAll(listedHosts.Length > 0 ? listedHosts : namedHosts);
        if (targets.Count > 1 && (plug is null || hostMap.Count == 0))
            ledger.AddRemark(
                _id, ImportImpact.Fencing, $"{_id} switches one machine for several nodes: limit 'targets'");
        if (namedHosts.Length > 0) return targets;
        if (nodes.Find(plug) is { } node) return NodeSet.Of(node);

        // Use only the guessed target. If the device were allowed for any other node, it would switch the wrong machine
        // and still confirm the fencing.
        var remedy = likelyTarget.IsEmpty
            ? "write that into 'targets'"
            : $"check that it is {nodes.NameOf(likelyTarget.Lowest)}";
        ledger.AddAssumption(
            _id, ImportImpact.Fencing, $"{_id} switches one machine and does not name its node: " + remedy);
        return likelyTarget;
    }

    /// <summary>Returns whether a value of <c>pcmk_host_check</c> is 'none', or null if it is invalid.</summary>
    private static bool? ParseIsHostCheckOff(string check) =>
        check is "none" or "status" or "static-list" or "dynamic-list" ? check == "none" : null;

    /// <summary>
    /// Imports the delays. Pacemaker's delays are per target, and become a plain <c>delay</c> wherever that is
    /// equivalent.
    /// </summary>
    private FencingDevice WithDelays(FencingDevice device)
    {
        var delaysByTarget = new TimeSpan[nodes.All.Count];
        var maxDelay = _parameters.ConsumeDuration("pcmk_delay_max");
        var delayBaseText = _parameters.Consume(DelayBase) ?? "0";
        // The value is either a map from nodes to delays, or one delay for all targets, which gets the empty name.
        foreach (var (name, value) in delayBaseText.Contains(':') ? HostMap.Read(delayBaseText) : [("", delayBaseText)])
        {
            var isForAllTargets = name == "";
            var targets = isForAllTargets ? device.Targets : device.Targets & nodes.FindAll([name]);
            if (CibValue.ParseDuration(value) is { } time && (isForAllTargets || nodes.Find(name) is not null))
            {
                // A maximum that is set caps the base delay.
                var delay = maxDelay > TimeSpan.Zero && maxDelay < time ? maxDelay : time;
                foreach (var target in targets) delaysByTarget[target.Index] = delay;
            }
            else
            {
                _parameters.AddRemark(
                    DelayBase, ImportImpact.Fencing, "has an unknown node or time, which is left out");
            }
        }

        // Ocf's plain delay belongs to the node that fences. It is equivalent to Pacemaker's delays if each node would
        // wait equally long for all of its targets. So collect the distinct delays that each fencing node would have.
        var delaysByFencingNode =
            nodes.Ids.Select(node => (device.Targets - node).Select(each => delaysByTarget[each.Index]).Distinct());
        var isPlainDelayEquivalent = delaysByFencingNode.All(delays => delays.Count() <= 1);
        if (isPlainDelayEquivalent)
        {
            return device with
            {
                DelayMax = maxDelay,
                Delays = [.. delaysByFencingNode.Select(delays => delays.FirstOrDefault())],
            };
        }

        // Otherwise keep the delays per target, and give every fencing node a plain delay of zero.
        var zeroDelays = new TimeSpan[delaysByTarget.Length];
        return device with { DelayMax = maxDelay, Delays = zeroDelays, TargetDelays = delaysByTarget };
    }

    /// <summary>
    /// Adds the host map where one is needed. If the import has renamed a node, the map translates the new name to the
    /// name in Pacemaker, which is the one that the device knows.
    /// </summary>
    private FencingDevice WithHostMap(FencingDevice device, IReadOnlyList<(string Node, string Plug)> hostMap)
    {
        // Without a fixed key, fence_scsi gets each node's reservation key through the host map.
        var needsKeys = device.Agent == "fence_scsi" && _parameters.Peek("key") is null
            && _parameters.Peek("pcmk_host_argument") != "key";
        var plugsByNode =
            hostMap.Where(each => each.Plug != "").ToLookup(each => nodes.Find(each.Node), each => each.Plug);
        // The map lists the nodes of the original map first, and then the other targets.
        var orderedNodes =
            plugsByNode.Select(each => each.Key).OfType<NodeId>().Union(device.Targets.Select(node => node));
        var entries = orderedNodes.Select(node =>
        {
            // A node that the original map lacks is known to the device by its name in Pacemaker.
            var plug = needsKeys
                ? ComputeReservationKey(node)
                : plugsByNode[node].LastOrDefault(nodes.PacemakerNames[node.Index]);
            return (Node: nodes.NameOf(node), Plug: plug);
        });
        // Without keys or an original map, a map is needed only if a target was renamed and the plug is not fixed.
        var isNeeded = needsKeys || plugsByNode.Count > 0
            || (new FenceParameters(device).FixedPlug is null && entries.Any(each => each.Node != each.Plug));
        if (!isNeeded) return device;
        var parameters = device.Parameters.Where(each => !needsKeys || each.Key != "pcmk_host_argument").ToList();
        if (needsKeys) parameters.Add(new("pcmk_host_argument", "key"));
        return device with { Parameters = [.. parameters, new(HostMap.Parameter, HostMap.Write(entries))] };
    }

    /// <summary>
    /// Computes the key that fence_scsi derives from Corosync's data, so that the existing registrations stay valid.
    /// </summary>
    private string ComputeReservationKey(NodeId node)
    {
        // The key is four hex digits of the cluster name's MD5, followed by four digits for the node.
        var isHashed = _parameters.Peek("key_value") == "hash";
        return Hash(cluster.Name) + (isHashed ? Hash(nodes.PacemakerNames[node.Index]) : $"{node.Index:d4}");

        static string Hash(string text) => Convert.ToHexStringLower(MD5.HashData(Encoding.UTF8.GetBytes(text)), 0, 2);
    }
}
