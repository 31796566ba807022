using System.Globalization;
using System.Xml;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// Reports the results of an agent test: one line for each rule as soon as it is decided, and a JUnit file for build
/// servers.
/// </summary>
internal sealed class ContractReport(Terminal terminal)
{
    public void WriteRule(RuleResult rule)
    {
        var mark = rule.Verdict switch
        {
            RuleVerdict.Held => terminal.Good("held   "),
            RuleVerdict.Failed => terminal.Bad("FAILED "),
            _ => terminal.Dim("skipped"),
        };
        var took = rule.Took > TimeSpan.Zero ? $" ({Words.Span(rule.Took)})" : "";
        terminal.Output.WriteLine($"  {mark}  {rule.Text}{took}");
        if (rule.Detail != "") terminal.Output.WriteLine($"           {rule.Detail}");
        terminal.Output.Flush();
    }

    /// <summary>Writes the summary line, and returns the exit code.</summary>
    public int WriteEnd(IReadOnlyList<RuleResult> rules)
    {
        var failed = rules.Count(rule => rule.Verdict == RuleVerdict.Failed);
        terminal.Output.WriteLine(
            $"{rules.Count(rule => rule.Verdict == RuleVerdict.Held)} held, {failed} failed, " +
            $"{rules.Count(rule => rule.Verdict == RuleVerdict.Skipped)} skipped");
        // The test ends with this rule if the agent's software is not installed.
        if (rules[^1].Id == ContractTest.Installed) return ExitCode.Unavailable;
        return failed == 0 ? ExitCode.Success : ExitCode.ClaimFailed;
    }

    public static void WriteJUnit(AgentName agent, IReadOnlyList<RuleResult> rules, Stream stream)
    {
        using var xml = XmlWriter.Create(stream, XmlOutput.Settings);
        xml.WriteStartElement("testsuites");
        xml.WriteStartElement("testsuite");
        xml.WriteAttributeString("name", agent.ToString());
        xml.WriteAttributeString("tests", Number(rules.Count));
        xml.WriteAttributeString("failures", Number(rules.Count(rule => rule.Verdict == RuleVerdict.Failed)));
        xml.WriteAttributeString("errors", "0");
        xml.WriteAttributeString("skipped", Number(rules.Count(rule => rule.Verdict == RuleVerdict.Skipped)));
        xml.WriteAttributeString("time", Seconds(rules.Sum(rule => rule.Took.TotalSeconds)));
        foreach (var rule in rules) WriteCase(xml, agent, rule);
        xml.WriteEndElement();
        xml.WriteEndElement();
    }

    private static void WriteCase(XmlWriter xml, AgentName agent, RuleResult rule)
    {
        xml.WriteStartElement("testcase");
        xml.WriteAttributeString("classname", agent.ToString());
        xml.WriteAttributeString("name", rule.Id);
        xml.WriteAttributeString("time", Seconds(rule.Took.TotalSeconds));
        if (rule.Verdict != RuleVerdict.Held)
        {
            xml.WriteStartElement(rule.Verdict == RuleVerdict.Failed ? "failure" : "skipped");
            xml.WriteAttributeString("message", rule.Detail);
            if (rule.Verdict == RuleVerdict.Failed) xml.WriteString($"{rule.Text}: {rule.Detail}");
            xml.WriteEndElement();
        }

        xml.WriteEndElement();
    }

    private static string Number(int number) => number.ToString(CultureInfo.InvariantCulture);

    private static string Seconds(double seconds) => seconds.ToString("F3", CultureInfo.InvariantCulture);
}
