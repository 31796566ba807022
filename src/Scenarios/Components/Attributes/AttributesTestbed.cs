namespace Ocf.Scenarios;

/// <summary>What agents and operators say of nodes.</summary>
public static class AttributesTestbed
{
    public static TestbedSlice Slice { get; } = new("attributes")
    {
        Facts = LiveFacts.Attributes,
    };
}
