using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// Applies the commands of <c>pcs resource</c> and <c>pcs stonith</c> that create and change resources to a draft.
/// </summary>
internal sealed class PcsResourceCommands(CibStatement words, PcsFlags flags, PcsDraft draft)
{
    private const string Meta = "meta_attributes";

    private static readonly string[] Kinds = ["primitive", "group", "clone", "master", "bundle"];
    private static readonly string[] Keywords = ["op", "meta", "clone", "promotable", "master", "group", "bundle"];

    /// <summary>
    /// The agents that exist only in <c>ocf:pacemaker</c>. They are listed here because pcs resolves a bare name by
    /// searching the installed agents.
    /// </summary>
    private static readonly string[] PacemakerOnlyAgents =
        ["ping", "controld", "remote", "attribute", "HealthCPU", "HealthIOWait", "HealthSMART", "ifspeed"];

    private XElement Resources => draft.Section("resources");

    /// <returns>False if the command is not one that this class handles.</returns>
    public bool Apply(bool isDevice)
    {
        if (words.TakePhrase("create")) Create(words.TakeName("an id"), words.TakeName("an agent"), isDevice);
        else if (words.TakePhrase("update")) Update(TakeResource(Kinds));
        else if (words.TakePhrase("meta")) TakeResource(Kinds).PutIn(Meta, words.TakePairs());
        else if (words.TakePhrase("utilization")) TakeResource("primitive").PutIn("utilization", words.TakePairs());
        else if (words.TakePhrase("op add")) TakeResource("primitive").Part("operations").Add(TakeOperations());
        else if (words.TakePhrase("op remove|delete")) RemoveOperation(TakeResource("primitive"));
        else if (words.TakePhrase("enable")) SetMeta("target-role=");
        else if (words.TakePhrase("disable")) SetMeta("target-role=Stopped");
        else if (words.TakePhrase("manage")) SetMeta("is-managed=");
        else if (words.TakePhrase("unmanage")) SetMeta("is-managed=false");
        else if (words.TakePhrase("delete|remove")) TakeResources(Kinds).ForEach(Delete);
        else if (words.TakePhrase("group add")) Group(words.TakeName("a group"), TakeResources("primitive"));
        else if (words.TakePhrase("group remove|delete") || words.TakePhrase("ungroup")) Ungroup();
        else if (words.TakePhrase("bundle create")) Bundle();
        else if (words.TakePhrase("ban")) Ban(TakeResource(Kinds).Text("id"), words.TakeName("a node"));
        else if (words.TakePhrase("clear")) Clear(TakeResource(Kinds).Text("id"), words.TakeIf(_ => true));
        else if (words.TakeKeyword("clone", "promotable", "master") is { } kind)
        {
            var first = words.TakeName("a resource");
            var second = TakeId();
            // The syntax is 'master [ID] RESOURCE', but 'clone RESOURCE [ID]'.
            var (inner, id) = kind.Is("master") && second is not null ? (second, first) : (first, second);
            Clone(draft.Get(inner, "primitive", "group"), TakeClone(kind, id));
        }
        else return false;

        return true;
    }

    /// <summary>Adds a primitive, in the group, clone or bundle that the command names. Returns it.</summary>
    public XElement Create(CibWord id, CibWord agent, bool isDevice)
    {
        var primitive = id.Element("primitive", ("id", id.Text));
        var clone = default(XElement);
        var bundle = default(XElement);
        CrmResources.SetAgent(primitive, agent.With(GetImpliedPrefix(agent.Text, isDevice) + agent.Text));
        primitive.PutIn("instance_attributes", words.TakePairs());
        var group = flags.Take("--group");
        while (words.TakeKeyword(Keywords) is { } keyword)
            if (keyword.Is("op")) primitive.Part("operations").Add(TakeOperations());
            else if (keyword.Is("meta")) primitive.PutIn(Meta, words.TakePairs());
            else if (keyword.Is("group")) group = words.TakeName("a group");
            else if (keyword.Is("bundle")) bundle = TakeResource("bundle");
            else clone = TakeClone(keyword, TakeId());
        if (flags.Take("--disabled") is { } flag) (clone ?? primitive).PutIn(Meta, flag.With("target-role=Stopped"));
        draft.Add(bundle ?? Resources, primitive);
        try
        {
            if (clone is not null) Wrap(primitive, clone);
            if (group is not null) Group(group, [primitive]);
        }
        catch (CibFault)
        {
            Delete(primitive);
            throw;
        }

        Complete(primitive, id, hasDefaults: flags.Take("--no-default-ops") is null && !isDevice);
        return primitive;
    }

    /// <summary>Returns the standard and provider that an agent's bare name implies, or an empty string.</summary>
    private static string GetImpliedPrefix(string agent, bool isDevice)
    {
        if (agent.Contains(':')) return "";
        if (isDevice) return "stonith:";
        return PacemakerOnlyAgents.Contains(agent) ? "ocf:pacemaker:" : "";
    }

