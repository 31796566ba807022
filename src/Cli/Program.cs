using Ocf.Cli;

var terminal = Terminal.OfProcess();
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
