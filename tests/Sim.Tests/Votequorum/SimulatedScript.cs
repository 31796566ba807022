using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>Runs a script on whole nodes in the simulator; without fencing, as vqsim has none.</summary>
internal static class SimulatedScript
{
    /// <summary>The quorate nodes after each step.</summary>
    public static NodeSet[] Run(QuorumScript script)
    {
        var run = ScenarioRunner.Run(ScenarioTexts.Read(TextOf(script)), (ulong)script.Seed);
        Assert.Equal("", run.Bug);
        return [.. script.Steps.Select((step, i) => VerdictOf(run, step, StartOf(script, i + 1)))];
    }

    /// <summary>In seconds. A boot takes up to 15.</summary>
    private static int StartOf(QuorumScript script, int step) =>
        script.Steps.Take(step).Sum(each => each.Command.StartsWith("up") ? 25 : 10);

    private static NodeSet VerdictOf(RunResult run, ScriptStep step, int endSeconds)
    {
        var (quorate, end) = (NodeSet.Empty, TimeSpan.FromSeconds(endSeconds));
        foreach (var node in step.Up)
        {
            var last = run.Story.Where(each => each.Node == node && each.Time < end.Ticks).Select(each => each.What)
                .OfType<ViewChanged>().Last();
            Assert.Contains(last.View.Nodes, step.Partitions);
            if (last.IsQuorate) quorate += node;
        }

        return quorate;
    }

    private static string TextOf(QuorumScript script) => $$"""
        ocf: 1
        name: vqsim
        limit: 5m
        cluster:
          nodes: { {{string.Join(", ", script.Votes.Select((votes, i) => $"n{i + 1}: {{votes: {votes}}}"))}} }
          quorum: { {{string.Join(", ", OptionsOf(script))}} }
          properties: {fencing-enabled: false}
        steps:
        {{string.Join('\n', StepsOf(script))}}
        expect: {invariants: [view-agreement]}
        """;

    private static IEnumerable<string> OptionsOf(QuorumScript script)
    {
        yield return $"wait-for-all: {(script.WaitsForAll ? "true" : "false")}";
        if (script.IsTwoNode) yield return "two-node: true";
        if (script.HasLastManStanding) yield return "last-man-standing: true, last-man-standing-window: 3s";
        if (script.TieBreaker is { } node)
            yield return "auto-tie-breaker: true, auto-tie-breaker-node: "
                + (char.IsDigit(node[0]) ? $"[n{node.Replace(" ", ", n")}]" : node);
    }

    private static IEnumerable<string> StepsOf(QuorumScript script)
    {
        for (var i = 1; i < script.Steps.Count; i++)
        {
            var (before, step, at) = (script.Steps[i - 1].Up, script.Steps[i], $"  - at: {StartOf(script, i)}s\n    ");
            var groups = step.Partitions.Append(script.Nodes - step.Up).Where(each => !each.IsEmpty).ToList();
            if (!step.Up.Contains(before)) yield return $"{at}power-off: {Names(before - step.Up)}";
            yield return groups.Count > 1
                ? $"{at}partition: [{string.Join(", ", groups.Select(Names))}]"
                : $"{at}heal: all";
            if (!before.Contains(step.Up)) yield return $"{at}power-on: {Names(step.Up - before)}";
        }

        yield return $"  - {{at: {StartOf(script, script.Steps.Count)}s, heal: all}}";
    }

    private static string Names(NodeSet nodes) => $"[n{string.Join(", n", QuorumScript.Ids(nodes))}]";
}
