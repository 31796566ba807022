namespace Ocf.Resources.Scheduling;

/// <summary>
/// Gives resources a score on one named node, or on the nodes that its rules match. <paramref name="Discovery"/> is
/// Pacemaker's <c>resource-discovery</c>: whether those nodes probe the resources.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LocationConstraint(
    string Id,
    IReadOnlyList<string> Resources,
    string? Node,
    int Score,
    Role Role,
    string Discovery,
    IReadOnlyList<Rule> Rules)
{
    /// <summary>The usual <see cref="Discovery"/>: the node checks whether the resources run there.</summary>
    public const string Always = "always";

    /// <summary>The node does not probe the resources.</summary>
    public const string Never = "never";

    /// <summary>Only the nodes of such constraints probe the resources, and may run them.</summary>
    public const string Exclusive = "exclusive";

    /// <summary>
    /// Only in Ocf. In an opt-in cluster, a resource runs only on nodes that a constraint allows. A constraint with
    /// this value adds its score to a node, but does not allow the node.
    /// </summary>
    public const string ScoreOnly = "score-only";

    /// <summary>
    /// The reason that is recorded if the score is negative. A constraint that Ocf generates sets the reason
    /// explicitly. Otherwise the reason is derived from the kind of constraint.
    /// </summary>
    internal Reason Reason
    {
        get
        {
            if (field.Exists) return field;
            if (Discovery == Never) return new(ReasonKind.Discovery, Id);
            return new(Node is null ? ReasonKind.Rule : ReasonKind.Location, Id);
        }
        init;
    }
}

/// <summary>Several resources that a constraint names together.</summary>
/// <param name="Sequential">Whether they are also constrained among themselves, in their order.</param>
/// <param name="RequireAll">Whether all must be active for what follows. Otherwise one is enough.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ResourceSet(
    IReadOnlyList<string> Resources, bool Sequential, bool RequireAll, string? Action, Role Role, int? Score);

/// <summary>How strictly an <see cref="OrderConstraint"/> applies.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum OrderKind
{
    /// <summary>The second action happens only after the first one has.</summary>
    Mandatory,

    /// <summary>The order applies only if both actions happen anyway.</summary>
    Optional,

    /// <summary>The two actions never run at the same time, but either may come first.</summary>
    Serialize,
}

/// <summary>
/// Orders an action of one resource before an action of another. If it is <paramref name="Symmetrical"/>, the inverse
/// actions run in reverse order. A constraint between resource sets has them in <paramref name="Sets"/>.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record OrderConstraint(
    string Id,
    string First,
    string FirstAction,
    string Then,
    string ThenAction,
    OrderKind Kind,
    bool Symmetrical,
    bool RequireAll,
    IReadOnlyList<ResourceSet> Sets)
{
    /// <summary>The resources that come first: a single one, or those of the first set.</summary>
    public IReadOnlyList<string> Firsts => Sets is [var set, ..] ? set.Resources : [First];

    /// <summary>
    /// Creates a mandatory order in which <paramref name="then"/> may act as soon as any one of
    /// <paramref name="firsts"/> has completed its action. Its id reads like "a or b then promote c".
    /// </summary>
    public static OrderConstraint AfterAny(
        IReadOnlyList<string> firsts, string firstAction, string then, string thenAction, bool symmetrical)
    {
        var alternatives = string.Join(" or ", firsts.Select(id => Word(firstAction) + id));
        var constraintId = $"{alternatives} then {Word(thenAction)}{then}";
        IReadOnlyList<ResourceSet> sets = [];
        // Several first resources need resource sets: a set of which one member is enough, and a set with 'then' alone.
        if (firsts.Count != 1)
            sets =
            [
                new(firsts, Sequential: false, RequireAll: false, firstAction, Role.Unknown, Score: null),
                new([then], Sequential: true, RequireAll: true, thenAction, Role.Unknown, Score: null),
            ];
        return new(
            constraintId, firsts[0], firstAction, then, thenAction, OrderKind.Mandatory, symmetrical, RequireAll: false,
            sets);
    }

    /// <summary>
    /// Returns the prefix that names the action before a resource in the text of an order. A start has none.
    /// </summary>
    public static string Word(string action) => action == "start" ? "" : action + " ";

    /// <summary>The action that undoes the given one.</summary>
    public static string Inverse(string action) => action switch
    {
        "start" => "stop",
        "stop" => "start",
        "promote" => "demote",
        _ => "promote",
    };
}

/// <summary>
/// Places <paramref name="Dependent"/> with <paramref name="Primary"/>, or away from it if the score is negative. The
/// primary is placed first. Nodes with the same value of <paramref name="NodeAttribute"/> count as one location.
/// <paramref name="Influence"/> says whether the dependent's node preferences affect where the primary runs. If it is
/// null, the dependent's <c>critical</c> option decides that.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ColocationConstraint(
    string Id,
    string Dependent,
    Role DependentRole,
    string Primary,
    Role PrimaryRole,
    int Score,
    string? NodeAttribute,
    bool? Influence,
    IReadOnlyList<ResourceSet> Sets);

/// <summary>A resource may have its role only while the site holds the ticket.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record TicketConstraint(
    string Id, string Ticket, string Resource, Role Role, string LossPolicy, IReadOnlyList<ResourceSet> Sets)
{
    /// <summary>The loss policy by which the nodes that run the resource are fenced.</summary>
    public const string Fences = "fence";
}

/// <summary>Whether this site has been granted a ticket, and whether the ticket is in standby.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record TicketState(string Id, bool Granted, bool Standby);
