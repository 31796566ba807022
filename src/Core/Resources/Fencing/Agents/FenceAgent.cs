using Ocf.Configuration;
using Ocf.Hosting;

namespace Ocf.Resources;

/// <summary>The agent action that carries out a <see cref="PowerCall"/>, and what its success means.</summary>
/// <param name="IsStateless">
/// The result cannot be verified by a status query. See <see cref="PowerReply.IsStateless"/>.
/// </param>
/// <param name="ForbidsOn">
/// The cluster must not switch the node on afterwards. See <see cref="PowerReply.ForbidsOn"/>.
/// </param>
/// <param name="Refusal">Why the agent must not be run; null if it may.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FenceStep(string Action, bool IsStateless = false, bool ForbidsOn = false, string? Refusal = null);

/// <summary>
/// Decides which action and options are sent to a fence device's agent (FenceAgentAPI, paper 4.4.3), on real nodes and
/// in the simulator.
/// </summary>
/// <remarks>
/// A "plug" is the name under which a device knows a node, and the "host map" gives the plug of each node. A "level" is
/// a set of devices that fence a node together. An "action override" is a parameter such as <c>pcmk_off_action</c>,
/// which replaces a standard action by another one. <c>abilities</c> holds what the agent's meta-data declare.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class FenceAgent(FencingDevice device, FenceAbilities abilities)
{
    private static readonly string[] HealthCheckActions = ["monitor", "status"];

    private readonly FenceParameters _parameters = new(device);

    public FenceAbilities Abilities => abilities;

    /// <summary>
    /// Whether the device cuts storage or network instead of power, so that the node keeps running after <c>off</c>.
    /// This is judged from the agent, and not from the device's setting <c>cuts</c>.
    /// </summary>
    public bool IsFabric
    {
        get
        {
            if (abilities.Unfences || FencingScopes.Of(device.Agent) != FencingScope.Power) return true;

            // These two cloud agents cut the network without declaring it, so they are recognised by name.
            if (device.ScopeSource == ScopeOrigin.MetaData || device.Agent == "fence_aws_vpc_net") return true;
            return device.Agent == "fence_azure_arm" && _parameters["network_fencing"] is not null;
        }
    }

    /// <summary>The step that checks whether the device responds.</summary>
    public FenceStep Monitor
    {
        get
        {
            var action = _parameters.GetActionOverride("monitor");
            action ??= HealthCheckActions.FirstOrDefault(abilities.SupportsAction);
            // Every agent has the action "metadata", which at least shows that it can be run.
            return new FenceStep(action ?? "metadata", IsStateless: !CanReportPlugStatus);
        }
    }

    /// <summary>
    /// Whether the agent can report the state of a plug. The success of another query, such as <c>monitor</c>, does not
    /// show that.
    /// </summary>
    private bool CanReportPlugStatus => _parameters.GetActionOverride("status") is { } customAction
        ? customAction == "status" || !FenceParameters.IsQueryAction(customAction)
        : abilities.SupportsAction("status");

    private bool CanSwitchOn => _parameters.GetActionOverride("on") is not null || abilities.SupportsAction("on");

    /// <summary>
    /// Whether the agent's own <c>reboot</c> must be used instead of off and then on. For example, the <c>off</c> of
    /// <c>fence_sbd</c> halts a machine, and its <c>on</c> only clears the poison pill without starting the machine.
    /// </summary>
    private bool NeedsAgentReboot =>
        abilities.SupportsAction("reboot") && !IsFabric && (!CanSwitchOn || RebootsByCycling);

    /// <summary>Whether the agent's reboot is a single operation, instead of off and then on.</summary>
    private bool RebootsByCycling =>
        (abilities.Cycles || device.Agent == "fence_sbd") && _parameters["method"] != "onoff";

    /// <summary>Returns the step for a call. Every action other than off and on is a status query.</summary>
    public FenceStep StepFor(PowerCall call) => call.Action switch
    {
        PowerAction.Off => OffStep(call.SharesLevel),
        PowerAction.On => new FenceStep(_parameters.GetActionOverride("on") ?? "on"),
        _ when CanReportPlugStatus => new FenceStep(_parameters.GetActionOverride("status") ?? "status"),
        // A node that keeps its power when it is fenced needs the status query to learn of its fencing.
        _ when device.LeavesPower => new FenceStep(
            "status", Refusal: "the agent has no 'status', so no node can find out that it is fenced; use another one"),
        // The agent cannot report a state, so the query only checks that the device responds.
        _ => _parameters.GetActionOverride("status") is { } customAction
            ? new FenceStep(customAction, IsStateless: true)
            : Monitor,
    };

    /// <summary>
    /// Returns the step for a call, like <see cref="StepFor"/>. Refuses if the agent asks for unfencing although the
    /// device is treated as a power switch. That happens if this node could not read the meta-data at its start, in
    /// which case it has not unfenced itself.
    /// </summary>
    internal FenceStep GetStepOrRefusal(PowerCall call) =>
        abilities.Unfences && AgentScopes.IsAssumedPowerSwitch(device)
            ? new FenceStep(
                "status",
                Refusal: "the agent asks for unfencing, which this node did not know at its start; restart Ocf here")
            : StepFor(call);

    /// <summary>
    /// Returns the text for the agent's standard input, with one <c>name=value</c> option on each line. The action is
    /// always named, because an agent that gets none reboots the node.
    /// </summary>
    public string InputFor(string action, string node)
    {
        // The configured parameters that name the target are replaced by those of TargetOf.
        var configured = _parameters.ForAgent.Where(each => !IsTargetParameter(each.Key));
        var options = configured.Concat(GetTimeoutOptions()).Concat(TargetOf(node));

        // Leave out every option that the agent would read as its action.
        var lines = from option in options
            where !abilities.ActionParameters.Any(name => FenceParameters.IsSameName(name, option.Key))
            select $"{option.Key}={option.Value}\n";
        return $"action={action}\n" + string.Concat(lines);
    }

    /// <summary>
    /// Returns the options that identify the target node. A configured plug is used, unless the host map distinguishes
    /// several targets.
    /// </summary>
    public IEnumerable<KeyValuePair<string, string>> TargetOf(string node)
    {
        // The node's name is always passed, unless "nodename" is itself the parameter that takes the plug.
        if (_parameters.PlugParameterNames is not ["nodename"])
            yield return new("nodename", _parameters["nodename"] ?? node);
        var mappedPlug = _parameters.MappedPlugOf(node);
        if (_parameters.FixedPlug is { } plug && (mappedPlug is null || device.Targets.Count == 1))
        {
            var configuredName = _parameters.PlugParameterNames.First(each => _parameters[each] is not null);
            yield return new(configuredName, plug);
        }
        else if (_parameters.ChoosePlugParameter(abilities, isMapped: mappedPlug is not null) is { } name)
        {
            yield return new(name, mappedPlug ?? node);
        }
    }

    /// <summary>
    /// Returns the step that fences a node: the device's off action, or its own reboot where that is needed.
    /// </summary>
    /// <param name="sharesLevel">
    /// Whether other devices fence the node together with this one. See <see cref="PowerCall.SharesLevel"/>.
    /// </param>
    public FenceStep OffStep(bool sharesLevel)
    {
        if (device.IsHeuristic && !sharesLevel)
            return new FenceStep("off", Refusal: "a heuristic fences no node; add a device that does to its level");

        var canOnlyReboot = !abilities.SupportsAction("off") && abilities.SupportsAction("reboot");
        var offAction = _parameters.GetActionOverride("off") ?? (canOnlyReboot ? "reboot" : "off");
        // Two power supplies that each reboot by themselves may never be off at the same time.
        if (offAction == "reboot" && sharesLevel)
            return new FenceStep(offAction, Refusal: "it reboots instead of switching off; give it a level of its own");

        // The agent's action for a reboot. Null if the cluster switches the node off and on itself, or leaves it off.
        string? rebootAction = null;
        if (device.Reboots)
            rebootAction = _parameters.GetActionOverride("reboot") ?? (NeedsAgentReboot ? "reboot" : null);

        // An override that maps the reboot to the off action means that the node is to stay off.
        var staysOff = rebootAction == "off" || rebootAction == offAction;

        // The agent's own reboot is used only if the device is alone in its level.
        var action = rebootAction is null || staysOff || sharesLevel ? offAction : rebootAction;

        // A plain off really switches off, unlike an off action that is itself a reboot.
        var isPlainOff = action == offAction && offAction != "reboot";
        if (isPlainOff)
            return new FenceStep(
                offAction, IsStateless: !CanReportPlugStatus, ForbidsOn: staysOff || IsFabric || !CanSwitchOn);

        // From here on, the action is a reboot. A reboot would reconnect a storage or network path, so such a path is
        // only switched off. A real reboot leaves no state to verify, and the node needs no "on" afterwards.
        return IsFabric || device.LeavesPower
            ? new FenceStep("off", IsStateless: !CanReportPlugStatus, ForbidsOn: true)
            : new FenceStep(action, IsStateless: true, ForbidsOn: true);
    }

    private bool IsTargetParameter(string name) =>
        name == "nodename" || _parameters.PlugParameterNames.Any(each => FenceParameters.IsSameName(each, name));

    /// <summary>
    /// Returns the options that lift the agent's own time limit, which is 20 s whatever the device's timeout.
    /// <c>disable_timeout</c> lifts all limits, including configured ones, so it is used only if there are none.
    /// </summary>
    private IEnumerable<KeyValuePair<string, string>> GetTimeoutOptions()
    {
        if ((_parameters["disable_timeout"] ?? _parameters["power_timeout"]) is not null) yield break;
        var hasLimit = (_parameters["login_timeout"] ?? _parameters["shell_timeout"]) is not null;
        if (abilities.AcceptsParameter("disable_timeout") && !hasLimit)
            yield return new("disable_timeout", "true");
        else if (abilities.AcceptsParameter("power_timeout"))
            yield return new("power_timeout", $"{device.Timeout.Ticks / TimeSpan.TicksPerSecond}");
    }
}
