using System.Text;
using System.Text.Json;

namespace Ocf.Scenarios;

/// <summary>
/// Generates the reference page that explains every key of a scenario file, from the schema and from the declared
/// facts, metrics and fault kinds.
/// </summary>
public static class ScenarioReference
{
    private const string Introduction = """
        # Scenario files: every key

        Made from the schema by `ocf sim schema reference`; a test holds the two together. A required key is marked
        with an asterisk, `[]` is each item of a list. Editors that know YAML complete and explain all of it, if the
        first line of a file names the schema:

        ```yaml
        # yaml-language-server: $schema=../src/Scenarios/Schema/ocf-scenario-1.schema.json
        ocf: 1
        name: a-crash
        cluster:
          nodes: [n1, n2, n3]
          fencing: [{id: pdu, agent: "sim:power-switch"}]
          resources: [{id: vip, agent: "ocf:heartbeat:IPaddr2", monitor: 5s}]
        steps:
          - {at: 30s, id: cut, crash: {node: owner(vip), down-for: 1m}}
        expect:
          recovers: [{that: running(vip), after: cut, within: 30s}]
        ```

        `ocf sim validate FILE` says what is wrong with a file, where, and what would be right, `ocf sim fmt FILE` lays
        it out like all others and leaves comments alone, `ocf sim run FILE` runs it.
        """;

    private const string ConditionsHeader = """

        ## Conditions

        `that`, `when` and `until` take a condition. From loose to tight it is made of `implies`, `or`, `and`, `not`,
        comparisons (`==`, `!=`, `<`, `<=`, `>`, `>=`) and parentheses; it has at most 2000 characters. Values are
        truths, numbers and sets of nodes: a node's name, `all`, or a list such as `[n1, n2]`. A function of nodes that
        gets several is true if it is true of each of them; of `any`, of at least one; of `majority`, of more than half
        of all nodes. Conditions see the truth about the cluster, not what its nodes believe, unless a function says so.

        | write | and it is |
        |---|---|

        """;

    private const string MetricsHeader = """

        ## Metrics

        What every run measures: `limits` bounds it, and `metrics.csv` of `--results` has it by seed.

        | metric | is a | from what to what |
        |---|---|---|

        """;

    private const string FaultKindsHeader = """

        ## The kinds of fault of a swarm

        `chaos` draws from these, as often as their weights say. One that is not safe is on only where `mix` names it or
        `beyond: true` is said: under it no cluster can keep its safety invariants, and those are not demanded.

        | kind | weight | needs | safe | what happens |
        |---|---|---|---|---|

        """;

    /// <summary>The page, in Markdown.</summary>
    public static string Markdown()
    {
        using var schema = JsonDocument.Parse(ScenarioSchema.Text);
        var page = new StringBuilder().Append(Introduction).Append('\n');
        new ReferenceTableWriter(schema.RootElement, page).Write();
        WriteConditions(page);
        WriteMetrics(page);
        WriteFaultKinds(page);
        return page.ToString();
    }

    private static void WriteConditions(StringBuilder page)
    {
        page.Append(ConditionsHeader);
        foreach (var usage in StandardTestbed.Testbed.Facts.Select(fact => fact.Usage))
        {
            // A usage has the form "calls: meaning".
            var parts = usage.Split(": ", 2);
            page.Append($"| {string.Join(", ", FormatCalls(parts[0]))} | {parts[1]} |\n");
        }
    }

    /// <summary>
    /// Splits a usage into its calls and formats each as code. Commas inside parentheses do not separate calls.
    /// </summary>
    private static IEnumerable<string> FormatCalls(string usage) => usage.Split("), ").Select(FormatCall);

    private static string FormatCall(string call)
    {
        // Splitting has removed the closing parenthesis of every call but the last.
        var lacksParenthesis = call.Contains('(') && !call.EndsWith(')');
        return lacksParenthesis ? $"`{call})`" : $"`{call}`";
    }

    private static void WriteMetrics(StringBuilder page)
    {
        page.Append(MetricsHeader);
        foreach (var metric in StandardTestbed.Testbed.Metrics)
        {
            var unit = metric.Unit == MetricUnit.Count ? "number" : "time";
            page.Append($"| `{metric.Name}` | {unit} | {metric.Meaning} |\n");
        }
    }

    private static void WriteFaultKinds(StringBuilder page)
    {
        page.Append(FaultKindsHeader);
        foreach (var kind in StandardVerbs.All.Faults)
        {
            var safe = kind.IsSafe ? "yes" : "no";
            page.Append($"| `{kind.Name}` | {kind.Weight} | {DescribeRequirement(kind.Needs)} | {safe} | ")
                .Append($"{kind.Meaning} |\n");
        }
    }

    private static string DescribeRequirement(ChaosNeeds needs) => needs switch
    {
        ChaosNeeds.TwoNodes => "two nodes",
        ChaosNeeds.Switches => "a fencing device",
        ChaosNeeds.NoWatchdog => "no watchdog as a fencing device",
        ChaosNeeds.Resources => "a resource",
        ChaosNeeds.Networks => "two networks",
        ChaosNeeds.ManagedGroups => "an enabled, managed resource",
        ChaosNeeds.Tickets => "a ticket",
        ChaosNeeds.HealthReports => "a resource that takes reports",
        _ => "",
    };
}
