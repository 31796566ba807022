using System.Text.Json;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>The examples that every verb gives of itself, as steps of a scenario.</summary>
internal static class VerbExamples
{
    /// <summary>Each as a file has it: <c>power-off: n1</c>.</summary>
    public static IEnumerable<(VerbKind Verb, string Text)> All { get; } = [.. Read()];

    /// <summary>A scenario of these steps, one after the other.</summary>
    public static string Scenario(IEnumerable<string> steps) => $$"""
        ocf: 1
        name: examples
        limit: 4m
        cluster:
          networks: [lan, backup]
          nodes: [n1, n2, n3]
          fencing: [{id: pdu, agent: "sim:power-switch", off-takes: 200ms..400ms}]
          resources: [{id: vip, agent: "ocf:heartbeat:Dummy", monitor: 5s}]
        steps:
        {{string.Join('\n', steps.Select(step => $"  - {{{step}}}"))}}
        expect:
          sometimes: [{that: quorate(majority)}]
        """;

    private static IEnumerable<(VerbKind Verb, string Text)> Read()
    {
        using var schema = JsonDocument.Parse(ScenarioSchema.Text);
        var keys = schema.RootElement.GetProperty("definitions").GetProperty("step").GetProperty("properties");
        foreach (var verb in StandardVerbs.All.Kinds)
            foreach (var example in keys.GetProperty(verb.Name).GetProperty("examples").EnumerateArray())
                yield return (verb, $"{verb}: {FlowYamlFormatter.Format(example)}");
    }
}
