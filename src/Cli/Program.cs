using Ocf.Cli;
using Ocf.PostgreSql;
using Ocf.Real;
using Ocf.StandIns;

// The entry point of ocf. The same executable also serves as several helper processes, which a special first argument
// selects.
if (args is [DiskServer.Argument, var disk, var lockFile, var memory])
    return DiskServer.Run(disk, lockFile, locksMemory: memory != "");
if (args is [PriorityGuard.Argument, var node]) return PriorityGuard.Run(int.Parse(node));
if (args is [AgentName.BuiltInArgument, .. var action]) return await new PostgreSqlAgent().RunAsync(action);
if (args is [KeeperProcess.Argument, ..]) return Keeper.Run();
var terminal = Terminal.FromConsole();
if (Processors.UnsupportedReason is { } refusal)
{
    terminal.Error.WriteLine($"error: {refusal}");
    return ExitCode.Unavailable;
}

// The program may have been started under the name of a Pacemaker tool, which it then emulates.
if (StandInProgram.GetInvokedToolName() is { } tool)
    return await new StandInProgram(terminal, Environment.GetEnvironmentVariable).RunAsync(tool, args);
try
{
    return await CommandLine.RunAsync(args, terminal);
}
catch (TestbedNeeded)
{
    // The command needs the separate program ocf-testbed, which runs the same command line from the beginning.
    return TestbedProgram.Exec(args, terminal);
}