    /// <summary>
    /// Adds a default monitor if the command has none, and records the assumption. pcs would ask the agent for the
    /// missing operations, but no agent is run here.
    /// </summary>
    private void Complete(XElement primitive, CibWord id, bool hasDefaults)
    {
        var operations = primitive.Part("operations");
        var lacksMonitor = operations.Elements().All(each => each.Text("name") != "monitor");
        if (lacksMonitor) operations.Add(id.Element("op", ("name", "monitor"), ("interval", "60s")));
        if (!hasDefaults) return;
        // The assumption is reported only for the first resource.
        if (draft.SkippedChecks.Count == 0)
            draft.Assume(
                id, ImportImpact.Operation,
                "pcs adds the operations that each agent advises. Here a missing monitor runs every 60s, and missing "
                + "timeouts are the defaults; 'pcs cluster cib' has the real ones");
        draft.SkippedChecks.Add((id, ShortTimeout.Check.Kind));
        if (!lacksMonitor) return;
        draft.SkippedChecks.Add((id, UnwatchedRole.Check.Kind));
        operations.Elements().Last().AddAnnotation(CibText.Guess);
    }

    private void Update(XElement resource)
    {
        resource.PutIn(resource.Name == "primitive" ? "instance_attributes" : Meta, words.TakePairs());
        var previous = resource.Elements("operations").Elements().ToList();
        while (words.TakeKeyword("op", "meta") is { } keyword)
            if (keyword.Is("meta")) resource.PutIn(Meta, words.TakePairs());
            else
                foreach (var next in TakeOperations())
                {
                    // The operation replaces the first existing one with the same name and role.
                    previous.Where(each => each.Parent is not null)
                        .Where(each => Has(each, "name", next.Text("name")) && Has(each, "role", next.Text("role")))
                        .Take(1).Remove();
                    resource.Part("operations").Add(next);
                }
    }

    private void RemoveOperation(XElement primitive)
    {
        var action = words.TakeName("an action");
        var pairs = words.TakePairs();
        var found = primitive.Part("operations").Elements()
            .Where(each => each.Text("name") == action.Text && pairs.All(it => Has(each, it.Name, it.Value)));
        if (!found.Any())
            throw action.Fault($"the resource has no such operation{DescribeMonitors(primitive)}");
        found.Remove();
    }

    private static string DescribeMonitors(XElement primitive)
    {
        var monitors =
            from each in primitive.Part("operations").Elements()
            where each.Text("name") == "monitor" && CibValue.Timeout(each.Text("interval")) is not null
            let role = each.Text("role")
            select $"interval={each.Text("interval")}{(role == "" ? "" : $" role={role}")}";
        return monitors.Any() ? $"; its monitors are {string.Join(", ", monitors)}" : "";
    }

    /// <summary>
    /// Whether an attribute of the operation has this value. As in pcs, times are compared by their length, and a
    /// role's old name equals its new one.
    /// </summary>
    private static bool Has(XElement operation, string name, string value)
    {
        var actual = operation.Text(name);
        if (actual == value) return true;
        if (name is "interval" or "timeout") return CibValue.Time(value) is { } time && time == CibValue.Time(actual);
        return name == "role" && CibValue.RoleOf(value) is { } role && role == CibValue.RoleOf(actual);
    }

    /// <summary>
    /// Sets or removes a meta attribute of the named resources. A removal applies to both a clone and its resource, and
    /// 'manage' applies to all containers and members.
    /// </summary>
    private void SetMeta(string setting)
    {
        var pair = words.Keyword.With(setting);
        foreach (var resource in TakeResources(Kinds))
        {
            var related = resource.AncestorsAndSelf().Concat(resource.Descendants()).Where(each =>
                each == resource || pair.Name == "is-managed" || Wraps(each, resource) || Wraps(resource, each));
            if (pair.Value != "") resource.PutIn(Meta, pair);
            else related.Elements(Meta).ToList().ForEach(set => set.Put(pair));
        }

        static bool Wraps(XElement outer, XElement inner) => inner.Parent == outer && outer.Name != "group";
    }

    /// <summary>Deletes a resource, its constraints, and any group or clone that it leaves empty.</summary>
    private void Delete(XElement resource)
    {
        draft.Section("constraints").Elements().Forget(resource.DescendantsAndSelf().Select(each => each.Text("id")));
        Move(resource, _ => { });
    }

    /// <summary>
    /// Removes a resource from its parent, and passes it to <paramref name="put"/>. A group or clone that is left empty
    /// is deleted.
    /// </summary>
    private void Move(XElement resource, Action<XElement> put)
    {
        if (resource.Parent is not { } outer) return;
        resource.Remove();
        put(resource);
        if (outer.Name.LocalName is "group" or "clone" or "master"
            && !outer.Elements().Any(each => Kinds.Contains(each.Name.LocalName)))
            Delete(outer);
    }

