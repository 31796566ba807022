using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>The swarms of faults in which bugs are searched for: those that the cluster itself must pass.</summary>
internal static class MuseumSwarm
{
    public static string Root { get; } = Above(AppContext.BaseDirectory);

    public static Scenario TwoNodes { get; } = Read("fencing", "two-nodes-survive-random-faults.yaml");

    /// <summary>Orders are late and many, and nodes start again before they are missed.</summary>
    public static Scenario Moves { get; } = Read("resources", "resources-that-move-survive-random-faults.yaml");

    /// <summary>A database has one primary, and an address that follows it.</summary>
    public static Scenario Roles { get; } = Read("resources", "a-replicated-database-survives-random-faults.yaml");

    /// <summary>The instances of a database want to hear of each other.</summary>
    public static Scenario Peers { get; } =
        Read("resources", "the-instances-of-a-database-are-told-before-a-promotion.yaml");

    /// <summary>Virtual machines move alive, and fail to.</summary>
    public static Scenario Migrations { get; } = Read("resources", "a-broken-live-migration-leaves-one-copy.yaml");

    /// <summary>Clients use the replicated state.</summary>
    public static Scenario State { get; } = Read("state", "the-replicated-state-survives-random-faults.yaml");

    /// <summary>Clients retry changes, and their sessions expire.</summary>
    public static Scenario Retries { get; } = Read("state", "a-retried-change-takes-effect-at-most-once.yaml");

    /// <summary>Clients use semaphores, entries that end by themselves, and a queue whose messages fail.</summary>
    public static Scenario Limits { get; } =
        Read("state", "permits-expiries-and-attempts-survive-random-faults.yaml");

    /// <summary>Clients speak in groups.</summary>
    public static Scenario Messaging { get; } =
        Read("messaging", "members-of-groups-survive-random-faults.yaml");

    public static Scenario GroupQuorum { get; } =
        Read("messaging", "groups-regain-their-quorum-after-random-faults.yaml");

    public static Scenario Votes { get; } = Read("voting", "votes-survive-random-faults.yaml");

    public static Scenario Leases { get; } = Read("voting", "leases-survive-random-faults.yaml");

    public static Scenario Barriers { get; } = Read("barriers", "barriers-survive-random-faults.yaml");

    public static Scenario Queues { get; } = Read("messaging", "queues-survive-random-faults.yaml");

    public static Scenario Events { get; } = Read("events", "events-survive-random-faults.yaml");

    public static Scenario ClusterTopics { get; } =
        Read("events", "the-topics-of-the-cluster-survive-random-faults.yaml");

    public static Scenario GroupTransactions { get; } =
        Read("transactions", "transactions-that-name-a-group-survive-random-faults.yaml");

    /// <summary>Clients take locks.</summary>
    public static Scenario Locks { get; } = Read("locks", "locks-survive-random-faults.yaml");

    /// <summary>Clients run transactions over several stores.</summary>
    public static Scenario Transactions { get; } =
        Read("transactions", "transactions-survive-random-faults.yaml");

    /// <summary>Clients run transactions over the stores of nodes.</summary>
    public static Scenario Stores { get; } =
        Read("transactions", "stores-of-nodes-survive-random-faults.yaml");

    private static Scenario Five { get; } = Read("hosting", "five-nodes-survive-random-faults.yaml");

    public static Scenario For(PlantedBug bug) => bug.Swarm ?? Five;

    public static Scenario Read(string folder, string file) =>
        ScenarioTexts.File(Path.Combine(Root, "scenarios", folder, file));

    private static string Above(string folder)
    {
        while (!File.Exists(Path.Combine(folder, "Ocf.sln"))) folder = Path.GetDirectoryName(folder) ?? "";
        return folder;
    }
}
