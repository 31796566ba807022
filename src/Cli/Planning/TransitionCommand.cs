using System.CommandLine;
using System.Xml;
using Ocf.Pacemaker;
using Ocf.Real;
using Ocf.Resources.Scheduling;

namespace Ocf.Cli;

/// <summary><c>ocf simulate</c>: what a cluster would do next, and where everything would be after it.</summary>
internal static class TransitionCommand
{
    public static Command Create(Terminal terminal)
    {
        var argument = new Argument<string?>("FILE")
        {
            Description = "A cluster.yaml, or a cluster as Pacemaker has it (a CIB); - reads the standard input",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var file = new Option<string>("--xml-file", "-x")
        {
            Description = "The same, as crm_simulate names it",
            HelpName = "FILE",
        };
        var format = new Option<string>("--output-as", "-o")
        {
            Description = "How to print the plan",
            DefaultValueFactory = _ => "text",
            HelpName = "FORMAT",
        };
        format.AcceptOnlyFromAmong("text", "json", "dot");
        var picture = new Option<string>("--save-dotfile", "-D")
        {
            Description = "Write the steps to this file too, as a graph for dot",
            HelpName = "FILE",
        };
        var scores = new Option<bool>("--show-scores", "-s")
        {
            Description = "Show how much each resource wants to be on each node",
        };
        var live = new Option<bool>("--live-check", "-L") { Description = "Begin with the running cluster, as it is" };
        var socket = LocalNode.SocketOption();
        var options = new TransitionOptions();
        var command = new Command("simulate", "Show what a cluster would do next, without doing it")
        {
            argument, file, live, socket, format, picture, scores,
        };
        foreach (var option in options.All) command.Add(option);
        command.SetAction(parsed =>
        {
            var source = parsed.GetValue(argument) ?? parsed.GetValue(file);
            if (source is null != parsed.GetValue(live))
                throw new CommandFailure(
                    ExitCode.Usage, "name either a file, as in 'ocf simulate cib.xml', or the running cluster with -L");
            var text = source is null ? AskNode(parsed.GetValue(socket)) : ClusterText.Read(source, terminal);
            var input = Read(source ?? "the running cluster", text, options.Time(parsed), terminal);
            var schedule = Scheduler.Plan(options.Events(parsed).Apply(input));
            if (parsed.GetValue(picture) is { } path) Save(schedule, path);
            Write(schedule, parsed.GetValue(format), parsed.GetValue(scores), terminal);
            return ExitCode.Success;
        });
        return command;
    }

    private static void Write(Schedule schedule, string? format, bool showsScores, Terminal terminal)
    {
        if (format == "text" && showsScores) ScheduleOutput.WriteScores(schedule, terminal.Output);
        if (format == "json") terminal.WriteBytes(stream => ScheduleOutput.WriteJson(schedule, stream));
        else if (format == "dot") ScheduleOutput.WriteDot(schedule, terminal.Output);
        else ScheduleOutput.WriteText(schedule, terminal.Output);
    }

    private static string AskNode(string? socket)
    {
        var answer = LocalNode.Ask(socket, new ControlRequest("cib"));
        return answer.Cib ?? throw new CommandFailure(ExitCode.Unsatisfied, $"the running cluster: {answer.Error}");
    }

    private static void Save(Schedule schedule, string path)
    {
        try
        {
            using var file = File.CreateText(path);
            ScheduleOutput.WriteDot(schedule, file);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.CannotCreate, $"{path} cannot be written: {fault.Message}");
        }
    }

    private static SchedulerInput Read(string path, string text, long time, Terminal terminal)
    {
        if (!ClusterSource.IsXml(text))
            return Resources.ClusterDescription.Settled(
                ClusterSource.ReadYaml(path, text, terminal),
                time == 0 ? DateTimeOffset.UtcNow.ToUnixTimeSeconds() : time);
        try
        {
            var cib = CibReader.Read(text, time);
            foreach (var (line, what) in cib.Unsupported)
                terminal.Error.WriteLine($"{path}:{line}: warning: not supported: {what}");
            return cib.Input;
        }
        catch (XmlException fault)
        {
            throw new CommandFailure(ExitCode.Usage, $"{path}: {fault.Message}");
        }
    }
}
