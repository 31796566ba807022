using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A moment in which a node moves from one agreed state to the next, at which scenarios can aim a fault. Protocols
/// break when a fault falls between the phases of such a transition. These are milliseconds apart, so faults at random
/// times almost never hit them.
/// </summary>
/// <param name="Index">Its index in <see cref="All"/>.</param>
/// <param name="Name">The name of the fact that is true in that moment.</param>
internal sealed record Transition(int Index, string Name, string Description)
{
    public static Transition View { get; } = new(Index: 0, "at_view", "installs a view");

    public static Transition Vote { get; } =
        new(Index: 1, "at_vote", "receives a proposal or a vote for a view, or asks for or gets the witness's vote");

    public static Transition Commit { get; } = new(Index: 2, "at_commit", "applies an entry of the replicated log");

    public static Transition Change { get; } = new(Index: 3, "at_change", "has prepared or installed a cluster file");

    public static Transition Promotion { get; } = new(
        Index: 4, "at_promotion", "is told to promote or demote an instance");

    public static Transition Grant { get; } = new(Index: 5, "at_grant", "gains or loses a lock, a lease or a ticket");

    public static Transition Detach { get; } = new(Index: 6, "at_detach", "leaves the cluster or detaches from it");

    public static Transition Fencing { get; } =
        new(Index: 7, "at_fencing", "orders a fencing, or learns from the device that its target is off");

    public static IReadOnlyList<Transition> All { get; } =
        [View, Vote, Commit, Change, Promotion, Grant, Detach, Fencing];

    /// <summary>The fact by which a scenario's condition refers to this transition.</summary>
    public Fact Fact => Fact.OfNode(
        Name,
        $"{Name}(alice): in this moment it {Description}; simulated nodes only",
        (facts, node) => (facts as ITransitionTruth)?.NodesAt(this).Contains(node));

    /// <summary>Returns the transitions that the condition refers to.</summary>
    public static IEnumerable<Transition> FindReferencedBy(Condition? condition) =>
        All.Where(each => condition?.CallsFunction(each.Name) == true);
}

/// <summary>
/// The facts about transitions. Only a test environment that sees each step of its nodes can provide them.
/// </summary>
internal interface ITransitionTruth
{
    /// <summary>The nodes that have made that transition in the last event.</summary>
    NodeSet NodesAt(Transition transition);
}
