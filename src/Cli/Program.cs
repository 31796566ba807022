using Ocf.Cli;

var terminal = Terminal.OfProcess();
try
{
    return await CommandLine.RunAsync(args, terminal);
}
catch (TestbedNeeded)
{
    return TestbedProgram.Exec(args, terminal);
}
