using Ocf.Cli;
using Ocf.PostgreSql;
using Ocf.Real;
using Ocf.StandIns;

if (args is [DiskServer.Argument, var disk, var lockFile, var memory])
    return DiskServer.Run(disk, lockFile, locksMemory: memory != "");
if (args is [PriorityGuard.Argument, var node]) return PriorityGuard.Run(int.Parse(node));
if (args is [AgentName.BuiltInArgument, .. var action]) return await new PostgreSqlAgent().RunAsync(action);
if (args is [KeeperProcess.Argument, ..]) return Keeper.Run();
var terminal = Terminal.OfProcess();
if (Processors.Refusal is { } refusal)
{
    terminal.Error.WriteLine($"error: {refusal}");
    return ExitCode.Unavailable;
}

if (StandInProgram.ToolOfProcess() is { } tool)
    return await new StandInProgram(terminal, Environment.GetEnvironmentVariable).RunAsync(tool, args);
try
{
    return await CommandLine.RunAsync(args, terminal);
}
catch (TestbedNeeded)
{
    return TestbedProgram.Exec(args, terminal);
}
