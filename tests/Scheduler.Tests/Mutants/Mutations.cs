using System.Xml.Linq;
using Ocf.Resources.Scheduling;
using static Ocf.Tests.EditedCib;

namespace Ocf.Tests;

/// <summary>What can happen to a cluster. A mutation returns its description, or null if it does not apply.</summary>
internal sealed class Mutations(EditedCib cib, Dice dice)
{
    private const string Meta = "meta_attributes";

    public (string Kind, string Description) ApplyOne()
    {
        (string Kind, int Weight, Func<string?> Apply)[] all =
        [
            ("a node fails", 4, () => On(cib.Members, LoseNode)),
            ("a connection fails", 5, () => On(cib.Active.Where(each => Of(each, "type") == "remote"), Fail)),
            ("a guest fails", 3, () => On(cib.Active.Where(IsGuest), Fail)),
            ("an operation fails", 5, () => On(cib.Active, Fail)),
            ("an operation fails", 3, () => On(cib.Active.Where(IsPromoted), Fail)),
            ("unfencing is needed", 1, NeedUnfencing),
            ("a promotion score changes", 3, () => On(cib.Active.Where(cib.IsPromotable), ChangeScore)),
            ("standby, shutdown, maintenance", 3, () => On(cib.Nodes, node => cib.SetAttribute(
                node, dice.Word($"standby=on standby=on shutdown={cib.Now} maintenance=true terminate=true")))),
            ("history is erased", 1, () => On(cib.Nodes.Elements("lrm").Concat(cib.Active), Erase)),
            ("quorum is lost", 1, LoseQuorum),
            ("the configuration changes", 3, () => On(cib.Resources, Reconfigure)),
            ("the configuration changes", 1, () => On(cib.Active, Ban)),
        ];
        var weighted = all.SelectMany(each => Enumerable.Repeat(each, each.Weight)).ToList();
        while (true)
            if (dice.Pick(weighted) is var one && one.Apply() is { } description)
                return (one.Kind, description);
    }

    /// <returns>A fence device.</returns>
    public XElement EnableFencing()
    {
        cib.SetOption("stonith-enabled=true");
        return cib.Devices.FirstOrDefault()
            ?? With(cib.Add(cib.Section("resources"), "primitive"), "id=switch class=stonith type=fence_dummy");
    }

    private string? On(IEnumerable<XElement> candidates, Func<XElement, string?> mutate) =>
        candidates.ToList() is [_, ..] all ? mutate(dice.Pick(all)) : null;

    private bool IsGuest(XElement record) => Of(record, "type") is "docker" or "podman"
        || cib.DefinitionOf(record)?.Descendants().Any(pair => Of(pair, "name") == "remote-node") == true;

    private string? LoseNode(XElement node)
    {
        if (cib.Members.Count() < 2) return null;
        var how = dice.Word("lost lost lost fenced unresponsive");
        With(node, $"in_ccm={(how == "unresponsive" ? "true" : "false")} crmd=offline join=down expected=member");
        if (how == "fenced") With(node, "expected=down").RemoveNodes();
        if (Of(cib.Root, "dc-uuid") == Of(node, "id")) With(cib.Root, $"dc-uuid={Of(cib.Members.First(), "id")}");
        return $"{Of(node, "uname")} is {how}";
    }

    private string LoseQuorum()
    {
        With(cib.Root, "have-quorum=0");
        return cib.SetOption($"no-quorum-policy={dice.Word("stop freeze demote ignore")}");
    }

    private string NeedUnfencing()
    {
        foreach (var node in cib.Nodes.Where(_ => dice.Chance(50)).ToList())
            cib.SetAttribute(node, $"#node-unfenced={dice.Word($"0 {cib.Now}")}");
        return cib.Set(EnableFencing(), Meta, "provides=unfencing");
    }

    private string ChangeScore(XElement record) =>
        cib.SetAttribute(NodeOf(record), $"master-{Of(record, "id")}={dice.Word("-INFINITY -1 0 5 20000 INFINITY")}");

    private static string Erase(XElement history)
    {
        var description = $"{history.Name} {Of(history, "id")} erased on {Of(NodeOf(history), "uname")}";
        history.Remove();
        return description;
    }

