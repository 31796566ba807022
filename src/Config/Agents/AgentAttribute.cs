namespace Ocf.Scenarios;

/// <summary>
/// A transient node attribute that a simulated agent sets. Its value depends on the state of the resource.
/// </summary>
/// <param name="Name">The name of the attribute.</param>
/// <param name="Started">The value while the resource runs.</param>
internal sealed record AgentAttribute(string Name, string Started)
{
    /// <summary>The value while the resource is promoted. Null means <see cref="Started"/>.</summary>
    public string? Promoted { get; init; }

    /// <summary>The value on a node that has lost its cable or its route.</summary>
    public string? Unreachable { get; init; }

    /// <summary>The value while the resource is stopped. Null removes the attribute.</summary>
    public string? Stopped { get; init; }

    /// <summary>How long a change is held back before it is written, like Pacemaker's attribute dampening.</summary>
    public TimeSpan Dampen { get; init; }

    /// <summary>Returns the value while the resource runs. The value for an unreachable node has priority.</summary>
    public string WhileActive(bool isPromoted, bool isReachable)
    {
        if (!isReachable && Unreachable is not null) return Unreachable;
        if (isPromoted && Promoted is not null) return Promoted;
        return Started;
    }

    public static IReadOnlyList<AgentAttribute> Read(ValueReader values, YamlNode? node)
    {
        AgentAttribute[] all = [];
        foreach (var item in values.List(node, "'attributes'"))
        {
            if (values.Mapping(item, "an attribute") is not { } given) continue;
            var name = values.Scalar(given.Require("name"), "'name'")?.Value ?? "";
            var read = new AgentAttribute(name, values.Scalar(given.Require("started"), "'started'")?.Value ?? "")
            {
                Promoted = values.Scalar(given.Get("promoted"), "'promoted'")?.Value,
                Unreachable = values.Scalar(given.Get("unreachable"), "'unreachable'")?.Value,
                Stopped = values.Scalar(given.Get("stopped"), "'stopped'")?.Value,
                Dampen = values.Time(given.Get("dampen"), "'dampen'", TimeSpan.Zero, zeroAllowed: true),
            };
            given.Finish();
            all = [.. all, read];
        }

        return all;
    }

    public static YamlSequence? Write(IReadOnlyList<AgentAttribute> all) =>
        all.Count == 0 ? null : new YamlSequence(Place: default, [.. all.Select(each => each.Write())]);

    private static YamlScalar? Quote(string? value) => value is null ? null : MappingBuilder.Quote(value);

    private YamlMapping Write() => new MappingBuilder()
        .Add("name", Name)
        .Add("started", Quote(Started))
        .Add("promoted", Quote(Promoted))
        .Add("unreachable", Quote(Unreachable))
        .Add("stopped", Quote(Stopped))
        .AddTime("dampen", Dampen)
        .Mapping;
}
