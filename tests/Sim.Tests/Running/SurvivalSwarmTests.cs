using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Resources;
using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>
/// The forecast of a failure against the failure itself, over the clusters and histories of the swarm.
/// <c>OCF_SURVIVAL_SEEDS=1..1000</c> makes a longer run, and <c>-showLiveOutput</c> prints its counts.
/// </summary>
[Slow]
public sealed class SurvivalSwarmTests(ITestOutputHelper output)
{
    private const int DeadDevice = 1;
    private const string Agrees = "agrees";
    private const string Disagrees = "DISAGREES";

    private static readonly Scenario Swarm =
        ScenarioTexts.File(Path.Combine(MuseumSwarm.Root, "scenarios/everything.yaml"));

    [Fact, ReleaseOnly]
    public void The_services_that_stay_down_are_those_that_were_named()
    {
        var range = (Environment.GetEnvironmentVariable("OCF_SURVIVAL_SEEDS") ?? "1..40").Split("..");
        var (first, last) = (int.Parse(range[0]), int.Parse(range[^1]));
        var results = Enumerable.Range(first, last - first + 1)
            .Select(seed => Judge(seed, RunOptions.Default)).ToList();
        foreach (var (result, count) in results.CountBy(each => each).OrderBy(each => each.Key))
            output.WriteLine($"{count} {result}");
        Assert.DoesNotContain(results, each => each.StartsWith(Disagrees));
        Assert.InRange(results.Count(each => each.StartsWith(Agrees)), results.Count * 2 / 3, results.Count);
    }

    /// <summary>Only the forecast reads these checks, so the cluster behaves as before.</summary>
    [Theory, InlineData(true), InlineData(false)]
    public void A_forecast_that_misreads_the_checks_of_fence_devices_is_found(bool works)
    {
        var planted = new RunOptions
        {
            BuildStack = (cluster, self) => Composition.Build(
                cluster, self, (_, part) => part is ResourceManager ? new Altered(part, Misread, each => each) : part),
        };
        Assert.Contains(
            Enumerable.Range(1, 500), seed => Judge(seed, planted, works ? DeadDevice : null).StartsWith(Disagrees));

        Event Misread(Event heard) => heard is DeviceCheckEnded check ? check with { Works = works } : heard;
    }

    internal static string Judge(int seed, RunOptions options, int? weakness = null)
    {
        var (trial, random) = (new SurvivalTrial(Swarm, seed, options), new Random(seed));
        if (trial.World.Nodes.Any(node => !node.HasPower) && (CoordinatorOf(trial) is null || random.Next(3) > 0))
        {
            foreach (var node in trial.World.Nodes) node.PowerOn();
            trial.Run(TimeSpan.FromSeconds(40));
        }

        trial.KeepAbsentNodesOff();
        if (CoordinatorOf(trial) is { } first) Weaken(trial, first, weakness ?? random.Next(10), random);
        if (CoordinatorOf(trial) is not { } coordinator) return "unknown: no quorum";
        if (coordinator.Installation.Level < FeatureLevel.Survival) return "unknown: earlier protocol level";
        var answers = trial.Ask(coordinator);
        foreach (var member in answers.Select(each => trial[each.Node]).Where(each => each.IsHealthy))
        {
            var (own, again) = (trial.Ask(member), trial.Ask(coordinator));
            if (again.SequenceEqual(answers) && !own.SequenceEqual(answers))
                return $"{Disagrees}: seed {seed}: another member answers {own.FirstOrDefault()}";
            answers = again;
        }

        var answer = answers[random.Next(answers.Length)];
        if (answer.Verdict == SurvivalVerdict.Unknown) return "unknown: not at rest";
        var blindSpots = new BlindSpots(trial, [.. answers.Select(each => trial[each.Node])]);
        var foreseen = SurvivalTrial.LossesIn(answer);
        var observed = trial.Fail(trial[answer.Node], foreseen);
        if (observed == foreseen) return $"{Agrees}: {(answer.Outages is [var one, ..] ? one.CauseName : "survives")}";
        return blindSpots.Find(foreseen, observed) is { } name
            ? $"cannot know: {name}"
            : $"{Disagrees}: seed {seed}: without {answer.Node}, foreseen [{foreseen}], observed [{observed}]; "
                + string.Join("; ", answer.Outages.Select(each => each.Reason));
    }

    private static SimNode? CoordinatorOf(SurvivalTrial trial) =>
        trial.World.Nodes.FirstOrDefault(node => node.IsHealthy && node.Stack?.Of<IManager>().IsCoordinator == true);

    /// <summary>The swarm heals most of its faults, so most trials get one that lasts.</summary>
    private static void Weaken(SurvivalTrial trial, SimNode asked, int kind, Random random)
    {
        var (world, cluster) = (trial.World, trial.Cluster);
        var node = random.GetItems([.. cluster.Names], 1)[0];
        var group = cluster.Groups.ElementAtOrDefault(random.Next(cluster.Groups.Count))?.Id ?? "";
        switch (kind)
        {
            case <= DeadDevice when world.FenceDevices.Count > 0:
                world.FenceDevices[random.Next(world.FenceDevices.Count)]
                    .AddFault(new(DeviceFaultKind.Error, null, SpanDistribution.Zero));
                trial.Run(TimeSpan.FromMinutes(2));
                break;
            case 2:
                world.Witnesses.InjectFault(new WitnessFault(WitnessFaultKind.Down));
                trial.Run(TimeSpan.FromMinutes(2));
                break;
            case 3 when cluster.MemberNodes.Count > 2 && world.Nodes.All(each => each.IsHealthy):
                trial[node].PowerOff("is switched off");
                trial.KeepAbsentNodesOff();
                trial.Run(TimeSpan.FromMinutes(1));
                break;
            case >= 4 and <= 7:
                var (action, target, subject) = new[]
                {
                    (OperatorAction.Standby, node, ""), (OperatorAction.Maintenance, node, ""),
                    (OperatorAction.Ban, node, group), (OperatorAction.Unmanage, "", group),
                }[kind - 4];
                trial.Call(asked, new OrderGiven(action, target, subject, TimeSpan.FromSeconds(30), true));
                break;
        }

        trial.Run(TimeSpan.FromSeconds(15));
    }
}
