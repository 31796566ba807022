using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>
/// A scenario runs to its end. Then a client asks what would survive, and a node loses its power for ever. Nothing is
/// added before that end, so a seed has the same history as in a sweep.
/// </summary>
internal sealed class SurvivalTrial
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    private SimNode[] _keptOff = [];

    public SurvivalTrial(Scenario scenario, int seed, RunOptions? options = null)
    {
        var run = new ScenarioRun(scenario.For((ulong)seed), (ulong)seed, options ?? RunOptions.Default);
        Assert.Equal("", run.Run((ulong)seed).Bug);
        World = run.World;
    }

    public World World { get; }

    /// <summary>The newest file that a node runs.</summary>
    public ClusterConfiguration Cluster =>
        World.Nodes.Select(node => node.Installation.File).MaxBy(each => each.Agreed.Number)!;

    public SimNode this[string name] => World.Nodes.Single(node => World.Configuration.NameOf(node.Id) == name);

    /// <summary>In the form of <see cref="Fail"/>.</summary>
    public static string LossesIn(NodeSurvival answer) => Join(
        answer.Outages.SelectMany(each => each.Down.Concat(each.WithoutPrimary.Select(id => $"primary of {id}"))));

    public NodeSurvival[] Ask(SimNode node, TimeSpan? timeout = null) =>
        [.. Call(node, new GetSurvival(timeout ?? Timeout)).Cast<SurvivalTold>().Select(each => each.Survival)];

    public List<Message?> Call(SimNode node, ClientRequest request)
    {
        var (connection, answers) =
            (node.Clients.OpenConnection(World, node, ClientAccess.Administer), new List<Message?>());
        connection.SendRequest(1, request);
        for (var end = World.Simulation.Now + 2 * Timeout.Ticks; !connection.HasEnded && Step(end);)
            while (connection.Read() is { } told)
            {
                answers.Add(told.Answer);
                if (told.IsLast) connection.Close();
            }

        return answers;
    }

    /// <summary>A fence device that reboots, or a late repair of the swarm, would bring them back.</summary>
    public void KeepAbsentNodesOff() => _keptOff = [.. World.Nodes.Where(node => !node.IsRunning)];

    public void Run(TimeSpan time)
    {
        for (var end = World.Simulation.Now + time.Ticks; Step(end);)
        {
        }
    }

    /// <summary>Returns the services that are physically lost once each fencing level has had its time.</summary>
    /// <param name="expected">Any other result gets five more minutes, for slow agents and expiring tickets.</param>
    public string Fail(SimNode node, string expected)
    {
        var cluster = Cluster;
        var running = cluster.Resources.Where(Runs).ToList();
        var primaries = cluster.Groups.Where(IsPromoted).ToList();
        node.PowerOff("fails for ever");
        KeepAbsentNodesOff();
        Run(cluster.LevelsOf(node.Id).Aggregate(2 * Timeout, (sum, level) => sum + 2 * level.Timeout));
        if (Losses() != expected) Run(TimeSpan.FromMinutes(5));
        return Losses();

        string Losses() => Join(
            from each in cluster.Groups
            let isDown = !each.Members.Where(running.Contains).All(Runs)
            where isDown || (primaries.Contains(each) && !each.SiblingsIn(cluster.Groups).Append(each).Any(IsPromoted))
            select isDown ? each.Id : $"primary of {each.Id}");
    }

    private static string Join(IEnumerable<string> losses) => string.Join(", ", losses.Order(StringComparer.Ordinal));

    private bool Runs(Resource resource) => !World.Truth.Resource(World.IndexOf(resource)).ActiveOn.IsEmpty;

    /// <summary>The primary of a database with strict replication serves only beside a standby.</summary>
    private bool IsPromoted(ResourceGroup group)
    {
        var resource = group.Members[0];
        var index = World.IndexOf(resource);
        var primaries = World.Truth.Promotion(index).ActiveOn;
        var standbys = World.Truth.Resource(index).ActiveOn - primaries;
        return !primaries.IsEmpty && !StrictReplicationRule.MustWait(World.Configuration, resource, standbys);
    }

    private bool Step(long end)
    {
        var goesOn = World.Simulation.Step(end);
        foreach (var node in _keptOff) node.StopDaemon("cannot start");
        World.Truth.ClearNewEvents();
        return goesOn;
    }
}
