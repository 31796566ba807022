using System.CommandLine;
using System.Xml;
using Ocf.Pacemaker;
using Ocf.Resources.Scheduling;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf simulate</c>: prints the actions that a cluster would run next, and where the resources would be afterwards.
/// </summary>
internal static class TransitionCommand
{
    /// <summary>Stands in for the file name in messages when the input comes from the local node.</summary>
    private const string RunningClusterLabel = "the running cluster";

    /// <param name="terminal">Where the command reads and prints.</param>
    /// <param name="simulator">Implements <c>--over-time</c>; null if this program has no simulator.</param>
    public static Command Create(Terminal terminal, EventSimulator? simulator)
    {
        var fileArgument = new Argument<string?>("FILE")
        {
            Description = "A cluster.yaml, a CIB, a text of crmsh or pcs, or a crm_report folder; "
                + "- reads the standard input",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var xmlFile = new Option<string>("--xml-file", "-x")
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
        var dotFile = new Option<string>("--save-dotfile", "-D")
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
            fileArgument, xmlFile, live, socket, format, dotFile, scores,
        };
        foreach (var option in options.All) command.Add(option);
        command.SetAction(parsed =>
        {
            var source = parsed.GetValue(fileArgument) ?? parsed.GetValue(xmlFile);
            var hasExactlyOneSource = (source is not null) != parsed.GetValue(live);
            if (!hasExactlyOneSource)
                throw new CommandFailure(
                    ExitCode.Usage, "name either a file, as in 'ocf simulate cib.xml', or the running cluster with -L");
            // "Picture" in the message means the graph that the format "dot" describes.
            if (parsed.GetValue(options.OverTime) && parsed.GetValue(format) == "dot")
                throw new CommandFailure(ExitCode.Usage, "--over-time has no picture; choose -o text or -o json");
            var overTimeSimulator = parsed.GetValue(options.OverTime) ? RequireSimulator(simulator) : null;
            if (source is null) RejectCorosyncOption(parsed.GetValue(options.Corosync));
            var (input, createCluster) = source is null
                ? ReadFromNode(parsed.GetValue(socket), options.GetTime(parsed), terminal)
                : ReadFromFile(source, parsed.GetValue(options.Corosync), options.GetTime(parsed), terminal);
            var (schedule, simulationReport) = PlanWithEvents(input, createCluster, options, parsed, overTimeSimulator);
            if (parsed.GetValue(dotFile) is { } path) SaveDotFile(schedule, path);
            Write(schedule, simulationReport, parsed.GetValue(format), parsed.GetValue(scores), terminal);
            return ExitCode.Success;
        });
        return command;
    }

    /// <summary>
    /// Returns the simulator. If this program has none, it throws the exception that makes <c>ocf-testbed</c> run the
    /// command line instead.
    /// </summary>
    private static EventSimulator RequireSimulator(EventSimulator? simulator) => simulator ?? throw new TestbedNeeded();

    /// <summary>
    /// Applies the constraints and events of the command line, plans, and runs the simulator if one is given.
    /// </summary>
    /// <remarks>
    /// The cluster is passed in two forms. <paramref name="input"/> is its state, as the planner reads it.
    /// <paramref name="createCluster"/> builds its Ocf configuration, which only some options need. That function is
    /// called only on demand, because for a CIB (Pacemaker's XML configuration) it runs an import that prints remarks.
    /// </remarks>
    private static (Schedule Schedule, ISimulationReport? Report) PlanWithEvents(
        SchedulerInput input, Func<HypotheticalCluster> createCluster, TransitionOptions options, ParseResult parsed,
        EventSimulator? overTimeSimulator)
    {
        var events = options.GetEvents(parsed).NormalizeNodeNames(input);
        // Null until it is needed. GetCluster creates it once.
        var cluster = default(HypotheticalCluster);
        if (parsed.GetValue(options.Constraints) is [_, ..] added)
            (cluster, input) = createCluster().WithConstraints(added, input);
        var schedule = events.Plan(input, () => GetCluster().Configured);
        return (schedule, overTimeSimulator?.Invoke(GetCluster(), input, events));

        HypotheticalCluster GetCluster() => cluster ??= createCluster();
    }

    private static void Write(
        Schedule schedule, ISimulationReport? simulationReport, string? format, bool showsScores, Terminal terminal)
    {
        if (format == "text" && showsScores) ScheduleOutput.WriteScores(schedule, terminal.Output);
        if (format == "json")
            terminal.WriteBytes(stream => ScheduleOutput.WriteJson(schedule, simulationReport, stream));
        else if (format == "dot") ScheduleOutput.WriteDot(schedule, terminal.Output);
        else ScheduleOutput.WriteText(schedule, terminal.Output);
        if (format == "text") simulationReport?.WriteText(terminal.Output);
    }

