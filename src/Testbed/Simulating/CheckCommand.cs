using System.CommandLine;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf sim check</c>: checks that a history in Jepsen's format, from a run or from elsewhere, is linearizable.
/// </summary>
internal static class CheckCommand
{
    /// <summary>
    /// How many of the valid operations before a violation are shown. More would not help to explain it.
    /// </summary>
    private const int MaxPrefixShown = 5;

    private static readonly SequentialModelKind[] Models = [RegisterModel.Kind];

    public static Command Create(Terminal terminal)
    {
        var file = new Argument<string>("HISTORY") { Description = "In Jepsen's form, one JSON object a line" };
        var model = new Option<string>("--model")
        {
            Description = "What the clients used: register",
            HelpName = "MODEL",
            DefaultValueFactory = _ => RegisterModel.Kind.Name,
        };
        model.AcceptOnlyFromAmong([.. Models.Select(each => each.Name)]);
        var command = new Command("check", "Check that a history is linearizable") { file, model };
        command.SetAction(parsed =>
        {
            var kind = Models.First(each => each.Name == parsed.GetValue(model));
            return Run(Read(parsed.GetRequiredValue(file), kind), kind, terminal);
        });
        return command;
    }

    private static History Read(string path, SequentialModelKind model)
    {
        try
        {
            using var reader = new StreamReader(path);
            var read = JepsenReader.Read(reader, path, model);
            return read.History ?? throw new CommandFailure(ExitCode.Usage, read.Error);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.Usage, $"cannot read '{path}': {exception.Message}");
        }
    }

    private static int Run(History history, SequentialModelKind model, Terminal terminal)
    {
        var result = new LinearizabilityChecker(model).Check(history);
        foreach (var finding in result.Findings)
        {
            if (finding.Explanation != "") terminal.Output.WriteLine(finding.Explanation);
            var skipped = Math.Max(0, finding.Prefix.Count - MaxPrefixShown);
            foreach (var operation in finding.Prefix.Skip(skipped)) terminal.Output.WriteLine($"  after {operation}");
        }

        var keys = HumanFormat.Count(result.Findings.Count, "key");
        var size = $"{HumanFormat.Count(history.Operations.Count, "operation")} on {keys}";
        switch (result.Verdict)
        {
            case Verdict.Held:
                terminal.Output.WriteLine($"{terminal.ColorSuccess("linearizable")}: {size}");
                return ExitCode.Success;
            case Verdict.Failed:
                terminal.Output.WriteLine($"{terminal.ColorFailure("not linearizable")}: {size}");
                return ExitCode.ClaimFailed;
            default:
                terminal.Output.WriteLine($"unknown: {size}, and the search has reached its bound");
                return ExitCode.Undecided;
        }
    }
}
