using System.Xml;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// The rules of Pacemaker's schema that the scheduler takes for granted, and the limits of a plan. A file that was
/// edited by hand can break them, and its author needs the line.
/// </summary>
internal static class CibStructure
{
    private const int MaxInstances = 4096;

    /// <exception cref="XmlException">The configuration breaks one.</exception>
    public static void Check(CibElement root)
    {
        var all = root.Child("configuration")?.Subtree.Where(each => each.IsAsked).ToList() ?? [];
        var resources = all.FindAll(IsResource);
        CheckNames(resources, each => each.Peek("id"));
        CheckNames(all.Where(each => each.Name == "node"), each => each.Peek("uname") ?? each.Peek("id"));
        resources.ForEach(CheckMembers);
        foreach (var each in all)
        {
            var count = each.Peek("name") == "clone-max"
                ? each.Target.Peek("value")
                : each.Peek("replicas") ?? each.Peek("promoted-max") ?? each.Peek("masters");
            if (count is not null && Written.Score(count) > MaxInstances)
                throw each.Fault($"a clone or bundle may have {MaxInstances} instances in a plan; lower that number");
        }
    }

    private static bool IsResource(CibElement element) =>
        element is { IsAsked: true, Name: "primitive" or "group" or "clone" or "master" or "bundle" };

    private static void CheckNames(IEnumerable<CibElement> elements, Func<CibElement, string?> nameOf)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var each in elements)
            if (nameOf(each) is not { Length: > 0 } name) throw each.Fault($"this {each.Name} has no name; add one");
            else if (!seen.Add(name)) throw each.Fault($"'{name}' is defined twice; remove or rename one");
    }

    private static void CheckMembers(CibElement outer)
    {
        var (members, named) = (outer.Content.Where(IsResource).ToList(), $"the {outer.Name} '{outer.Id}'");
        if (members is [] && outer.Name is "clone" or "master" or "group")
            throw outer.Fault($"{named} has no resource; add one, or remove it");
        if (members is [_, var second, ..] && outer.Name != "group")
            throw second.Fault($"{named} can have only one resource; move '{second.Id}' out of it");
        if (outer.Name == "group" && members.Find(each => each.Name != "primitive") is { } inner)
            throw inner.Fault($"{named} can have only primitives; move '{inner.Id}' out of it");
    }
}
