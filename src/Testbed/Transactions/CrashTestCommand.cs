using System.CommandLine;
using Ocf.Cli;
using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf transaction crash-test</c>: clients run transactions over the stores of three simulated nodes. The test cuts
/// a node's power at one step after another, and continues from every disk state that the power loss could leave. With
/// <c>--real</c>, the command kills real processes instead (see <see cref="CrashMatrix"/>).
/// </summary>
internal static class CrashTestCommand
{
    private const string ScenarioText = """
        ocf: 1
        name: crash-test
        summary: Programs append to lists in the stores of three nodes, and a node loses its power.
        seeds: 1..1
        limit: 5m
        cluster:
          nodes: [n1, n2, n3]
          fencing:
            - {id: pdu, agent: "sim:power-switch", targets: all}
        workload:
          - {id: programs, kind: store-transactions, clients: 5, keys: 3, think: exp(50ms), from: 2s, until: 6s}
        steps:
          - {at: 2s, every: 2s, times: 10, power-on: all}
        expect:
          eventually:
            - {id: nothing-is-left-prepared, that: "up(all) and prepared(all) == 0", within: 1m, hold: 3s}
        """;

    /// <summary>By default, the power is cut in every 50th step of a node. A step handles one input.</summary>
    private const int DefaultStride = 50;

    /// <summary>The virtual time by which all clients have finished, so that later crashes need no testing.</summary>
    private static readonly TimeSpan WorkloadEnd = TimeSpan.FromSeconds(10);

    public static Command Create(Terminal terminal)
    {
        var strideOption = NumberOption.CreateOptional(
            "--every", "N", $"Crash in each Nth step; 1 for all (default: {DefaultStride}, and 1 with --real)");
        var realOption = new Option<bool>("--real")
        {
            Description = "Kill real nodes, a program, a PostgreSQL and a MariaDB, all of which the test starts",
        };
        var victimOption = new Option<string[]>(CrashMatrix.VictimOption)
        {
            Hidden = true, Arity = new ArgumentArity(3, 3), AllowMultipleArgumentsPerToken = true,
        };
        var seedOption = SeedOptions.CreateSeedOption();
        var command = new Command("crash-test", "Crash nodes amid transactions, and judge what is left")
        {
            strideOption, seedOption, realOption, victimOption,
        };
        command.SetAction(async (parsed, stop) =>
        {
            // With --real, the test starts this command again with the hidden option, as the client that is to die.
            if (parsed.GetValue(victimOption) is [_, ..] words)
            {
                await CrashProgram.WriteAndCrashAsync(words, stop);
                return ExitCode.Success;
            }

            var chosenSeed = parsed.GetValue(seedOption)?.All().First();
            if (!parsed.GetValue(realOption))
                return Run(parsed.GetValue(strideOption) ?? DefaultStride, chosenSeed ?? 1, terminal, stop);
            if (chosenSeed is not null)
                throw new CommandFailure(ExitCode.Usage, "real processes follow no seed: leave out --seed or --real");
            return await CrashMatrix.RunAsync(parsed.GetValue(strideOption) ?? 1, terminal.Output, stop);
        });
        return command;
    }

    private static int Run(int stride, ulong seed, Terminal terminal, CancellationToken stop)
    {
        var scenario = ScenarioReader.Read(ScenarioText, "crash-test", StandardTestbed.Testbed).Value
            ?? throw new InvariantViolation("the scenario of the crash test cannot be read");
        var crashCount = 0;
        var testedStepCount = 0;
        foreach (var node in scenario.Cluster.AllNodes)
            for (var step = (long)stride; ; step += stride, testedStepCount++)
            {
                stop.ThrowIfCancellationRequested();
                // Move on to the next node once a crash comes after the workload, or the step yields no crash at all.
                var isPastEnd = true;
                foreach (var (crash, run) in CrashStates.Of(
                    scenario, seed, RunOptions.Default, new CrashPoint(node, step, PowerToo: true)))
                {
                    crashCount++;
                    // Story is the run's timeline, which shows when the power was cut.
                    isPastEnd = run.Story.Any(change =>
                        change.What is PowerChanged { IsOn: false } && change.Time > WorkloadEnd.Ticks);
                    if (Failure.FirstOf(run) is not { } failure) continue;
                    terminal.Output.WriteLine(
                        $"{scenario.Cluster.NameOf(node)} loses power in step {step}, disk state {crash.DiskState}: "
                        + $"{failure.Id} fails: {failure.Explanation}");
                    return ExitCode.ClaimFailed;
                }

                if (isPastEnd) break;
            }

        terminal.Output.WriteLine(
            $"{crashCount} crashes in {testedStepCount} steps: each transaction is committed in all stores or in none, "
            + "and nothing is left prepared");
        return ExitCode.Success;
    }
}
