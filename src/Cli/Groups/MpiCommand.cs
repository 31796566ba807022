using System.CommandLine;
using Ocf.Mpi;

namespace Ocf.Cli;

/// <summary><c>ocf mpi</c>: a process manager for MPICH, as a client of the cluster (paper 5.3).</summary>
/// <remarks>
/// A rank is one process of an MPI job. <c>run</c> submits a job. <c>serve</c> runs the launcher that each node needs
/// to accept jobs. With the hidden option <c>--proxy</c>, <c>serve</c> instead runs the local ranks of one job.
/// </remarks>
internal static class MpiCommand
{
    public static Command Create(Terminal terminal) =>
        new("mpi", "Run MPICH programs across the members") { CreateRunCommand(), CreateServeCommand(terminal) };

    private static Command CreateRunCommand()
    {
        var program = new Argument<string>("PROGRAM") { Description = "The program, at the same path on each node" };
        var arguments = new VerbatimArguments("ARGS") { Description = "Its arguments" };
        var ranks = NumberOption.CreateOptional(
            "--ranks", "N", "The number of processes (default: one per node)", max: MpiJob.MaxRanks);
        ranks.Aliases.Add("-n");
        ranks.Aliases.Add("-np");
        var hosts = new Option<string>("--hosts")
        {
            Description = "The nodes, as in alice,bob (default: all members with a launcher)", HelpName = "NODES",
        };
        var directory = new Option<string>("--wdir")
        {
            Description = "The working directory of the ranks (default: the current one)", HelpName = "DIR",
        };
        var variables = new Option<string[]>("--env")
        {
            Description = "A variable for the ranks; NAME alone passes its current value", HelpName = "NAME=VALUE",
        };
        var timeout = SecondsOption.Create("--timeout", "Seconds to wait for the job to start");
        return ClientCommand.CreateInterruptible(
            "run", "Run a job as mpiexec does; for administrators", [program, arguments],
            [ranks, hosts, directory, variables, timeout], (parsed, cluster, stop) =>
            {
                var name = parsed.GetRequiredValue(program);
                // The parser accepts an unknown option, such as mpiexec's -host or -hosts, as the name of the program.
                if (name.StartsWith("-host", StringComparison.Ordinal))
                    throw new CommandFailure(ExitCode.Usage, $"there is no option '{name}'; use '--hosts NODE,NODE'");
                if (name.StartsWith('-'))
                    throw new CommandFailure(ExitCode.Usage, $"there is no option '{name}'; try 'ocf mpi run --help'");
                var workingDirectory = Path.GetFullPath(parsed.GetValue(directory) ?? ".");
                string[] assignments = [.. (parsed.GetValue(variables) ?? []).Select(ToAssignment)];
                var command =
                    new RankCommand([name, .. parsed.GetValue(arguments) ?? []], workingDirectory, assignments);
                var submission = new JobSubmission(command, parsed.GetValue(ranks), parsed.GetValue(hosts)?.Split(','));
                return submission.RunAsync(cluster, TimeSpan.FromSeconds(parsed.GetValue(timeout)), stop);
            });
    }

    private static Command CreateServeCommand(Terminal terminal)
    {
        var user = new Option<string>("--user")
        {
            Description = "The unprivileged user that runs the ranks", HelpName = "NAME", Required = true,
        };
        var proxy = new Option<string>("--proxy") { Description = "Run one job's ranks on this node", Hidden = true };
        return ClientCommand.CreateLongRunning(
            "serve",
            "Be the launcher that lets this node run ranks; needs root",
            arguments: [],
            async (parsed, cluster, _) =>
            {
                var account = RankUser.Find(parsed.GetRequiredValue(user));
                if (parsed.GetValue(proxy) is { } node) await JobProxy.RunAsync(cluster, node, account, terminal.Input);
                else await new MpiLauncher(cluster, parsed.GetValue<string?>("--socket"), account, terminal).RunAsync();
                return ExitCode.Success;
            }).With(user, proxy);
    }

    /// <summary>Validates a value of <c>--env</c>, and expands a bare NAME to NAME=VALUE.</summary>
    private static string ToAssignment(string variable)
    {
        var name = variable.Split('=')[0];
        var isValidName =
            name != "" && !char.IsDigit(name[0]) && name.All(each => each == '_' || char.IsAsciiLetterOrDigit(each));
        if (!isValidName)
            throw new CommandFailure(ExitCode.Usage, $"--env: '{name}' is no name of a variable; use NAME=VALUE");
        if (name is "PMI_FD" or "PMI_RANK" or "PMI_SIZE" or "MPI_LOCALNRANKS" or "MPI_LOCALRANKID")
            throw new CommandFailure(ExitCode.Usage, $"--env: the launcher sets {name}; leave it out");
        var hasValue = name != variable;
        if (hasValue) return variable;
        return Environment.GetEnvironmentVariable(name) is { } value
            ? $"{name}={value}"
            : throw new CommandFailure(ExitCode.Usage, $"--env: {name} is not set; use {name}=VALUE");
    }
}
