using Ocf.Pacemaker;
using Ocf.Resources.Scheduling;

namespace Ocf.Tests;

/// <summary>A cluster as Pacemaker writes it, with two members, n1 and n2, that are healthy.</summary>
internal sealed class SmallCib
{
    private readonly List<(string Node, string Record)> _records = [];
    private int _call;

    public string Options { get; init; } = "stonith-enabled=false";

    public string Resources { get; init; } = "";

    public string Constraints { get; init; } = "";

    /// <summary>Further node_state elements, with <c>@NODE</c> where the records of a node belong.</summary>
    public string Status { get; init; } = "";

    public static string Dummy(string id, string inside = "") =>
        $"""<primitive id="{id}" class="ocf" provider="pacemaker" type="Dummy">{inside}</primitive>""";

    public static string Remote(string id) =>
        $"""<primitive id="{id}" class="ocf" provider="pacemaker" type="remote"/>""";

    public static string Meta(string name, string value) =>
        $"""<meta_attributes id="m-{name}"><nvpair id="v-{name}" name="{name}" value="{value}"/></meta_attributes>""";

    /// <summary>An operation that ended as it should, or with the given code.</summary>
    public SmallCib Did(string node, string resource, string task, int code = 0, string agent = "Dummy")
    {
        var expected = task == "monitor" ? 7 : 0;
        _records.Add((node, $"""
            <lrm_resource id="{resource}" class="ocf" provider="pacemaker" type="{agent}">
              <lrm_rsc_op id="{resource}_last_0" operation="{task}" interval="0" call-id="{++_call}" rc-code="{code}"
                op-status="0" transition-key="1:1:{expected}:x" transition-magic="0:{code};1:1:{expected}:x"/>
            </lrm_resource>
            """));
        return this;
    }

    /// <summary>It was looked for on both members, and found on neither.</summary>
    public SmallCib Probed(string resource, string agent = "Dummy") =>
        Did("n1", resource, "monitor", 7, agent).Did("n2", resource, "monitor", 7, agent);

    public Cib Read()
    {
        var options = string.Concat(Options.Split(' ').Select(text => text.Split('=')).Select(
            pair => $"""<nvpair id="o-{pair[0]}" name="{pair[0]}" value="{pair[1]}"/>"""));
        var status = Member("n1") + Member("n2") + Status;
        foreach (var node in (string[])["n1", "n2", "r1", "g1"])
            status = status.Replace("@" + node, string.Concat(_records.Where(each => each.Node == node)
                .Select(each => each.Record)));
        return CibReader.Read($"""
            <cib have-quorum="1">
              <configuration>
                <crm_config><cluster_property_set id="o">{options}</cluster_property_set></crm_config>
                <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
                <resources>{Resources}</resources>
                <constraints>{Constraints}</constraints>
              </configuration>
              <status>{status}</status>
            </cib>
            """, 1_000_000);
    }

    public string Actions() => string.Join(", ", Scheduler.Plan(Read().Input).Actions
        .Where(action => !action.IsPseudo && action.IntervalMs == 0 && action.Task != "monitor")
        .Select(action => $"{action.Task} {action.Resource}@{action.Node}".Replace(" @", " "))
        .Order(StringComparer.Ordinal));

    private static string Member(string name) => $"""
        <node_state id="{name[1..]}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member">
          <lrm id="{name[1..]}"><lrm_resources>@{name}</lrm_resources></lrm>
        </node_state>
        """;
}
