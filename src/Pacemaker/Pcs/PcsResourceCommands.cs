using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// Applies the commands of <c>pcs resource</c> and <c>pcs stonith</c> that create and change resources to a draft.
/// </summary>
/// <remarks>
/// The command is consumed word by word, so the order of the <c>Take…</c> calls follows its syntax. <c>TakePhrase</c>
/// consumes its keywords if they come next, with '|' between alternative spellings. A "pair" is a word of the form
/// <c>NAME=VALUE</c>, and setting a pair with an empty value removes it. The draft is a CIB, in which a single resource
/// is a <c>primitive</c> element, and <c>master</c> is the older form of a promotable clone.
/// </remarks>
internal sealed class PcsResourceCommands(CibStatement words, PcsFlags flags, PcsDraft draft)
{
    private const string MetaAttributes = "meta_attributes";

    private static readonly string[] ResourceKinds = ["primitive", "group", "clone", "master", "bundle"];
    private static readonly string[] Keywords = ["op", "meta", "clone", "promotable", "master", "group", "bundle"];

    /// <summary>
    /// The agents that exist only in <c>ocf:pacemaker</c>. They are listed here because pcs resolves a bare name by
    /// searching the installed agents.
    /// </summary>
    private static readonly string[] PacemakerOnlyAgents =
        ["ping", "controld", "remote", "attribute", "HealthCPU", "HealthIOWait", "HealthSMART", "ifspeed"];

    private XElement Resources => draft.Section("resources");

    /// <summary>Applies the command. <paramref name="isDevice"/> is true for <c>pcs stonith</c>.</summary>
    /// <returns>False if the command is not one that this class handles.</returns>
    public bool Apply(bool isDevice)
    {
        if (words.TakePhrase("create")) Create(words.TakeName("an id"), words.TakeName("an agent"), isDevice);
        else if (words.TakePhrase("update")) Update(TakeResource(ResourceKinds));
        else if (words.TakePhrase("meta")) TakeResource(ResourceKinds).SetPairsIn(MetaAttributes, words.TakePairs());
        else if (words.TakePhrase("utilization"))
            TakeResource("primitive").SetPairsIn("utilization", words.TakePairs());
        else if (words.TakePhrase("op add"))
            TakeResource("primitive").GetOrAddChild("operations").Add(TakeOperations());
        else if (words.TakePhrase("op remove|delete")) RemoveOperation(TakeResource("primitive"));
        else if (words.TakePhrase("enable")) SetOrRemoveMetaAttribute("target-role=");
        else if (words.TakePhrase("disable")) SetOrRemoveMetaAttribute("target-role=Stopped");
        else if (words.TakePhrase("manage")) SetOrRemoveMetaAttribute("is-managed=");
        else if (words.TakePhrase("unmanage")) SetOrRemoveMetaAttribute("is-managed=false");
        else if (words.TakePhrase("delete|remove")) TakeResources(ResourceKinds).ForEach(Delete);
        else if (words.TakePhrase("group add")) AddToGroup(words.TakeName("a group"), TakeResources("primitive"));
        else if (words.TakePhrase("group remove|delete") || words.TakePhrase("ungroup")) Ungroup();
        else if (words.TakePhrase("bundle create")) CreateBundle();
        else if (words.TakePhrase("ban"))
            Ban(TakeResource(ResourceKinds).AttributeText("id"), words.TakeName("a node"));
        else if (words.TakePhrase("clear"))
            ClearBan(TakeResource(ResourceKinds).AttributeText("id"), words.TakeIf(_ => true));
        else if (words.TakeKeyword("clone", "promotable", "master") is { } kind)
        {
            var first = words.TakeName("a resource");
            var second = TakeId();
            // The syntax is 'master [ID] RESOURCE', but 'clone RESOURCE [ID]'.
            var (inner, id) = kind.IsKeyword("master") && second is not null ? (second, first) : (first, second);
            CloneExistingResource(draft.Get(inner, "primitive", "group"), TakeClone(kind, id));
        }
        else return false;

        return true;
    }

