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

    /// <summary>The value on a node that has lost its cable or its route. Null means the ordinary value.</summary>
    public string? Unreachable { get; init; }

    /// <summary>The value while the resource is stopped. Null removes the attribute.</summary>
    public string? Stopped { get; init; }

    /// <summary>How long a change is held back before it is written, like Pacemaker's attribute dampening.</summary>
    public TimeSpan Dampen { get; init; }

    /// <summary>Returns the value while the resource runs. The value for an unreachable node has priority.</summary>
    public string GetActiveValue(bool isPromoted, bool isReachable)
    {
        if (!isReachable && Unreachable is not null) return Unreachable;
        if (isPromoted && Promoted is not null) return Promoted;
        return Started;
    }

    public static IReadOnlyList<AgentAttribute> Read(ValueReader values, YamlNode? node)
    {
        AgentAttribute[] attributes = [];
        foreach (var item in values.List(node, "'attributes'"))
        {
            if (values.Mapping(item, "an attribute") is not { } mapping) continue;
            var name = values.Scalar(mapping.Require("name"), "'name'")?.Value ?? "";
            var attribute =
                new AgentAttribute(name, values.Scalar(mapping.Require("started"), "'started'")?.Value ?? "")
                {
                    Promoted = values.Scalar(mapping.Get("promoted"), "'promoted'")?.Value,
                    Unreachable = values.Scalar(mapping.Get("unreachable"), "'unreachable'")?.Value,
                    Stopped = values.Scalar(mapping.Get("stopped"), "'stopped'")?.Value,
                    Dampen = values.Time(mapping.Get("dampen"), "'dampen'", TimeSpan.Zero, zeroAllowed: true),
                };
            mapping.Finish(); // Reports any unknown keys.
            attributes = [.. attributes, attribute];
        }

        return attributes;
    }

    public static YamlSequence? Write(IReadOnlyList<AgentAttribute> attributes) =>
        attributes.Count == 0 ? null : new YamlSequence(Place: default, [.. attributes.Select(each => each.Write())]);

    private static YamlScalar? Quote(string? value) => value is null ? null : MappingBuilder.CreateQuotedScalar(value);

    private YamlMapping Write() => new MappingBuilder()
        .Add("name", Name)
        .Add("started", Quote(Started))
        .Add("promoted", Quote(Promoted))
        .Add("unreachable", Quote(Unreachable))
        .Add("stopped", Quote(Stopped))
        .AddTime("dampen", Dampen)
        .Mapping;
}
