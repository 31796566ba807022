namespace Ocf.Sim.Tests;

internal enum ServiceKind
{
    Primitive,
    Group,
    Clone,
    InterleavedClone,
    Promotable,
}

/// <param name="Name">The id of the resource. The members of a group are that name with 0 and 1.</param>
/// <param name="Banned">One bit for each node.</param>
/// <param name="Weight">The capacity that each of its members takes.</param>
/// <param name="HasEqualScores">Its agent gives a replica the same promotion score as the primary.</param>
internal sealed record SmallService(
    string Name, ServiceKind Kind, int Banned, int? Preferred, int Weight, bool IsDisabled, bool HasEqualScores)
{
    public bool IsClone => Kind is not (ServiceKind.Primitive or ServiceKind.Group);

    public string[] Members => Kind == ServiceKind.Group ? [$"{Name}0", $"{Name}1"] : [Name];
}

/// <summary>A service in any role, or in the promoted one.</summary>
internal sealed record ServiceRole(SmallService Service, bool IsPromoted)
{
    public override string ToString() => IsPromoted ? $"promoted {Service.Name}" : Service.Name;
}

internal sealed record SmallColocation(ServiceRole Dependent, ServiceRole Primary, bool IsApart);

/// <param name="Firsts">One of them is enough.</param>
/// <param name="IsWrittenAsStops">The file has the order of the two stops, which implies that of the starts.</param>
internal sealed record SmallOrder(ServiceRole[] Firsts, SmallService Then, bool IsWrittenAsStops);

/// <summary>A few services with mandatory constraints on a few nodes, drawn from a seed.</summary>
internal sealed class SmallLayout
{
    private readonly Random _random;

    public SmallLayout(int seed)
    {
        _random = new Random(seed);
        Nodes = _random.Next(2, 4);
        Capacity = Chance(25) ? _random.Next(2, 5) : null;
        Services = [.. "abcde".Take(_random.Next(3, 6)).Select(DrawService)];

        // Each service depends only on those before it in a shuffled list, so no constraints form a cycle.
        SmallService[] ranked = [.. Services];
        _random.Shuffle(ranked);
        for (var later = 1; later < ranked.Length; later++)
            for (var earlier = 0; earlier < later; earlier++)
                DrawConstraints(ranked[later], ranked[earlier], ranked[..earlier]);
    }

    public int Nodes { get; }

    /// <summary>That of each node; null if capacity does not count.</summary>
    public int? Capacity { get; }

    public SmallService[] Services { get; }

    public List<SmallColocation> Colocations { get; } = [];

    public List<SmallOrder> Orders { get; } = [];

    /// <summary>A scenario in which the agents finish in any order, and the cluster may be disturbed once.</summary>
    /// <param name="failsStop">The disturbance is a stop that fails and is left as it is.</param>
    public string Write(bool failsStop)
    {
        var utilization = Capacity is { } capacity ? $"utilization: {{cpu: {capacity}}}" : "";
        var nodes = Enumerable.Range(1, Nodes).Select(node => $"n{node}: {{{utilization}}}");
        var constraints = Colocations.Select(Write).Concat(Orders.Select(Write));
        var claim = failsStop
            ? "always: [{that: quorate(n1), from: 10s, until: 70s}]"
            : "eventually: [{that: stable, after: last, within: 2m, hold: 10s}]";
        return $$"""
            ocf: 1
            name: layout
            limit: 10m
            cluster:
              nodes: { {{string.Join(", ", nodes)}} }
              quorum: {two-node: {{(Nodes == 2 ? "true" : "false")}} }
              properties: {placement-strategy: {{(Capacity is null ? "default" : "utilization")}} }
              fencing: [{id: pdu, agent: "sim:power-switch"}]
              resources:{{Lines(Services.Select(service => Write(service, failsStop)))}}
              constraints: [{{string.Join(", ", constraints)}}]
            agents:{{Lines(Services.Select(WriteAgent))}}
            steps: [{{DrawSteps(failsStop)}}]
            expect:
              invariants: [constraints-hold, {{(failsStop ? "no-split-brain" : "converges")}}]
              {{claim}}
            """;

        static string Lines(IEnumerable<string> items) => string.Concat(items.Select(item => $"\n    - {item}"));
    }

    private static string Write(SmallColocation each) =>
        $"{{colocation: {each.Dependent} with {each.Primary}, score: {(each.IsApart ? "-" : "")}INFINITY}}";

