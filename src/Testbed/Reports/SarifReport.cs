using System.IO.Hashing;
using System.Text;
using System.Text.Json.Serialization;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes the report as SARIF 2.1.0, for editors and code scanning. Each claim is a rule. A failure is a result at the
/// claim's line, with the step that probably caused it as a related location and the causal chain as a code flow. A
/// scenario that is expected to fail, and does, has no results.
/// </summary>
internal static partial class SarifReport
{
    private const string Schema = "https://json.schemastore.org/sarif-2.1.0.json";

    public static void Write(RunReport report, Stream stream)
    {
        var log = new Log(Schema, "2.1.0", report.Scenarios.Select(scenario => ToRun(report, scenario)));
        JsonText.Write(stream, log, SarifContext.Default.Log);
    }

    private static Run ToRun(RunReport report, ScenarioReport scenario)
    {
        var findings = SarifFinding.ListFor(scenario).ToArray();
        var rules = findings.Select(finding => new Rule(
            finding.Rule, new Message(finding.Title), new Message(finding.Help), new Message(finding.Help),
            new RuleConfiguration("error")));
        var invocation = new Invocation(
            scenario.Repeat, report.StartedAt.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'"),
            ExecutionSuccessful: scenario.Verdict != RunVerdict.Bug);
        var results =
            from each in findings.Index()
            where scenario.Verdict != RunVerdict.Passed && each.Item.Verdict != Verdict.Held
            select ToResult(scenario, each.Item, each.Index);
        return new Run(
            new Tool(new Driver("ocf", VersionAction.Version, rules)), new AutomationDetails($"ocf/{scenario.Name}/"),
            [invocation], "utf16CodeUnits", results);
    }

    private static Result ToResult(ScenarioReport scenario, SarifFinding finding, int index) => new(
        finding.Rule, index,
        // An undecided claim is not a failure, so it has no level.
        Kind: finding.Verdict == Verdict.Failed ? "fail" : "open",
        Level: finding.Verdict == Verdict.Failed ? "error" : "none",
        new Message(finding.Message), [ToLocation(scenario, finding.Line, message: null)],
        RelatedLocations: finding.Why?.LikelyCause is { } cause
            ? [ToLocation(scenario, cause.Line, new Message($"at {HumanFormat.RunTime(cause.Since)}: {cause.Text}"))]
            : null,
        CodeFlows: finding.Why is { } why ? [ToCodeFlow(scenario, finding, why)] : null,
        PartialFingerprints: new() { ["ocfFailure/v1"] = Fingerprint(scenario, finding) },
        Properties: new() { ["repeat"] = finding.RepeatCommand });

    /// <summary>Lists the causal chain in chronological order, as SARIF requires, so the failure comes last.</summary>
    private static CodeFlow ToCodeFlow(ScenarioReport scenario, SarifFinding finding, Why why)
    {
        var locations = why.CausalChain.Reverse().Select((line, index) =>
        {
            var step = why.Faults.FirstOrDefault(fault => fault.Since == line.At);
            var node = line.Node == "" ? "" : line.Node + " ";
            var message = new Message($"{HumanFormat.RunTime(line.At)}: {node}{line.Text}");
            return new ThreadFlowLocation(index + 1, ToLocation(scenario, step?.Line ?? finding.Line, message));
        });
        return new CodeFlow([new ThreadFlow(locations)]);
    }

    private static Location ToLocation(ScenarioReport scenario, int line, Message? message) =>
        new(new PhysicalLocation(new ArtifactLocation(ToUri(scenario.FileName)), new Region(line)), message);

    private static string ToUri(string file) => Path.IsPathRooted(file)
        ? new Uri(file).AbsoluteUri
        : string.Join('/', file.Split(Path.DirectorySeparatorChar).Select(Uri.EscapeDataString));

    /// <summary>
    /// Hashes the scenario, the rule and the steps that caused the failure, so that a finding keeps its identity when
    /// seeds or line numbers change.
    /// </summary>
    private static string Fingerprint(ScenarioReport scenario, SarifFinding finding)
    {
        var causes = finding.Why?.Faults.Where(fault => fault.IsCause).Select(fault => fault.Step).Distinct() ?? [];
        var identity = $"{scenario.Name}\n{finding.Rule}\n{string.Join(' ', causes)}";
        return XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(identity)).ToString("x16");
    }

    /// <summary>The whole SARIF file.</summary>
    private sealed record Log(
        [property: JsonPropertyName("$schema")] string Schema, string Version, IEnumerable<Run> Runs);

    /// <summary>The rules and results of one scenario.</summary>
    private sealed record Run(
        Tool Tool, AutomationDetails AutomationDetails, Invocation[] Invocations, string ColumnKind,
        IEnumerable<Result> Results);

    /// <summary>The program that produced a run.</summary>
    private sealed record Tool(Driver Driver);

    /// <summary>The program's name, version and rules.</summary>
    private sealed record Driver(string Name, string SemanticVersion, IEnumerable<Rule> Rules);

    /// <summary>A check that a scenario must pass.</summary>
    private sealed record Rule(
        string Id, Message ShortDescription, Message FullDescription, Message Help,
        RuleConfiguration DefaultConfiguration);

    /// <summary>The severity of a rule.</summary>
    private sealed record RuleConfiguration(string Level);

    /// <summary>Tells the runs of different scenarios apart.</summary>
    private sealed record AutomationDetails(string Id);

    /// <summary>The command that repeats a run.</summary>
    private sealed record Invocation(string CommandLine, string StartTimeUtc, bool ExecutionSuccessful);

    /// <summary>A check that failed or was not decided.</summary>
    private sealed record Result(
        string RuleId, int RuleIndex, string Kind, string Level, Message Message, Location[] Locations,
        Location[]? RelatedLocations, CodeFlow[]? CodeFlows, Dictionary<string, string> PartialFingerprints,
        Dictionary<string, string> Properties);

    /// <summary>The causal chain of a failure, as a single thread.</summary>
    private sealed record CodeFlow(ThreadFlow[] ThreadFlows);

    /// <summary>The events of a causal chain.</summary>
    private sealed record ThreadFlow(IEnumerable<ThreadFlowLocation> Locations);

    /// <summary>One event of a causal chain.</summary>
    private sealed record ThreadFlowLocation(int ExecutionOrder, Location Location);

    /// <summary>A place in the scenario, with an optional comment.</summary>
    private sealed record Location(PhysicalLocation PhysicalLocation, Message? Message);

    /// <summary>A file and a line in it.</summary>
    private sealed record PhysicalLocation(ArtifactLocation ArtifactLocation, Region Region);

    /// <summary>A file.</summary>
    private sealed record ArtifactLocation(string Uri);

    /// <summary>A line.</summary>
    private sealed record Region(int StartLine);

    /// <summary>A text for people.</summary>
    private sealed record Message(string Text);

    /// <summary>The generated serializer. It omits properties that are null.</summary>
    [JsonSourceGenerationOptions(
        GenerationMode = JsonSourceGenerationMode.Serialization, PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
    [JsonSerializable(typeof(Log))]
    private sealed partial class SarifContext : JsonSerializerContext;
}
