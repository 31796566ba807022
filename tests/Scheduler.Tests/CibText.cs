using System.Globalization;
using System.Text;

namespace Ocf.Tests;

/// <summary>Writes a cluster as Pacemaker has it, with whatever its nodes have recorded.</summary>
internal sealed class CibText
{
    /// <summary>The checksums of no parameters at all, alone and with the timeout of a recurring operation.</summary>
    private const string PlainDigest = "f2317cad3d54cec5d7d7aa7d0bf35cf8";

    private const string RecurringDigest = "4811cef7f7f94e3a35a70be7916cb2fd";

    private readonly Dictionary<string, StringBuilder> _records = [];
    private readonly Dictionary<string, string> _states = [];
    private readonly Dictionary<string, StringBuilder> _attributes = [];
    private int _call;

    public StringBuilder Options { get; } = new();

    public StringBuilder Defaults { get; } = new();

    public StringBuilder Nodes { get; } = new();

    public StringBuilder Resources { get; } = new();

    public StringBuilder Constraints { get; } = new();

    public StringBuilder Tickets { get; } = new();

    public bool HasQuorum { get; set; } = true;

    public CibText Option(string name, string value)
    {
        Options.Append(CultureInfo.InvariantCulture, $"<nvpair id=\"o-{name}\" name=\"{name}\" value=\"{value}\"/>");
        return this;
    }

    /// <summary>A member, and how it is: <see cref="Healthy"/>, <see cref="Lost"/>, ...</summary>
    public void Node(string name, string state, string permanent = "")
    {
        Nodes.Append(CultureInfo.InvariantCulture, $"<node id=\"{name}\" uname=\"{name}\">{permanent}</node>\n");
        _states[name] = state;
        _attributes[name] = new StringBuilder();
        _records[name] = new StringBuilder();
    }

    /// <summary>An attribute that lasts as long as the node's process.</summary>
    public void Attribute(string node, string name, string value) => _attributes[node].Append(
        CultureInfo.InvariantCulture, $"<nvpair id=\"t-{_call++}\" name=\"{name}\" value=\"{value}\"/>");

    public static string Healthy => """in_ccm="true" crmd="online" join="member" expected="member" """;

    public static string Lost => """in_ccm="false" crmd="offline" join="member" expected="member" """;

    /// <summary>
    /// Operations are written as <c>start</c>, <c>monitor=7</c> (how a probe ended) or <c>monitor/10</c> (every ten
    /// seconds).
    /// </summary>
    public void Record(string node, string resource, string agent, params string[] operations)
    {
        var parts = agent.Split(':');
        var text = _records[node];
        text.Append(CultureInfo.InvariantCulture, $"<lrm_resource id=\"{resource}\" class=\"{parts[0]}\" ");
        if (parts.Length > 2) text.Append(CultureInfo.InvariantCulture, $"provider=\"{parts[1]}\" ");
        text.Append(CultureInfo.InvariantCulture, $"type=\"{parts[^1]}\">");
        // A node keeps the last result of each operation.
        var results = new Dictionary<string, string>();
        foreach (var operation in operations) Append(results, resource, operation);
        text.AppendJoin("", results.Values).Append("</lrm_resource>\n");
    }

    private void Append(Dictionary<string, string> results, string resource, string operation)
    {
        var task = operation.Split('=', '/')[0];
        var interval = operation.Contains('/') ? 1000 * Number(operation.Split('/')[1].Split('=')[0]) : 0;
        var code = operation.Contains('=') ? Number(operation.Split('=')[1]) : 0;
        var isProbe = task == "monitor" && interval == 0;
        var expected = isProbe ? 7 : interval > 0 && code == 8 ? 8 : 0;
        _call++;
        // A failure is kept beside the last result.
        string[] ids = code == expected || (isProbe && code is 0 or 8) ? [""] : ["last_failure_0", ""];
        foreach (var suffix in ids)
        {
            var id = suffix != "" ? suffix : interval > 0 ? $"monitor_{interval}" : "last_0";
            results[id] = $"""
                <lrm_rsc_op id="{resource}_{id}" operation_key="{resource}_{task}_{interval}"
                 operation="{task}" interval="{interval}"
                 transition-key="1:1:{expected}:0b5e" transition-magic="0:{code};1:1:{expected}:0b5e" call-id="{_call}"
                 rc-code="{code}" op-status="0" last-rc-change="{_call}" crm_feature_set="3.16.1"
                 op-digest="{(interval > 0 ? RecurringDigest : PlainDigest)}"/>
                """;
        }
    }

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    public override string ToString()
    {
        var text = new StringBuilder($"""
            <cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0"
             have-quorum="{(HasQuorum ? 1 : 0)}" dc-uuid="n1">
            <configuration>
            <crm_config><cluster_property_set id="cib-bootstrap-options">{Options}</cluster_property_set></crm_config>
            <nodes>{Nodes}</nodes>
            <resources>{Resources}</resources>
            <constraints>{Constraints}</constraints>{Defaults}
            </configuration>
            <status>

            """);
        foreach (var (node, state) in _states)
            text.Append(CultureInfo.InvariantCulture, $"""
                <node_state id="{node}" uname="{node}" {state}>
                <transient_attributes id="{node}"><instance_attributes id="t-{node}">{_attributes[node]}
                </instance_attributes></transient_attributes>
                <lrm id="{node}"><lrm_resources>{_records[node]}</lrm_resources></lrm></node_state>

                """);
        return text.Append("<tickets>").Append(Tickets).Append("</tickets>\n</status>\n</cib>\n").ToString();
    }
}