    /// <summary>Returns the state of the running cluster, and a function that fetches its configuration.</summary>
    private static (SchedulerInput, Func<HypotheticalCluster>) ReadFromNode(
        string? socket, long time, Terminal terminal)
    {
        // The node describes itself in CIB format, but the plan must follow Ocf's behaviour and not Pacemaker's.
        var input = ReadCib([(RunningClusterLabel, FetchCib())], time, terminal) with { IsOfPacemaker = false };
        var running = new RunningCluster(socket, LocalNode.Timeout, CancellationToken.None);
        return (input, FetchCluster);

        HypotheticalCluster FetchCluster()
        {
            var clusterFile = running.ReadAsync().GetAwaiter().GetResult().File;
            var configuration = ConfigurationApplier.ParseClusterFile(clusterFile, RunningClusterLabel).Cluster;
            return HypotheticalCluster.Create(configuration, LocalNode.Status(socket));
        }

        string FetchCib()
        {
            try
            {
                return LocalNode.CallAsync(
                    socket, (cluster, limit) => cluster.Preview.GetCibAsync(limit), stop: default)
                    .GetAwaiter().GetResult();
            }
            catch (CommandFailure failure) when (failure.ExitCode is not (ExitCode.NotConnected or ExitCode.Forbidden))
            {
                throw new CommandFailure(ExitCode.Unsatisfied, $"{RunningClusterLabel}: {failure.Message}");
            }
        }
    }

    private static void SaveDotFile(Schedule schedule, string path)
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

    /// <summary>
    /// Reads a cluster file or a Pacemaker configuration. Returns its state, and a function that builds the cluster.
    /// </summary>
    private static (SchedulerInput, Func<HypotheticalCluster>) ReadFromFile(
        string path, string? corosyncPath, long time, Terminal terminal)
    {
        var files = ClusterSource.ReadFiles([path], terminal);
        var text = files[0].Text;
        if (!InputFormat.MayBeYaml(text))
        {
            if (corosyncPath is not null) files = [.. files, .. ClusterSource.ReadFiles([corosyncPath], terminal)];
            return (ReadCib(files, time, terminal), Import);
        }

        RejectCorosyncOption(corosyncPath);
        var cluster = ClusterSource.ReadYaml(path, text, terminal);
        // A time of zero means that --set-datetime was not given.
        var date = time == 0 ? DateTimeOffset.UtcNow.ToUnixTimeSeconds() : time;
        // A cluster file has no status, so assume that all nodes are up and that the resources have been started.
        return (Resources.ClusterDescription.Settled(cluster, date), () => HypotheticalCluster.Create(cluster));

        HypotheticalCluster Import()
        {
            var imported = ClusterSource.Import(files, terminal);
            return new HypotheticalCluster(imported.Cluster, imported.Names, imported.History);
        }
    }

    /// <summary>Fails if <c>--corosync-conf</c> was given. Called for a cluster file or the running cluster.</summary>
    private static void RejectCorosyncOption(string? path)
    {
        if (path is not null)
            throw new CommandFailure(ExitCode.Usage, "--corosync-conf is for a CIB: this cluster has its own timing");
    }

    /// <summary>
    /// Reads a Pacemaker configuration as the scheduler's input, and prints warnings about it. If it has no status
    /// section, all of its members are assumed to be online and to run nothing.
    /// </summary>
    private static SchedulerInput ReadCib((string Path, string Text)[] files, long time, Terminal terminal)
    {
        var file = CibFile.SelectFrom(files);
        var path = file.Path;
        if (!file.HasStatus)
            terminal.Error.WriteLine($"{path}: note: this text has no status, so its nodes are online and run nothing");
        foreach (var each in file.Remarks)
            terminal.Error.WriteLine(
                $"{path}:{each.Line}: {(each.Impact == ImportImpact.Cosmetic ? "note" : "warning")}: {each.What}");
        try
        {
            // The CIB of the running cluster was written by Ocf itself, so only a user's file is validated.
            var cib = path == RunningClusterLabel
                ? CibReader.Read(file.Xml, time)
                : CibReader.Read(file.Xml, time, validateStructure: true);
            foreach (var (line, feature) in cib.Unsupported)
                terminal.Error.WriteLine($"{path}:{file.GetOriginalLine(line)}: warning: not supported: {feature}");
            if (file.HasStatus && cib.Input.Status.Count == 0)
                terminal.Error.WriteLine($"{path}: note: its status is empty, so only a node of --node-up is online");
            // The status to assume if the file has none: every member is online, and runs no resource.
            var onlineRecords =
                from node in cib.Input.Nodes
                where node.Kind == NodeKind.Member
                select new NodeRecord(
                    node.Id,
                    node.Name,
                    InCluster: true,
                    ProcessOnline: true,
                    Join: "member",
                    Expected: "member",
                    IsRemote: false,
                    Fenced: false,
                    UnderMaintenance: false,
                    Attributes: [],
                    Resources: []);
            return file.HasStatus ? cib.Input : cib.Input with { Status = [.. onlineRecords] };
        }
        catch (XmlException fault)
        {
            throw file.ToCommandFailure(fault);
        }
    }
}