    private void Group(CibWord id, List<XElement> members)
    {
        var before = Neighbour("before");
        var after = Neighbour("after");
        if (members is [] || members.Exists(each => each.Parent?.Name.LocalName is not ("resources" or "group")))
            throw id.Fault("a group needs primitives that are in no clone or bundle");
        var group = draft.Find(id.Text) is null
            ? draft.Add(Resources, id.Element("group", ("id", id.Text)))
            : draft.Get(id, "group");
        Action<XElement> put = group.Add;
        if (before is not null) put = before.AddBeforeSelf;
        else if (after is not null)
        {
            // Each member is inserted directly after the neighbour, so the last one must be inserted first.
            members.Reverse();
            put = after.AddAfterSelf;
        }

        foreach (var member in members) Move(member, put);

        // Reads 'before ID' or 'after ID', as words or as a flag. Returns null if the command has neither form.
        XElement? Neighbour(string side)
        {
            var name = words.TakePhrase(side) ? words.TakeName("a resource") : flags.Take($"--{side}");
            if (name is null) return null;
            var found = draft.Get(name, "primitive");
            var isOtherMember = found.Parent?.Text("id") == id.Text && !members.Contains(found);
            return isOtherMember ? found : throw id.Fault($"'{side}' must name another member of this group");
        }
    }

    private void Ungroup()
    {
        var group = TakeResource("group");
        var named = TakeResources("primitive");
        if (named.Find(each => each.Parent != group) is { } other)
            throw words.Keyword.Fault($"'{other.Text("id")}' is no member of '{group.Text("id")}'");
        foreach (var member in named is [] ? [.. group.Elements("primitive")] : named) Move(member, Resources.Add);
    }

    private XElement TakeClone(CibWord kind, CibWord? id)
    {
        var clone = kind.Element(kind.Is("master") ? "master" : "clone", ("id", id?.Text));
        do clone.PutIn(Meta, words.TakePairs());
        while (words.TakePhrase("meta"));
        if (kind.Is("promotable")) clone.PutIn(Meta, kind.With("promotable=true"));
        return clone;
    }

    private void Wrap(XElement inner, XElement clone)
    {
        if (inner.Ancestors().Any(each => each.Name.LocalName is "clone" or "master" or "bundle"))
            throw words.Keyword.Fault($"'{inner.Text("id")}' is part of a clone or bundle already");
        draft.Add(Resources, clone, $"{inner.Text("id")}-{clone.Name}");
        Move(inner, clone.AddFirst);
    }

    /// <summary>Clones an existing resource. As in pcs, its constraints move to the clone.</summary>
    private void Clone(XElement inner, XElement clone)
    {
        Wrap(inner, clone);
        foreach (var named in draft.Section("constraints").Elements().SelectMany(ClusterFiles.References))
            if (named.Value == inner.Text("id")) named.Value = clone.Text("id");
        draft.LocationsOf(clone.Text("id")).AddRange(draft.LocationsOf(inner.Text("id")));
    }

    private void Bundle()
    {
        var bundle = words.Begin("bundle");
        while (words.TakeKeyword("container", "network", "port-map", "storage-map", "meta") is { } part)
            if (part.Is("meta")) bundle.PutIn(Meta, words.TakePairs());
            else if (part.Is("network")) words.ParseOptions(bundle.Part("network"));
            else if (part.Is("container"))
                words.ParseOptions(bundle.Part(words.TakeKeyword("docker", "podman", "rkt")?.Text ?? "docker"));
            else if (part.Is("port-map")) bundle.Part("network").Add(words.ParseOptions(part.Element("port-mapping")));
            else bundle.Part("storage").Add(words.ParseOptions(part.Element("storage-mapping")));
        if (flags.Take("--disabled") is { } flag) bundle.PutIn(Meta, flag.With("target-role=Stopped"));
        draft.Add(Resources, bundle);
    }

    private void Ban(string id, CibWord node)
    {
        var promotedFlag = flags.Take("--promoted") ?? flags.Take("--master");
        draft.AddConstraint(node.Element(
            "rsc_location", ("id", $"cli-ban-{id}-on-{node.Text}"), ("rsc", id), ("node", node.Text),
            ("score", "-INFINITY"), ("role", promotedFlag is null ? "Started" : "Promoted")));
    }

    /// <summary>Removes the resource's ban from a node, or from all nodes if none is given.</summary>
    private void Clear(string id, CibWord? node) => draft.Section("constraints").Elements()
        .Where(each => each.Text("id") == $"cli-ban-{id}-on-{node?.Text ?? each.Text("node")}").Remove();

    private CibWord? TakeId() => words.TakeIf(word => !word.IsPair && !word.Is(Keywords));

    private List<XElement> TakeOperations()
    {
        var operations = new List<XElement>();
        while (TakeId() is { } action) operations.Add(PcsElements.Operation(action, words.TakePairs()));
        return operations is [] ? throw words.Expected("an action, such as monitor") : operations;
    }

    private XElement TakeResource(params string[] kinds) => draft.Get(words.TakeName("a resource"), kinds);

    private List<XElement> TakeResources(params string[] kinds) =>
        words.TakeAll(word => !word.IsPair).ConvertAll(word => draft.Get(word, kinds));
}
