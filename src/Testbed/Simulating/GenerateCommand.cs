using System.CommandLine;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf sim generate</c>: prints the concrete scenario that a seed produces from a scenario with a generated cluster.
/// </summary>
internal static class GenerateCommand
{
    public static Command Create(Terminal terminal)
    {
        var file = new Argument<string>("FILE") { Description = "A scenario whose cluster is 'drawn'" };
        var seed = SeedOptions.CreateSeedOption();
        seed.Description = "The seed of the run";
        seed.Required = true;
        var command = new Command("generate", "Print the scenario that a seed generates") { file, seed };
        command.SetAction(parsed =>
        {
            var path = parsed.GetRequiredValue(file);
            if (ScenarioFiles.Load([path], terminal) is not [var scenario])
                throw new CommandFailure(ExitCode.Usage, $"'{path}' holds several scenarios; name one file");
            var seedValue = (parsed.GetValue(seed) ?? scenario.Seeds).All().First();
            var text = ScenarioWriter.Generate(scenario, seedValue) ?? throw new CommandFailure(
                ExitCode.Usage, $"'{path}' is the same for every seed; name a scenario whose cluster is 'drawn'");
            terminal.Output.Write(text);
            return ExitCode.Success;
        });
        return command;
    }
}
