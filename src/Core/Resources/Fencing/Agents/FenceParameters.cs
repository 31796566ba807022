using System.Text;
using Ocf.Configuration;

namespace Ocf.Resources;

/// <summary>
/// Filters and looks up the <c>params</c> of a fence device for <see cref="FenceAgent"/>. A parameter is ignored if it
/// could change which action the agent performs. The options that Pacemaker keeps for itself (<c>pcmk_*</c>) have the
/// same names and meaning here, and are not passed to the agent.
/// </summary>
/// <remarks>
/// An agent reads its options from standard input, one <c>name=value</c> on each line. A "plug" is the name under which
/// the device knows a node. <c>pcmk_host_argument</c> names the parameter that takes the plug, and
/// <c>pcmk_host_map</c> maps nodes to plugs.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class FenceParameters(FencingDevice device)
{
    private const string PacemakerPrefix = "pcmk_";
    private const string HostArgumentParameter = "pcmk_host_argument";

    /// <summary><c>fence_kdump</c> reads whatever follows this many bytes as a new line.</summary>
    private const int MaxLineBytes = 1023;

    /// <summary>The two names of the action parameter in the FenceAgentAPI. Agents in C ignore their case.</summary>
    private static readonly string[] ActionParameterNames = ["action", "option"];

    private static readonly string[] BooleanValues = ["1", "yes", "on", "true", "0", "no", "off", "false"];
    private static readonly string[] SwitchOnActions = ["on", "enable", "poweron"];

    private static readonly string[] FencingActions =
        ["off", "reboot", "disable", "diag", "reset", "cycle", "poweroff", "shutdown"];

    private static readonly string[] QueryActions =
        ["status", "monitor", "metadata", "meta-data", "manpage", "list", "list-status", "validate-all"];

    /// <summary>
    /// The parameters that are passed to the agent. They are unchanged, except that the line break ending a YAML block
    /// is removed.
    /// </summary>
    public IEnumerable<KeyValuePair<string, string>> ForAgent =>
        AcceptedParameters.Where(each => !each.Key.StartsWith(PacemakerPrefix, StringComparison.Ordinal));

    /// <summary>The plug that is configured for all targets; null if there is none.</summary>
    public string? FixedPlug => PlugParameterNames.Select(name => this[name]).FirstOrDefault(plug => plug is not null);

    /// <summary>
    /// The names of the parameters that may carry the plug. Empty if <c>pcmk_host_argument</c> is <c>none</c>.
    /// </summary>
    internal string[] PlugParameterNames => this[HostArgumentParameter] switch
    {
        null or "plug" or "port" => ["plug", "port"],
        var name => Normalize(name) == "none" ? [] : [name],
    };

    private IEnumerable<KeyValuePair<string, string>> AcceptedParameters =>
        from each in device.Parameters
        where WhyIgnored(each.Key, each.Value) is null
        select KeyValuePair.Create(each.Key, each.Value.TrimEnd('\r', '\n'));

    /// <summary>
    /// Returns a parameter's value, or null if it is missing, empty or ignored. Agents treat '-' and '_' as the same.
    /// </summary>
    internal string? this[string name] =>
        AcceptedParameters.LastOrDefault(each => IsSameName(each.Key, name) && each.Value != "").Value;

    /// <summary>
    /// Returns why a parameter is ignored and how to fix it, or null if it is used. The text omits the value, which may
    /// be a password.
    /// </summary>
    public string? WhyIgnored(string name, string value)
    {
        value = value.TrimEnd('\r', '\n');
        // A parameter such as password@file gets its value from a file, which is not read here.
        if (ParameterName.IsFromFile(name))
        {
            var nameWithoutSuffix = ParameterName.ForAgent(name);
            if (IsReadByCluster(nameWithoutSuffix))
                return "the cluster itself needs its value; write that into the cluster file";

            // Check only the name. The stand-in value "1" passes the checks below, except for 'help' and 'version'.
            return WhyIgnored(nameWithoutSuffix, "1");
        }

        if (!IsIdentifier(name)) return "it is no name of a parameter; use letters, digits and '_'";
        if (ActionParameterNames.Contains(Normalize(name)))
            return "the cluster chooses the action of each call; remove it, or write 'action: reboot' beside 'agent'";
        if (IsHelpOrVersionOption(name) && BooleanValues.Contains(Normalize(value)))
            return "the agent would report success without doing anything; remove it";
        if (name.StartsWith(PacemakerPrefix, StringComparison.Ordinal))
            return ExplainIgnoredPacemakerOption(name, value);
        return IsReadAsSingleOption(name, value)
            ? null
            : "the agent would read it as several options; write one short line";
    }

    /// <summary>The entry of the node in <c>pcmk_host_map</c>; null if it has none.</summary>
    public string? MappedPlugOf(string node) => HostMap.Read(this[HostMap.Parameter] ?? "")
        .LastOrDefault(each => each.Plug != "" && each.Node.Equals(node, StringComparison.OrdinalIgnoreCase)).Plug;

    internal static bool IsSameName(string name, string other) => name.Replace('-', '_') == other.Replace('-', '_');

    internal static bool IsQueryAction(string action) => QueryActions.Contains(action);

    /// <summary>
    /// Returns the device's <c>pcmk_ACTION_action</c>, or null if it has none. Standard actions are returned in lower
    /// case.
    /// </summary>
    internal string? GetActionOverride(string action)
    {
        if (this[$"pcmk_{action}_action"] is not { } configuredAction) return null;
        var normalized = Normalize(configuredAction);
        return IsQueryAction(normalized) || FencingActions.Contains(normalized) ? normalized : configuredAction;
    }

    /// <summary>
    /// Returns the name of the parameter in which the plug is passed, or null to pass no plug. The first choice is
    /// <c>pcmk_host_argument</c>, and the second is "plug" or "port" if the agent declares it. Failing both, "plug" is
    /// used if the host map has a plug for the node (<paramref name="isMapped"/>).
    /// </summary>
    internal string? ChoosePlugParameter(FenceAbilities abilities, bool isMapped)
    {
        if (PlugParameterNames.Length == 0) return null;
        var name = this[HostArgumentParameter] ?? PlugParameterNames.FirstOrDefault(abilities.AcceptsParameter);
        return name ?? (isMapped ? PlugParameterNames[0] : null);
    }

    /// <summary>
    /// Returns why a <c>pcmk_*</c> option is ignored, or null if it is used. The patterns match the parts of its name,
    /// of which the first is always "pcmk".
    /// </summary>
    private string? ExplainIgnoredPacemakerOption(string name, string value) => name.Split('_') switch
    {
        [_, "host", "map"] => HostMap.Read(value).All(each => IsReadAsSingleOption(name, each.Plug))
            ? null
            : "the agent would read a plug as several options; shorten it",
        [_, "host", "argument"] =>
            IsIdentifier(value) && !ActionParameterNames.Contains(Normalize(value)) && !IsHelpOrVersionOption(value)
                ? null
                : "it must name the parameter that takes the plug, or be 'none'",
        [_, "off" or "reboot" or "on" or "status" or "monitor", "action"] when !IsIdentifier(value) =>
            "it must be one word, an action of the agent",
        [_, "off" or "reboot", "action"] => IsQueryAction(Normalize(value)) || IsSwitchOnAction(value)
            ? "that action fences no node; name one that does"
            : null,
        [_, "on", "action"] => IsFencingAction(value) || IsQueryAction(Normalize(value))
            ? "that action switches no node on; name one that does"
            : null,
        [_, "status" or "monitor", "action"] => IsFencingAction(value) || IsSwitchOnAction(value)
            ? "a health check must not switch a node; name an action that only asks"
            : null,
        [_, "host", _] => "write 'targets' beside 'agent' instead",
        [_, "delay", _] => "write 'target-delay' or 'delay-max' beside 'agent' instead",
        [_, _, "timeout"] => "write 'timeout' beside 'agent' instead",
        _ => "Ocf has no such option; remove it",
    };

    /// <summary>Whether Ocf itself needs a parameter's value, instead of only passing it to the agent.</summary>
    private bool IsReadByCluster(string name) =>
        device.IsWatchdog || name.StartsWith(PacemakerPrefix, StringComparison.Ordinal)
        || name is "plug" or "port" or "nodename"
        || device.Parameters.Any(each => each.Key == HostArgumentParameter && IsSameName(each.Value, name));

    private bool IsFencingAction(string actionName) =>
        FencingActions.Contains(Normalize(actionName)) || IsCustomAction(actionName, "off")
            || IsCustomAction(actionName, "reboot");

    private bool IsSwitchOnAction(string actionName) =>
        SwitchOnActions.Contains(Normalize(actionName)) || IsCustomAction(actionName, "on");

    /// <summary>
    /// Whether <paramref name="actionName"/> is a non-standard action that the device uses in place of
    /// <paramref name="standardAction"/>. For example, <c>pcmk_off_action=cut</c> makes "cut" a custom action for
    /// "off".
    /// </summary>
    private bool IsCustomAction(string actionName, string standardAction) =>
        !QueryActions.Concat(FencingActions).Concat(SwitchOnActions).Contains(Normalize(actionName))
        && device.Parameters
            .Any(each => each.Key == $"pcmk_{standardAction}_action" && Normalize(each.Value) == Normalize(actionName));

    /// <summary>Whether the parameter makes an agent print a text and exit with success, without acting.</summary>
    private static bool IsHelpOrVersionOption(string name) => Normalize(name) is "help" or "version";

    /// <summary>
    /// Whether an agent reads the option as one line. An agent may split an overlong line, and read its rest as another
    /// option. So such a line is accepted only if it does not contain the name of an action parameter.
    /// </summary>
    private static bool IsReadAsSingleOption(string name, string value)
    {
        var hasLineBreak = value.AsSpan().ContainsAny("\n\r\0\v\f\u0085\u2028\u2029");
        if (hasLineBreak) return false;
        var isShort = name.Length + Encoding.UTF8.GetByteCount(value) < MaxLineBytes;
        if (isShort) return true;
        return !ActionParameterNames.Any(
            action => $"{name}={value}".Contains(action, StringComparison.OrdinalIgnoreCase));
    }

    private static bool IsIdentifier(string text) =>
        text != "" && text.All(each => char.IsAsciiLetterOrDigit(each) || each is '_' or '-');

    /// <summary>Converts to lower case, and trims spaces, dashes, underscores and quotes.</summary>
    private static string Normalize(string text) => text.Trim().Trim('-', '_', '"').ToLowerInvariant();
}