    /// <summary>Adds a primitive, in the group, clone or bundle that the command names. Returns it.</summary>
    public XElement Create(CibWord id, CibWord agent, bool isDevice)
    {
        var primitive = id.CreateElement("primitive", ("id", id.Text));
        var clone = default(XElement);
        var bundle = default(XElement);
        CrmResources.SetAgent(primitive, agent.WithText(GetImpliedPrefix(agent.Text, isDevice) + agent.Text));
        primitive.SetPairsIn("instance_attributes", words.TakePairs());
        var group = flags.Consume("--group");
        while (words.TakeKeyword(Keywords) is { } keyword)
            if (keyword.IsKeyword("op")) primitive.GetOrAddChild("operations").Add(TakeOperations());
            else if (keyword.IsKeyword("meta")) primitive.SetPairsIn(MetaAttributes, words.TakePairs());
            else if (keyword.IsKeyword("group")) group = words.TakeName("a group");
            else if (keyword.IsKeyword("bundle")) bundle = TakeResource("bundle");
            else clone = TakeClone(keyword, TakeId());

        // Apply --disabled to the outermost element that this command creates.
        if (flags.Consume("--disabled") is { } flag)
            (clone ?? primitive).SetPairsIn(MetaAttributes, flag.WithText("target-role=Stopped"));
        draft.Add(bundle ?? Resources, primitive);
        try
        {
            if (clone is not null) WrapInClone(primitive, clone);
            if (group is not null) AddToGroup(group, [primitive]);
        }
        catch (CibFault)
        {
            // A command that fails must leave nothing behind in the draft.
            Delete(primitive);
            throw;
        }

        AddDefaultMonitor(primitive, id, usesDefaultOperations: flags.Consume("--no-default-ops") is null && !isDevice);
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
    private void AddDefaultMonitor(XElement primitive, CibWord id, bool usesDefaultOperations)
    {
        var operations = primitive.GetOrAddChild("operations");
        var lacksMonitor = operations.Elements().All(each => each.AttributeText("name") != "monitor");
        if (lacksMonitor) operations.Add(id.CreateElement("op", ("name", "monitor"), ("interval", "60s")));
        if (!usesDefaultOperations) return;
        // The real pcs would add the agent's advised operations, which are unknown here. Tell the user so, but only for
        // the first such resource, at which SkippedChecks is still empty.
        if (draft.SkippedChecks.Count == 0)
            draft.AddAssumption(
                id, ImportImpact.Operation,
                "pcs adds the operations that each agent advises. Here a missing monitor runs every 60s, and missing "
                + "timeouts are the defaults; 'pcs cluster cib' has the real ones");

        // 'ocf doctor' must not complain about timeouts, or about monitors, that pcs would have filled in.
        draft.SkippedChecks.Add((id, ShortTimeout.Check.Kind));
        if (!lacksMonitor) return;
        draft.SkippedChecks.Add((id, UnwatchedRole.Check.Kind));
        // Mark the added monitor as a guess, so that it is not mistaken for one that the command gave.
        operations.Elements().Last().AddAnnotation(CibText.Guess);
    }

    private void Update(XElement resource)
    {
        resource.SetPairsIn(resource.Name == "primitive" ? "instance_attributes" : MetaAttributes, words.TakePairs());
        var existingOperations = resource.Elements("operations").Elements().ToList();
        while (words.TakeKeyword("op", "meta") is { } keyword)
            if (keyword.IsKeyword("meta")) resource.SetPairsIn(MetaAttributes, words.TakePairs());
            else
                foreach (var operation in TakeOperations())
                {
                    // The operation replaces the first existing one with the same name and role. One that has been
                    // replaced already has no parent.
                    existingOperations.Where(each => each.Parent is not null)
                        .Where(each => HasValue(each, "name", operation.AttributeText("name"))
                            && HasValue(each, "role", operation.AttributeText("role")))
                        .Take(1).Remove();
                    resource.GetOrAddChild("operations").Add(operation);
                }
    }

    private void RemoveOperation(XElement primitive)
    {
        var action = words.TakeName("an action");
        var pairs = words.TakePairs();
        var found = primitive.GetOrAddChild("operations").Elements()
            .Where(each =>
                each.AttributeText("name") == action.Text && pairs.All(pair => HasValue(each, pair.Name, pair.Value)));
        if (!found.Any())
            throw action.CreateFault($"the resource has no such operation{DescribeMonitors(primitive)}");
        found.Remove();
    }

    private static string DescribeMonitors(XElement primitive)
    {
        var monitors =
            from each in primitive.GetOrAddChild("operations").Elements()
            where each.AttributeText("name") == "monitor"
                && CibValue.ParseTimeout(each.AttributeText("interval")) is not null
            let role = each.AttributeText("role")
            select $"interval={each.AttributeText("interval")}{(role == "" ? "" : $" role={role}")}";
        return monitors.Any() ? $"; its monitors are {string.Join(", ", monitors)}" : "";
    }

    /// <summary>
    /// Whether an attribute of the operation has this value. As in pcs, times are compared by their length, and a
    /// role's old name equals its new one.
    /// </summary>
    private static bool HasValue(XElement operation, string name, string value)
    {
        var actual = operation.AttributeText(name);
        if (actual == value) return true;
        if (name is "interval" or "timeout")
            return CibValue.ParseDuration(value) is { } time && time == CibValue.ParseDuration(actual);
        return name == "role" && CibValue.ParseRole(value) is { } role && role == CibValue.ParseRole(actual);
    }

    /// <summary>
    /// Sets a meta attribute of the named resources from <c>NAME=VALUE</c>. An empty value removes the attribute.
    /// </summary>
    private void SetOrRemoveMetaAttribute(string setting)
    {
        var pair = words.Keyword.WithText(setting);
        foreach (var resource in TakeResources(ResourceKinds))
        {
            if (pair.Value != "")
            {
                resource.SetPairsIn(MetaAttributes, pair);
                continue;
            }

            // Remove the attribute from the resource, from the clone or bundle around it, and from the resource that it
            // wraps. 'is-managed' is removed from all ancestors and descendants.
            var related = resource.AncestorsAndSelf().Concat(resource.Descendants()).Where(each =>
                each == resource || pair.Name == "is-managed" || Wraps(each, resource) || Wraps(resource, each));
            related.Elements(MetaAttributes).ToList().ForEach(set => set.SetPairs(pair));
        }

        // Whether the outer element is the clone or bundle directly around the inner one.
        static bool Wraps(XElement outer, XElement inner) => inner.Parent == outer && outer.Name != "group";
    }

    /// <summary>Deletes a resource, its constraints, and any group or clone that it leaves empty.</summary>
    private void Delete(XElement resource)
    {
        draft.Section("constraints").Elements()
            .RemoveReferencesTo(resource.DescendantsAndSelf().Select(each => each.AttributeText("id")));

        // A move to nowhere removes the resource, and deletes a container that it leaves empty.
        Move(resource, insert: _ => { });
    }

    /// <summary>
    /// Removes a resource from its parent, and passes it to <paramref name="insert"/>. A group or clone that is left
    /// empty is deleted.
    /// </summary>
    private void Move(XElement resource, Action<XElement> insert)
    {
        if (resource.Parent is not { } outer) return;
        resource.Remove();
        insert(resource);
        if (outer.Name.LocalName is "group" or "clone" or "master"
            && !outer.Elements().Any(each => ResourceKinds.Contains(each.Name.LocalName)))
            Delete(outer);
    }

    private void AddToGroup(CibWord id, List<XElement> members)
    {
        var before = ReadNeighbour("before");
        var after = ReadNeighbour("after");
        if (members is [] || members.Exists(each => each.Parent?.Name.LocalName is not ("resources" or "group")))
            throw id.CreateFault("a group needs primitives that are in no clone or bundle");
        var group = draft.Find(id.Text) is null
            ? draft.Add(Resources, id.CreateElement("group", ("id", id.Text)))
            : draft.Get(id, "group");
        Action<XElement> insert = group.Add;
        if (before is not null) insert = before.AddBeforeSelf;
        else if (after is not null)
        {
            // Each member is inserted directly after the neighbour, so the last one must be inserted first.
            members.Reverse();
            insert = after.AddAfterSelf;
        }

        foreach (var member in members) Move(member, insert);

        // Reads 'before ID' or 'after ID', as words or as a flag. Returns null if the command has neither form.
        XElement? ReadNeighbour(string side)
        {
            var name = words.TakePhrase(side) ? words.TakeName("a resource") : flags.Consume($"--{side}");
            if (name is null) return null;
            var found = draft.Get(name, "primitive");
            var isOtherMember = found.Parent?.AttributeText("id") == id.Text && !members.Contains(found);
            return isOtherMember ? found : throw id.CreateFault($"'{side}' must name another member of this group");
        }
    }

    /// <summary>Moves the named members out of a group, or all members if the command names none.</summary>
    private void Ungroup()
    {
        var group = TakeResource("group");
        var named = TakeResources("primitive");
        if (named.Find(each => each.Parent != group) is { } other)
            throw words.Keyword
                .CreateFault($"'{other.AttributeText("id")}' is no member of '{group.AttributeText("id")}'");
        foreach (var member in named is [] ? [.. group.Elements("primitive")] : named) Move(member, Resources.Add);
    }

    /// <summary>Reads the options of a clone, and returns its element, which is not in the draft yet.</summary>
    private XElement TakeClone(CibWord kind, CibWord? id)
    {
        var clone = kind.CreateElement(kind.IsKeyword("master") ? "master" : "clone", ("id", id?.Text));
        // The options may follow directly, or after the word 'meta'.
        clone.SetPairsIn(MetaAttributes, words.TakePairs());
        while (words.TakePhrase("meta")) clone.SetPairsIn(MetaAttributes, words.TakePairs());
        if (kind.IsKeyword("promotable")) clone.SetPairsIn(MetaAttributes, kind.WithText("promotable=true"));
        return clone;
    }

    private void WrapInClone(XElement inner, XElement clone)
    {
        if (inner.Ancestors().Any(each => each.Name.LocalName is "clone" or "master" or "bundle"))
            throw words.Keyword.CreateFault($"'{inner.AttributeText("id")}' is part of a clone or bundle already");
        draft.Add(Resources, clone, $"{inner.AttributeText("id")}-{clone.Name}");
        Move(inner, clone.AddFirst);
    }

    /// <summary>Clones an existing resource. As in pcs, its constraints move to the clone.</summary>
    private void CloneExistingResource(XElement inner, XElement clone)
    {
        WrapInClone(inner, clone);
        foreach (var reference in draft.Section("constraints").Elements()
            .SelectMany(ClusterFiles.GetResourceReferences))
            if (reference.Value == inner.AttributeText("id")) reference.Value = clone.AttributeText("id");
        // The draft also indexes the location constraints by resource, so list them under the clone too.
        draft.LocationsOf(clone.AttributeText("id")).AddRange(draft.LocationsOf(inner.AttributeText("id")));
    }

    private void CreateBundle()
    {
        var bundle = words.BeginElement("bundle");
        while (words.TakeKeyword("container", "network", "port-map", "storage-map", "meta") is { } part)
            if (part.IsKeyword("meta")) bundle.SetPairsIn(MetaAttributes, words.TakePairs());
            else if (part.IsKeyword("network")) words.ParseOptions(bundle.GetOrAddChild("network"));
            else if (part.IsKeyword("container"))
                words.ParseOptions(
                    bundle.GetOrAddChild(words.TakeKeyword("docker", "podman", "rkt")?.Text ?? "docker"));
            else if (part.IsKeyword("port-map"))
                bundle.GetOrAddChild("network").Add(words.ParseOptions(part.CreateElement("port-mapping")));
            else bundle.GetOrAddChild("storage").Add(words.ParseOptions(part.CreateElement("storage-mapping")));
        if (flags.Consume("--disabled") is { } flag)
            bundle.SetPairsIn(MetaAttributes, flag.WithText("target-role=Stopped"));
        draft.Add(Resources, bundle);
    }

    private void Ban(string id, CibWord node)
    {
        var promotedFlag = flags.Consume("--promoted") ?? flags.Consume("--master");
        draft.AddConstraint(node.CreateElement(
            "rsc_location", ("id", $"cli-ban-{id}-on-{node.Text}"), ("rsc", id), ("node", node.Text),
            ("score", "-INFINITY"), ("role", promotedFlag is null ? "Started" : "Promoted")));
    }

    /// <summary>Removes the resource's ban from a node, or from all nodes if none is given.</summary>
    private void ClearBan(string id, CibWord? node) => draft.Section("constraints").Elements()
        .Where(each => each.AttributeText("id") == $"cli-ban-{id}-on-{node?.Text ?? each.AttributeText("node")}")
        .Remove();

    /// <summary>Consumes the next word if it is neither a pair nor a keyword. Returns null otherwise.</summary>
    private CibWord? TakeId() => words.TakeIf(word => !word.IsPair && !word.IsKeyword(Keywords));

    private List<XElement> TakeOperations()
    {
        var operations = new List<XElement>();
        while (TakeId() is { } action) operations.Add(PcsElements.CreateOperation(action, words.TakePairs()));
        return operations is [] ? throw words.CreateSyntaxFault("an action, such as monitor") : operations;
    }

    private XElement TakeResource(params string[] kinds) => draft.Get(words.TakeName("a resource"), kinds);

    private List<XElement> TakeResources(params string[] kinds) =>
        words.TakeAll(word => !word.IsPair).ConvertAll(word => draft.Get(word, kinds));
}
