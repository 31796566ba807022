using System.Xml.Linq;
using static Ocf.Tests.EditedCib;

namespace Ocf.Tests;

/// <summary>Mutations that give a case the options, constraints and histories that few known cases have.</summary>
internal sealed class Variations(EditedCib cib, Dice dice)
{
    private const string Meta = "meta_attributes";

    private IEnumerable<XElement> Outermost =>
        cib.Resources.Where(each => each.Parent?.Name == "resources").Except(cib.Devices);

    public (string Kind, string Description) ApplyOne()
    {
        var constraints = cib.Section("constraints").Elements();
        (string Kind, IEnumerable<XElement> Subjects, Func<XElement, string?> Apply)[] all =
        [
            ("an option changes", Outermost.Where(each => each.Name.LocalName is "clone" or "master"), SetOfClone),
            ("an option changes", Outermost, SetOfResource),
            ("an option changes", [cib.Root], _ => cib.SetOption(dice.Word(
                "symmetric-cluster=false enable-startup-probes=false stop-orphan-resources=false stonith-enabled=false "
                + "concurrent-fencing=false start-failure-is-fatal=false shutdown-lock=true"))),
            ("a constraint is added", Outermost, AddOrder),
            ("a constraint is added", Outermost, AddColocation),
            ("a constraint is added", Outermost, AddLocation),
            ("a constraint changes", constraints.Concat(constraints.Elements("resource_set")), Change),
            ("a monitor changes", cib.Resources.Where(each => each.Name == "primitive"), ChangeMonitor),
            ("an action is pending", cib.Active, Begin),
            ("a resource has stopped", cib.Active, record => Append(record, "stop", "0")),
            ("a second copy runs", cib.Active.Where(each => cib.Members.Contains(NodeOf(each))), Copy),
            ("a migration is interrupted", cib.Active.Where(each => Outermost.Contains(cib.DefinitionOf(each))), Leave),
            ("all history is erased", cib.Active, _ => EraseAll()),
        ];
        while (true)
            if (dice.Pick(all) is var one && one.Subjects.ToList() is [_, ..] subjects
                && one.Apply(dice.Pick(subjects)) is { } description)
                return (one.Kind, description);
    }

    private static bool HasRoles(XElement resource) => resource.Name == "master" || resource.Descendants()
        .Any(each => Of(each, "name") == "promotable" || Of(each, "masters") + Of(each, "promoted-max") != "");

    private XElement? Other(IEnumerable<XElement> all, XElement one) =>
        all.Where(each => each != one).ToList() is [_, ..] others ? dice.Pick(others) : null;

    private string SetOfClone(XElement clone) => cib.Set(clone, Meta, dice.Word(
        "interleave=true interleave=false ordered=true notify=true notify=true clone-max=1 clone-max=2 clone-max=0 "
        + "clone-min=2 globally-unique=false" + (HasRoles(clone) ? " promoted-max=2 promoted-max=0" : "")));

    private string SetOfResource(XElement resource) => cib.Set(resource, Meta, dice.Word(
        "allow-migrate=true requires=nothing requires=quorum priority=100 resource-stickiness=0 "
        + "resource-stickiness=INFINITY failure-timeout=1 critical=false target-role=Started"));

    private string? AddOrder(XElement first) => Other(Outermost, first) is not { } then ? null : Add(
        "rsc_order",
        $"first={Of(first, "id")} first-action={TaskOf(first)} then={Of(then, "id")} then-action={TaskOf(then)} "
        + dice.Word("kind=Mandatory kind=Mandatory kind=Mandatory kind=Optional kind=Serialize symmetrical=false"));

    private string TaskOf(XElement resource) => HasRoles(resource) ? dice.Word("start promote") : "start";

    private string RoleOf(XElement resource) => HasRoles(resource) && dice.Chance(60) ? "Master" : "";

    private string? AddColocation(XElement dependent) => Other(Outermost, dependent) is not { } primary ? null : Add(
        "rsc_colocation",
        $"rsc={Of(dependent, "id")} rsc-role={RoleOf(dependent)} with-rsc={Of(primary, "id")} "
        + $"with-rsc-role={RoleOf(primary)} score={dice.Word("INFINITY INFINITY -INFINITY 500 -500")}");

