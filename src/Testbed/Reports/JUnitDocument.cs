using System.Globalization;
using System.Xml;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>The outcome of a JUnit test case.</summary>
internal enum JUnitResult
{
    Passed,

    /// <summary>The case was not judged, or its result does not fail the command.</summary>
    Skipped,
    Failure,

    /// <summary>The case has no verdict, which makes the command fail.</summary>
    Error,
}

/// <summary>A test case of a JUnit report.</summary>
/// <param name="Type">The kind of a failure or an error.</param>
/// <param name="Details">What is shown below the message of a failure or an error.</param>
internal sealed record JUnitCase(
    string Name, JUnitResult Result, string Type = "", string Message = "", string Details = "")
{
    public bool IsFailing => Result is JUnitResult.Failure or JUnitResult.Error;
}

/// <summary>A test suite of a JUnit report.</summary>
/// <param name="File">The file that the cases are about; empty if there is none.</param>
internal sealed record JUnitSuite(string Name, string File, TimeSpan Time, IReadOnlyList<JUnitCase> Cases)
{
    public DateTimeOffset? StartedAt { get; init; }

    public IReadOnlyList<(string Name, string Value)> Properties { get; init; } = [];

    /// <summary>
    /// Makes the suite fail exactly if its command fails, because a build server judges by the file and not by the exit
    /// code. The two can differ for a scenario that is expected to fail: the command passes if a claim fails, and fails
    /// if none does.
    /// </summary>
    /// <param name="failureMessage">The message for a suite that fails although none of its cases does.</param>
    public JUnitSuite WithOverallResult(bool passes, string failureMessage)
    {
        if (passes) return this with { Cases = [.. Cases.Select(SkipIfFailing)] };
        if (Cases.Any(each => each.IsFailing)) return this;
        return this with { Cases =
            [.. Cases, new JUnitCase("outcome", JUnitResult.Failure, "outcome", failureMessage)] };
    }

    private static JUnitCase SkipIfFailing(JUnitCase testCase) => testCase.Result switch
    {
        JUnitResult.Failure =>
            testCase with { Result = JUnitResult.Skipped, Message = $"may fail: {testCase.Message}" },
        JUnitResult.Error =>
            testCase with { Result = JUnitResult.Skipped, Message = $"not judged: {testCase.Message}" },
        _ => testCase,
    };
}

/// <summary>Writes test suites in the XML format of JUnit, which build servers read.</summary>
internal static class JUnitDocument
{
    public const string FileName = "junit.xml";

    public static void Write(IEnumerable<JUnitSuite> suites, TimeSpan time, Stream stream)
    {
        using var xml = XmlWriter.Create(stream, XmlOutput.Settings);
        xml.WriteStartElement("testsuites");
        xml.WriteAttributeString("time", FormatSeconds(time));
        foreach (var suite in suites) WriteSuite(xml, suite);
        xml.WriteEndElement();
    }

    public static string FormatSeconds(TimeSpan span) => span.TotalSeconds.ToString("F3", CultureInfo.InvariantCulture);

    private static void WriteSuite(XmlWriter xml, JUnitSuite suite)
    {
        xml.WriteStartElement("testsuite");
        xml.WriteAttributeString("name", suite.Name);
        xml.WriteAttributeString("tests", FormatNumber(suite.Cases.Count));
        xml.WriteAttributeString("failures", FormatCount(suite, JUnitResult.Failure));
        xml.WriteAttributeString("errors", FormatCount(suite, JUnitResult.Error));
        xml.WriteAttributeString("skipped", FormatCount(suite, JUnitResult.Skipped));
        xml.WriteAttributeString("time", FormatSeconds(suite.Time));
        if (suite.StartedAt is { } start)
            xml.WriteAttributeString("timestamp", start.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss"));
        xml.WriteStartElement("properties");
        foreach (var (name, value) in suite.Properties)
        {
            xml.WriteStartElement("property");
            xml.WriteAttributeString("name", name);
            xml.WriteAttributeString("value", Sanitize(value));
            xml.WriteEndElement();
        }

        xml.WriteEndElement();
        foreach (var testCase in suite.Cases) WriteCase(xml, suite, testCase);
        xml.WriteEndElement();
    }

    private static void WriteCase(XmlWriter xml, JUnitSuite suite, JUnitCase testCase)
    {
        xml.WriteStartElement("testcase");
        xml.WriteAttributeString("classname", suite.Name);
        xml.WriteAttributeString("name", Sanitize(testCase.Name));
        if (suite.File != "") xml.WriteAttributeString("file", Sanitize(suite.File));
        xml.WriteAttributeString("time", "0");
        if (testCase.Result != JUnitResult.Passed)
        {
            xml.WriteStartElement(testCase.Result.ToString().ToLowerInvariant());
            if (testCase.IsFailing) xml.WriteAttributeString("type", testCase.Type);
            xml.WriteAttributeString("message", Sanitize(testCase.Message));
            if (testCase.IsFailing) xml.WriteString(Sanitize(testCase.Details));
            xml.WriteEndElement();
        }

        xml.WriteEndElement();
    }

    /// <summary>
    /// Replaces the characters that XML cannot hold with spaces. A path or an agent's output may have such control
    /// characters.
    /// </summary>
    private static string Sanitize(string text) =>
        string.Concat(text.Select(each => XmlConvert.IsXmlChar(each) || char.IsSurrogate(each) ? each : ' '));

    private static string FormatCount(JUnitSuite suite, JUnitResult result) =>
        FormatNumber(suite.Cases.Count(testCase => testCase.Result == result));

    private static string FormatNumber(long number) => number.ToString(CultureInfo.InvariantCulture);
}
