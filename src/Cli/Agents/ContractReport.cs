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
            RuleVerdict.Held => terminal.ColorSuccess("held   "),
            RuleVerdict.Failed => terminal.ColorFailure("FAILED "),
            _ => terminal.Dim("skipped"),
        };
        var duration = rule.Took > TimeSpan.Zero ? $" ({HumanFormat.Duration(rule.Took)})" : "";
        terminal.Output.WriteLine($"  {mark}  {rule.Text}{duration}");
        if (rule.Detail != "") terminal.Output.WriteLine($"           {rule.Detail}");
        terminal.Output.Flush();
    }

    /// <summary>Writes the summary line, and returns the exit code.</summary>
    public int WriteSummary(IReadOnlyList<RuleResult> rules)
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
        xml.WriteAttributeString("tests", FormatNumber(rules.Count));
        xml.WriteAttributeString("failures", FormatNumber(rules.Count(rule => rule.Verdict == RuleVerdict.Failed)));
        xml.WriteAttributeString("errors", "0");
        xml.WriteAttributeString("skipped", FormatNumber(rules.Count(rule => rule.Verdict == RuleVerdict.Skipped)));
        xml.WriteAttributeString("time", FormatSeconds(rules.Sum(rule => rule.Took.TotalSeconds)));
        foreach (var rule in rules) WriteCase(xml, agent, rule);
        xml.WriteEndElement();
        xml.WriteEndElement();
    }

    private static void WriteCase(XmlWriter xml, AgentName agent, RuleResult rule)
    {
        xml.WriteStartElement("testcase");
        xml.WriteAttributeString("classname", agent.ToString());
        xml.WriteAttributeString("name", rule.Id);
        xml.WriteAttributeString("time", FormatSeconds(rule.Took.TotalSeconds));
        if (rule.Verdict != RuleVerdict.Held)
        {
            xml.WriteStartElement(rule.Verdict == RuleVerdict.Failed ? "failure" : "skipped");
            xml.WriteAttributeString("message", rule.Detail);
            if (rule.Verdict == RuleVerdict.Failed) xml.WriteString($"{rule.Text}: {rule.Detail}");
            xml.WriteEndElement();
        }

        xml.WriteEndElement();
    }

    private static string FormatNumber(int number) => number.ToString(CultureInfo.InvariantCulture);

    private static string FormatSeconds(double seconds) => seconds.ToString("F3", CultureInfo.InvariantCulture);
}