    private string? AddLocation(XElement resource) => Other(cib.Nodes, resource) is not { } node ? null : Add(
        "rsc_location",
        $"rsc={Of(resource, "id")} role={RoleOf(resource)} node={Of(node, "uname")} " + dice.Pick([
            "score=INFINITY", "score=500", "score=-INFINITY resource-discovery=never",
            "score=0 resource-discovery=exclusive"]));

    private string Add(string name, string attributes)
    {
        With(cib.Add(cib.Section("constraints"), name), attributes);
        return attributes;
    }

    private string? Change(XElement constraint)
    {
        var change = dice.Word(constraint.Name.LocalName switch
        {
            "rsc_order" => "kind=Optional symmetrical=false require-all=false",
            "rsc_colocation" => "score=500 score=-INFINITY influence=false",
            "rsc_ticket" => "loss-policy=stop loss-policy=demote loss-policy=freeze loss-policy=fence",
            "resource_set" => "sequential=false sequential=true require-all=false",
            _ => "",
        });
        return change == "" ? null : $"{change} {Of(With(constraint, change), "id")}";
    }

    private string ChangeMonitor(XElement primitive)
    {
        var operations = cib.Child(primitive, "operations");
        var monitor = operations.Elements().FirstOrDefault(each => Of(each, "name") == "monitor" && dice.Chance(70));
        var change = monitor is null
            ? $"name=monitor interval=77s role={dice.Word("Stopped Stopped Started")}"
            : dice.Word("interval=77s timeout=77s enabled=false");
        With(monitor ?? cib.Add(operations, "op"), change);
        return $"{change} {Of(primitive, "id")}";
    }

    private string Begin(XElement record) => Append(
        record, IsPromoted(record) ? dice.Word("promote demote") : dice.Word("start stop monitor"), "193");

    private string? Copy(XElement record)
    {
        if (Other(cib.Members, NodeOf(record)) is not { } node || CopyTo(node, record) is not { } copy
            || cib.DefinitionOf(record) is not { } definition) return null;
        return Append(copy, "start", "0") + " " + cib.Set(
            definition, Meta, "multiple-active=" + dice.Word("stop_start stop_start stop_only block stop_unexpected"));
    }

    private string? Leave(XElement record)
    {
        if (Other(cib.Members, NodeOf(record)) is not { } node || cib.DefinitionOf(record) is not { } definition)
            return null;
        cib.Set(definition, Meta, "allow-migrate=true");
        var way = $" migrate_source={Of(NodeOf(record), "uname")} migrate_target={Of(node, "uname")}";
        var arrival = dice.Chance(50) ? CopyTo(node, record) : null;
        return arrival is null ? Append(record, "migrate_to", dice.Word("0 0 1"), way)
            : $"{Append(record, "migrate_to", "0", way)} {Append(arrival, "migrate_from", dice.Word("0 1"), way)}";
    }

    private static XElement? CopyTo(XElement node, XElement record)
    {
        if (node.Descendants("lrm_resources").FirstOrDefault() is not { } records) return null;
        records.Elements().Where(each => ResourceOf(each) == ResourceOf(record)).Remove();
        var copy = new XElement(record);
        records.Add(copy);
        return copy;
    }

    /// <summary>Makes this the last operation of a record. The code 193 stands for one that has not ended.</summary>
    private string Append(XElement record, string task, string code, string more = "")
    {
        var (id, node) = (Of(record, "id"), Of(NodeOf(record), "uname"));
        var key = $"1:9999:{(task == "monitor" ? 7 : 0)}:{Guid.Empty}";
        var (status, call) = code == "193" ? (-1, -1) : (0, 9999);
        var operation = With(new XElement(Last(record) ?? record), $"id={id}_last_0 operation={task} on_node={node} "
            + $"operation_key={id}_{task}_0 call-id={call} rc-code={code} op-status={status} transition-key={key} "
            + $"transition-magic={status}:{code};{key} last-rc-change={cib.Now}{more}");
        // What is about to end is still known to run by its monitors.
        record.Elements().Where(each => Of(each, "interval") == "0" || task is "start" or "monitor" or "migrate_from"
            || (task, code) == ("stop", "0")).Remove();
        record.Add(operation);
        return $"{id}_{task}@{node}={code}";
    }

    private string EraseAll()
    {
        cib.Root.Descendants("lrm").Remove();
        return "no history";
    }
}
