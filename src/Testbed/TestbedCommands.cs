using System.CommandLine;
using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// The entry point of <c>ocf-testbed</c>. It has all commands of <c>ocf</c>, and implements those that <c>ocf</c>
/// delegates to it.
/// </summary>
internal sealed class TestbedCommands : ITestbed
{
    public static async Task<int> Main(string[] args)
    {
        var terminal = Terminal.FromConsole(new TestbedCommands());
        if (JitProfile.ShouldEnable(args, Environment.GetEnvironmentVariable(JitProfile.Variable), terminal))
            return JitProfile.Restart(args, terminal);
        if (args is not ["--write-man-pages", var folder, var date]) return await CommandLine.RunAsync(args, terminal);

        // Only the ./package script uses --write-man-pages. It is here because only this program has all commands.
        foreach (var (name, text) in ManPage.GenerateAll(CommandLine.BuildTree(terminal), date))
            await File.WriteAllTextAsync(Path.Combine(folder, $"{name}.1"), text);
        return ExitCode.Success;
    }

    public Command CreateCommand(string path, Terminal terminal) => path switch
    {
        "demo" => DemoCommand.Create(terminal),
        "sim" => SimulateCommand.Create(terminal),
        "rehearse" => RehearseCommand.Create(terminal),
        "simulate" => TransitionCommand.Create(
            terminal, (cluster, input, events) => new Aftermath(new SupposedScenario(cluster, input, events).Build())),
        "real" => LabCommand.Create(terminal),
        "history" => HistoryCommand.Create(terminal),
        "group bench" => GroupBench.Create(terminal),
        "group report" => GroupReport.Create(terminal),
        "transaction crash-test" => CrashTestCommand.Create(terminal),
        _ => throw new InvariantViolation($"the testbed has no command '{path}'"),
    };

    public string? CheckScenario(byte[] bytes, string path, Terminal terminal) =>
        ValidateCommand.Check(bytes, path, terminal);

    public ClusterConfiguration? ReadScenarioCluster(byte[] bytes, string path) =>
        ScenarioReader.Read(bytes, path).Value?.Cluster;
}