    private static string Write(SmallOrder order)
    {
        if (order is { IsWrittenAsStops: true, Firsts: [var (provider, isPromoted)] })
            return $"{{order: stop {order.Then.Name} then {(isPromoted ? "demote" : "stop")} {provider.Name}}}";
        var firsts = order.Firsts.Select(first => (first.IsPromoted ? "promote " : "") + first.Service.Name);
        return $"{{order: {string.Join(" or ", firsts)} then {order.Then.Name}}}";
    }

    private static string WriteAgent(SmallService service)
    {
        var scores = service.HasEqualScores ? $", attributes: [{{name: master-{service.Name}, started: 10}}]" : "";
        return $"{{agent: 'ocf:test:{service.Name}', start: 100ms..2s, stop: 100ms..1s{scores}}}";
    }

    private bool Chance(int percent) => _random.Next(100) < percent;

    private SmallService DrawService(char letter)
    {
        ServiceKind[] kinds = [ServiceKind.Primitive, ServiceKind.Primitive, .. Enum.GetValues<ServiceKind>()];
        var kind = kinds[_random.Next(kinds.Length)];
        return new SmallService(
            $"{letter}", kind, Banned: Chance(30) ? 1 << _random.Next(Nodes) : 0,
            Preferred: Chance(30) ? _random.Next(Nodes) : null, Weight: Capacity is null ? 0 : _random.Next(3),
            IsDisabled: Chance(5), HasEqualScores: kind == ServiceKind.Promotable && Chance(50));
    }

    private void DrawConstraints(SmallService later, SmallService earlier, SmallService[] others)
    {
        var primary = new ServiceRole(earlier, earlier.Kind == ServiceKind.Promotable && Chance(75));
        var dependent = new ServiceRole(later, later.Kind == ServiceKind.Promotable && Chance(50));
        var isColocated = Chance(35);
        if (isColocated || Chance(12)) Colocations.Add(new SmallColocation(dependent, primary, !isColocated));
        if (!Chance(isColocated ? 70 : 20)) return;
        var hasAlternative = others.Length > 0 && !primary.IsPromoted && Chance(15);
        ServiceRole[] firsts = hasAlternative ? [primary, new(others[_random.Next(others.Length)], false)] : [primary];
        Orders.Add(new SmallOrder(firsts, later, IsWrittenAsStops: !hasAlternative && Chance(12)));
    }

    private string Write(SmallService service, bool failsStop)
    {
        var member = $"agent: 'ocf:test:{service.Name}', monitor: 2s"
            + (service.Weight > 0 ? $", utilization: {{cpu: {service.Weight}}}" : "")
            + (failsStop ? ", on-fail: {stop: block}" : "");
        var members = service.Members.Select(id => $"{{id: {id}, {member}}}");
        var body = service.Kind switch
        {
            ServiceKind.Primitive => member,
            ServiceKind.Group => $"group: [{string.Join(", ", members)}]",
            ServiceKind.Clone => $"{member}, clone: {{}}",
            ServiceKind.InterleavedClone => $"{member}, clone: {{interleave: true}}",
            _ => $"{member}, clone: {{promotable: true}}",
        };
        var scores = Enumerable.Range(0, Nodes).Select(node => (service.Banned >> node & 1) != 0
            ? $"n{node + 1}: -INFINITY"
            : $"n{node + 1}: {(service.Preferred == node ? 50 : 0)}");
        var meta = service.IsDisabled ? ", meta: {target-role: Stopped}" : "";
        return $"{{id: {service.Name}, {body}, prefer: {{{string.Join(", ", scores)}}}{meta}}}";
    }

    private string DrawSteps(bool failsStop)
    {
        var node = $"n{_random.Next(Nodes) + 1}";
        var members = Services.SelectMany(service => service.Members).ToArray();
        var victim = members[_random.Next(members.Length)];
        if (failsStop)
            return $"{{at: 30s, fail-resource: {{id: {victim}, action: stop}}}}, "
                + $"{{at: 31s, for: 20s, standby: {node}}}";
        return _random.Next(3) switch
        {
            0 => "{at: 20s, id: last, heal: all}",
            1 => $"{{at: 20s, standby: {node}}}, {{at: 22s..35s, id: last, unstandby: {node}}}",
            _ => $"{{at: 20s, fail-resource: {{id: {victim}, node: {node}, how: die}}}}, "
                + "{at: 25s, id: last, heal: all}",
        };
    }
}