    private string? Ban(XElement record)
    {
        if (cib.DefinitionOf(record)?.AncestorsAndSelf().First(each => each.Parent?.Name == "resources") is not { } top)
            return null;
        var ban = $"rsc={Of(top, "id")} node={Of(NodeOf(record), "uname")} score=-INFINITY";
        if (IsPromoted(record) && dice.Chance(50)) ban += " role=Master";
        With(cib.Add(cib.Section("constraints"), "rsc_location"), ban);
        return ban;
    }

    private string Reconfigure(XElement resource)
    {
        if (resource.Name == "primitive" && dice.Chance(25))
            return cib.Set(resource, "instance_attributes", "changed=1");
        if (dice.Chance(10)) return cib.SetOption(dice.Word("maintenance-mode=true stop-all-resources=true"));
        if (resource.Parent?.Name != "resources" || dice.Chance(85))
            return cib.Set(resource, Meta, dice.Word(
                "target-role=Stopped target-role=Stopped target-role=Slave is-managed=false maintenance=true"));
        var ids = resource.DescendantsAndSelf().Select(each => Of(each, "id")).ToHashSet();
        cib.Section("constraints").Elements()
            .Where(each => each.DescendantsAndSelf().Attributes().Any(named => ids.Contains(named.Value))).Remove();
        resource.Remove();
        return $"{Of(resource, "id")} deleted";
    }

    private string Fail(XElement record)
    {
        var roles = IsPromoted(record) ? " demote promote" : cib.IsPromotable(record) ? " promote" : "";
        var task = dice.Word("monitor monitor monitor start stop" + roles);
        var monitor = record.Elements().LastOrDefault(each => task == "monitor" && Of(each, "interval") != "0");
        var (interval, expected) = ((long?)monitor?.Attribute("interval") ?? 0, IsPromoted(record) ? 8 : 0);
        var code = Of(record, "type") == "remote" ? "1"
            : dice.Word(interval == 0 ? "1 1 1 1 5 6" : IsPromoted(record) ? "1 7 9 0" : "1 1 7 7 5");
        Record(record, new XElement(monitor ?? Last(record) ?? record), task, code,
            task != "monitor" ? 0 : interval == 0 ? 7 : expected);
        var isCountedByOperation = Version.TryParse(Of(cib.Root, "crm_feature_set"), out var version)
            && version >= new Version(3, 0, 13);
        var name = ResourceOf(record) + (isCountedByOperation ? $"#{task}_{interval}" : "");
        cib.SetAttribute(NodeOf(record), $"fail-count-{name}={(task is "start" or "stop" ? "INFINITY" : "1")}");
        cib.SetAttribute(NodeOf(record), $"last-failure-{name}={cib.Now}");
        var policy = cib.DefinitionOf(record) is { } definition && dice.Chance(50)
            ? SetPolicy(definition, task, interval, task == "promote" || (interval > 0 && expected == 8))
            : "";
        return $"{Of(record, "id")}_{task}_{interval}@{Of(NodeOf(record), "uname")}={code} {policy}";
    }

    /// <summary>A node records a failure beside the last operation. Other actions end the monitors.</summary>
    private void Record(XElement record, XElement failure, string task, string code, int expected)
    {
        var (id, interval) = (Of(record, "id"), Of(failure, "interval"));
        var call = record.Elements().Max(each => (int?)each.Attribute("call-id")) + 1;
        var key = $"1:9999:{expected}:{Guid.Empty}";
        With(failure, $"id={id}_last_failure_0 operation={task} operation_key={id}_{task}_{interval} call-id={call} "
            + $"rc-code={code} op-status=0 transition-key={key} transition-magic=0:{code};{key} "
            + $"last-rc-change={cib.Now} migrate_source= migrate_target=");
        record.Elements().Where(each => interval == "0" || Of(each, "id") == Of(failure, "id")).Remove();
        if (interval == "0") record.Add(With(new XElement(failure), $"id={id}_last_0"));
        record.Add(failure);
    }

    private string SetPolicy(XElement definition, string task, long interval, bool mayDemote)
    {
        if (dice.Chance(20)) return cib.Set(definition, Meta, "migration-threshold=1");
        var operations = cib.Child(definition, "operations");
        var operation = operations.Elements().FirstOrDefault(
                each => Of(each, "name") == task && Written.Milliseconds(Of(each, "interval")) == interval)
            ?? With(cib.Add(operations, "op"), $"name={task} interval={interval}ms");
        var policy = "on-fail=" + dice.Word(task == "stop"
            ? "ignore block fence"
            : "ignore block stop restart standby fence" + (mayDemote ? " demote demote" : ""));
        With(operation, policy);
        return policy;
    }
}
