using System.Xml;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Validates a CIB against the rules of Pacemaker's schema that the scheduler relies on, and against the size limits of
/// a plan. A hand-edited file can break these rules, so each error gives the line.
/// </summary>
internal static class CibStructure
{
    private const int MaxInstances = 4096;

    private static readonly (string Element, string Attribute)[] Required =
    [
        ("nvpair", "name"), ("op", "name"), ("expression", "attribute"), ("expression", "operation"),
    ];

    /// <exception cref="XmlException">The CIB breaks a rule or exceeds a limit.</exception>
    public static void Check(CibElement root, SchedulerInput input)
    {
        var all = root.Subtree.Where(each => each.IsRead).ToList();
        var resources = all.FindAll(IsResource);
        CheckNames(resources, each => each.Peek("id"));
        CheckNames(all.Where(each => each.Name == "node"), each => each.Peek("uname") ?? each.Peek("id"));
        resources.ForEach(CheckMembers);
        all.ForEach(CheckAttributes);
        CheckOrders(all.FindAll(each => each.Name == "rsc_order"), input);
    }

    /// <summary>
    /// Rejects an order in which an action would wait for itself, such as one between a group and its own member.
    /// </summary>
    private static void CheckOrders(List<CibElement> elements, SchedulerInput input)
    {
        var tagged = input.Tags.ToLookup(tag => tag.Key, tag => tag.Value);
        var groups = input.Resources.Where(each => each.Kind == ResourceKind.Group).ToLookup(each => each.Id);
        foreach (var (element, order) in elements.Zip(input.Orders))
        {
            // A step is a resource and the action that the order names for it.
            var steps = order.Sets.SelectMany(set => Steps(set.Resources, set.Action ?? "start"))
                .Concat(Steps([order.First], order.FirstAction)).Concat(Steps([order.Then], order.ThenAction))
                .ToHashSet();
            var inside =
                from step in steps
                from member in groups[step.Id].SelectMany(each => each.Children)
                where steps.Contains((member.Id, step.Action))
                select member.Id;
            var repeated = order.Sets.Where(set => set.Sequential)
                .SelectMany(set => Steps(set.Resources, action: "").GroupBy(step => step.Id))
                .Where(same => same.Count() > 1).Select(same => same.Key);
            if (inside.Concat(repeated).FirstOrDefault() is { } twice)
                throw element.Fault($"this orders '{twice}' after itself; name it or its group, and only once");
        }

        // A name that is a tag stands for all resources with that tag.
        IEnumerable<(string Id, string Action)> Steps(IEnumerable<string> names, string action) =>
            names.SelectMany(name => tagged[name].FirstOrDefault() ?? [name]).Select(id => (id, action));
    }

    private static void CheckAttributes(CibElement element)
    {
        foreach (var (kind, name) in Required)
            if (kind == element.Name && (element.Peek(name) ?? element.Target.Peek(name)) is null or "")
                throw element.Fault($"this {kind} has no '{name}'; add it");
        // A clone gives its size in an nvpair, and a bundle in an attribute of its container element.
        var count = element.Peek("name") == "clone-max"
            ? element.Target.Peek("value")
            : element.Peek("replicas") ?? element.Peek("promoted-max") ?? element.Peek("masters");
        if (count is not null && Written.Score(count) > MaxInstances)
            throw element.Fault($"a clone or bundle may have {MaxInstances} instances in a plan; lower that number");
        if (CibValue.Count(element.Peek("replicas") ?? "") == 0)
            throw element.Fault("a bundle needs a replica in a plan; to stop it, set target-role=Stopped");
    }

    private static bool IsResource(CibElement element) =>
        element is { IsRead: true, Name: "primitive" or "group" or "clone" or "master" or "bundle" };

    private static void CheckNames(IEnumerable<CibElement> elements, Func<CibElement, string?> nameOf)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var each in elements)
        {
            if (nameOf(each) is not { Length: > 0 } name) throw each.Fault($"this {each.Name} has no name; add one");
            if (!seen.Add(name)) throw each.Fault($"'{name}' is defined twice; remove or rename one");
        }
    }

    /// <summary>Checks the number and the kinds of the resources that a resource contains.</summary>
    private static void CheckMembers(CibElement outer)
    {
        var members = outer.Content.Where(IsResource).ToList();
        var named = $"the {outer.Name} '{outer.Id}'";
        if (members is [] && outer.Name is "clone" or "master" or "group")
            throw outer.Fault($"{named} has no resource; add one, or remove it");
        // Ocf exports unique instances with roles as a clone that lists them.
        var isList = outer.Name == "group" || outer.Subtree.Any(it => it.Peek("name") == CloneSettings.NamedInstances);
        if (members is [_, var second, ..] && !isList)
            throw second.Fault($"{named} can have only one resource; move '{second.Id}' out of it");
        if (outer.Name == "group" && members.Find(each => each.Name != "primitive") is { } inner)
            throw inner.Fault($"{named} can have only primitives; move '{inner.Id}' out of it");
    }
}
