using System.Xml;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Validates a CIB against the rules of Pacemaker's schema that the scheduler relies on, and against the size limits of
/// a plan. A hand-edited file can break these rules, so each error gives the line.
/// </summary>
/// <remarks>
/// Only the elements that <see cref="CibReader"/> has read (<c>IsRead</c>) are checked. <c>Peek</c> returns an
/// attribute without marking it as read.
/// </remarks>
internal static class CibStructure
{
    private const int MaxInstances = 4096;

    private static readonly (string Element, string Attribute)[] RequiredAttributes =
    [
        ("nvpair", "name"), ("op", "name"), ("expression", "attribute"), ("expression", "operation"),
    ];

    /// <exception cref="XmlException">The CIB breaks a rule or exceeds a limit.</exception>
    public static void Check(CibElement root, SchedulerInput input)
    {
        var elements = root.Subtree.Where(each => each.IsRead).ToList();
        var resources = elements.FindAll(IsResource);
        CheckUniqueNames(resources, each => each.Peek("id"));
        CheckUniqueNames(elements.Where(each => each.Name == "node"), each => each.Peek("uname") ?? each.Peek("id"));
        resources.ForEach(CheckMembers);
        elements.ForEach(CheckAttributes);
        CheckOrders(elements.FindAll(each => each.Name == "rsc_order"), input);
    }

    /// <summary>
    /// Rejects an order in which an action would wait for itself, such as one between a group and its own member.
    /// </summary>
    private static void CheckOrders(List<CibElement> elements, SchedulerInput input)
    {
        var idsByTag = input.Tags.ToLookup(tag => tag.Key, tag => tag.Value);
        var groups = input.Resources.Where(each => each.Kind == ResourceKind.Group).ToLookup(each => each.Id);
        // The elements are the rsc_order elements from which input.Orders was read, in the same order.
        foreach (var (element, order) in elements.Zip(input.Orders))
        {
            // A step is a resource and the action that the order names for it.
            var steps = order.Sets.SelectMany(set => ExpandToSteps(set.Resources, set.Action ?? "start"))
                .Concat(ExpandToSteps([order.First], order.FirstAction))
                .Concat(ExpandToSteps([order.Then], order.ThenAction))
                .ToHashSet();
            // There are two ways to order a resource after itself. One is to name a group and also one of its members
            // for the same action.
            var membersOrderedWithGroup =
                from step in steps
                from member in groups[step.Id].SelectMany(each => each.Children)
                where steps.Contains((member.Id, step.Action))
                select member.Id;
            // The other is to list a resource twice in a set whose resources act one after another.
            var repeatedInSequence = order.Sets.Where(set => set.Sequential)
                .SelectMany(set => ExpandToSteps(set.Resources, action: "").GroupBy(step => step.Id))
                .Where(duplicates => duplicates.Count() > 1).Select(duplicates => duplicates.Key);
            if (membersOrderedWithGroup.Concat(repeatedInSequence).FirstOrDefault() is { } selfOrderedId)
                throw element.CreateException(
                    $"this orders '{selfOrderedId}' after itself; name it or its group, and only once");
        }

        // A name that is a tag stands for all resources with that tag.
        IEnumerable<(string Id, string Action)> ExpandToSteps(IEnumerable<string> names, string action) =>
            names.SelectMany(name => idsByTag[name].FirstOrDefault() ?? [name]).Select(id => (id, action));
    }

    private static void CheckAttributes(CibElement element)
    {
        foreach (var (kind, name) in RequiredAttributes)
        {
            if (kind != element.Name) continue;

            // An element with an id-ref may take the attribute from the element that it refers to, which is its Target.
            var value = element.Peek(name) ?? element.Target.Peek(name);
            if (string.IsNullOrEmpty(value)) throw element.CreateException($"this {kind} has no '{name}'; add it");
        }

        // A clone gives its size in an nvpair, and a bundle in an attribute of its container element.
        var instanceCount = element.Peek("name") == "clone-max"
            ? element.Target.Peek("value")
            : element.Peek("replicas") ?? element.Peek("promoted-max") ?? element.Peek("masters");
        if (instanceCount is not null && Written.Score(instanceCount) > MaxInstances)
            throw element.CreateException(
                $"a clone or bundle may have {MaxInstances} instances in a plan; lower that number");
        if (CibValue.ParseCount(element.Peek("replicas") ?? "") == 0)
            throw element.CreateException("a bundle needs a replica in a plan; to stop it, set target-role=Stopped");
    }

    private static bool IsResource(CibElement element) =>
        element is { IsRead: true, Name: "primitive" or "group" or "clone" or "master" or "bundle" };

    private static void CheckUniqueNames(IEnumerable<CibElement> elements, Func<CibElement, string?> nameOf)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var each in elements)
        {
            if (nameOf(each) is not { Length: > 0 } name)
                throw each.CreateException($"this {each.Name} has no name; add one");
            if (!seen.Add(name)) throw each.CreateException($"'{name}' is defined twice; remove or rename one");
        }
    }

    /// <summary>Checks the number and the kinds of the resources that a resource contains.</summary>
    private static void CheckMembers(CibElement container)
    {
        var members = container.UnmarkedChildren.Where(IsResource).ToList();
        var label = $"the {container.Name} '{container.Id}'";
        var needsMember = container.Name is "clone" or "master" or "group";
        if (members is [] && needsMember)
            throw container.CreateException($"{label} has no resource; add one, or remove it");
        // A clone normally contains one resource. The exception is a clone that Ocf has exported for unique instances
        // with roles: it lists each instance as a member, and is marked with a special attribute.
        var allowsManyMembers = container.Name == "group"
            || container.Subtree.Any(element => element.Peek("name") == CloneSettings.NamedInstancesAttribute);
        if (members is [_, var second, ..] && !allowsManyMembers)
            throw second.CreateException($"{label} can have only one resource; move '{second.Id}' out of it");
        if (container.Name == "group" && members.Find(each => each.Name != "primitive") is { } nonPrimitive)
            throw nonPrimitive.CreateException($"{label} can have only primitives; move '{nonPrimitive.Id}' out of it");
    }
}
