using System.Xml.Linq;
using Ocf.Resources.Scheduling;
using static Ocf.Tests.EditedCib;

namespace Ocf.Tests;

/// <summary>Which real actions of a plan wait for which, directly or through any other steps.</summary>
internal sealed class ActionOrder
{
    private readonly Dictionary<string, HashSet<string>> _before = [];

    /// <param name="steps">By their ids. Those without a name only pass an order on.</param>
    private ActionOrder(Dictionary<int, (string? Name, int[] After)> steps)
    {
        foreach (var (name, after) in steps.Values)
        {
            if (name is null) continue;
            var (seen, open) = (new HashSet<int>(), new Stack<int>(after));
            while (open.TryPop(out var id))
                if (steps.TryGetValue(id, out var step) && seen.Add(id))
                    Array.ForEach(step.After, open.Push);
            _before[name] = [.. seen.Select(id => steps[id].Name).OfType<string>().Where(first => first != name)];
        }
    }

    /// <summary>One notification of ours stands for all that an instance gets, so it has no place in time.</summary>
    public static ActionOrder In(IEnumerable<PlannedAction> actions) => new(actions.Index().ToDictionary(
        each => each.Index,
        each => (each.Item is { IsPseudo: false, Task: not "notify" } ? SuiteCase.Text(each.Item) : null,
            each.Item.After.ToArray())));

    /// <param name="graph">What <c>crm_simulate --save-graph</c> writes.</param>
    public static ActionOrder In(XElement graph) => new(graph.Descendants("action_set").Elements().ToDictionary(
        IdOf, action => (NameOf(action), action.Ancestors("synapse").Descendants("trigger").Elements().Select(IdOf)
            .ToArray())));

    public bool Has(string first, string then) => _before[then].Contains(first);

    /// <summary>The ordered pairs among the actions that the other plan has too.</summary>
    public HashSet<(string First, string Then)> PairsBeside(ActionOrder other) =>
    [
        .. from then in _before.Keys.Where(other._before.ContainsKey)
           from first in _before[then].Where(other._before.ContainsKey)
           select (first, then),
    ];

    /// <summary>Whether no action of both plans lies between the two.</summary>
    public bool IsDirect(string first, string then, ActionOrder other) =>
        !_before[then].Any(between => other._before.ContainsKey(between) && Has(first, between));

    private static int IdOf(XElement action) => (int?)action.Attribute("id") ?? -1;

    private static string? NameOf(XElement action)
    {
        if (action.Name == "pseudo_event") return null;
        var (task, values) = (Of(action, "operation"), action.Element("attributes"));
        if (task == "stonith") task = Of(values, "CRM_meta_stonith_action");
        if (Of(values, "CRM_meta_interval") is not ("" or "0") and var interval) task += "=" + interval;
        return $"{action.Element("primitive")?.Attribute("id")?.Value ?? "-"} {task} {Of(action, "on_node")}";
    }
}
