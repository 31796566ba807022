using System.CommandLine;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf sim schema</c>: prints the JSON schema of scenarios, cluster files or results, or the reference page for
/// scenarios.
/// </summary>
internal static class SchemaCommand
{
    public static Command Create(Terminal terminal)
    {
        var subject = new Argument<string>("OF")
        {
            Description = "scenario for scenario files, for editors; reference for a page that explains every key of"
                + " them; results for what '-o json' writes; cluster for cluster.yaml",
            DefaultValueFactory = _ => "scenario",
        };
        subject.AcceptOnlyFromAmong("scenario", "reference", "results", "cluster");
        var command = new Command("schema", "Print a JSON schema, or the page that explains every key") { subject };
        command.SetAction(parsed => terminal.Output.Write(parsed.GetValue(subject) switch
        {
            "results" => ResultsSchema.Text,
            "cluster" => ClusterFileSchema.Text,
            "reference" => ScenarioReference.Markdown(),
            _ => ScenarioSchema.Text,
        }));
        return command;
    }
}
