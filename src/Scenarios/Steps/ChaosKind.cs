using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>A kind of fault that a swarm can generate. Coverage is also counted by these kinds.</summary>
/// <param name="Name">Its name in <c>mix</c>.</param>
/// <param name="Meaning">What happens, for the reference.</param>
/// <param name="Weight">Its relative frequency, unless <c>mix</c> overrides it.</param>
/// <param name="Needs">What a cluster must have for it.</param>
/// <param name="IsSafe">
/// False if the cluster may violate a safety invariant under it (<see cref="Excuse"/>). Such a kind is enabled only if
/// the scenario names it or sets <c>beyond: true</c>.
/// </param>
/// <param name="Is">Tests whether a given verb of a scenario is a fault of this kind.</param>
/// <param name="Draw">Generates one such fault.</param>
public sealed record ChaosKind(
    string Name,
    string Meaning,
    int Weight,
    ChaosNeeds Needs,
    bool IsSafe,
    Func<Verb, bool> Is,
    Func<ChaosDraw, ChaosDeed> Draw)
{
    /// <summary>Whether a swarm generates this kind only if its <c>mix</c> names it.</summary>
    public bool IsOnRequest { get; init; }

    /// <summary>
    /// Creates a kind for an operator's command. A swarm generates it only if its <c>mix</c> names it, so that released
    /// scenario files go on generating the same faults.
    /// </summary>
    /// <param name="isUndone">
    /// True if the command is undone after a random time. False for a command that leaves nothing to undo.
    /// </param>
    internal static ChaosKind ForCommand(
        string name, string meaning, ChaosNeeds needs, Func<Verb, bool> isOfKind, Func<ChaosDraw, Verb> createVerb,
        bool isUndone = true)
    {
        var weight = isUndone ? 3 : 1;
        return new(name, $"{meaning} On request only.", weight, needs, IsSafe: true, isOfKind, GenerateCommand)
        {
            IsOnRequest = true,
        };

        ChaosDeed GenerateCommand(ChaosDraw draw)
        {
            var verb = createVerb(draw);
            TimeSpan? undoAfter = isUndone ? draw.Lasts(leastMs: 500, mostMs: 20_000) : null;
            return new ChaosDeed(verb, undoAfter);
        }
    }

    public bool CanHappenIn(ClusterConfiguration cluster) => Needs switch
    {
        ChaosNeeds.TwoNodes => cluster.AllNodes.Count > 1,
        ChaosNeeds.Switches => cluster.Fencing.Count > 0,
        ChaosNeeds.NoWatchdog => !cluster.Fencing.Any(device => device.IsWatchdog),
        ChaosNeeds.Resources => cluster.Resources.Count > 0,
        ChaosNeeds.Networks => cluster.Networks.Count > 1 && cluster.AllNodes.Count > 1,
        ChaosNeeds.ManagedGroups => cluster.Groups.Any(group => group.Started && group.IsLookedAfter),
        ChaosNeeds.Tickets => cluster.Tickets.Count > 0,
        ChaosNeeds.HealthReports => cluster.Resources.Any(resource => resource.Watch.TakesReports),
        ChaosNeeds.Witness => cluster.Quorum.Witness is not null,
        _ => true,
    };
}

/// <summary>What a cluster must have for a kind of fault to apply.</summary>
public enum ChaosNeeds
{
    /// <summary>Nothing but nodes, so the fault applies to every cluster.</summary>
    Nodes,
    TwoNodes,

    /// <summary>A fence device.</summary>
    Switches,

    /// <summary>
    /// No watchdog is used for fencing. A frozen machine also freezes its watchdog, so no node could know that it is
    /// off.
    /// </summary>
    NoWatchdog,

    /// <summary>At least one resource.</summary>
    Resources,

    /// <summary>At least two networks and two nodes.</summary>
    Networks,

    /// <summary>A group that is neither disabled nor unmanaged by the configuration.</summary>
    ManagedGroups,
    Tickets,

    /// <summary>A resource that accepts health reports.</summary>
    HealthReports,

    /// <summary>An arbiter or a quorum disk.</summary>
    Witness,
}

/// <summary>A generated fault: an ordinary verb, and how long until it is undone; null if it undoes itself.</summary>
public sealed record ChaosDeed(Verb Verb, TimeSpan? For);
