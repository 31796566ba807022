namespace Ocf.Resources;

/// <summary>
/// What the meta-data of a fence agent declare. If a list is empty, the agent does not declare it, and any action or
/// parameter counts as supported.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FenceAbilities(IReadOnlyList<string> Actions, IReadOnlyList<string> Parameters)
{
    /// <summary>
    /// The abilities of an agent without meta-data. It is assumed to implement the whole FenceAgentAPI, so only its
    /// <c>status</c> confirms a fencing.
    /// </summary>
    public static FenceAbilities Unknown { get; } = new(Actions: [], Parameters: []);

    /// <summary>Whether the agent's <c>on</c> is an unfencing, which reconnects a node that still runs.</summary>
    public bool Unfences { get; init; }

    /// <summary>
    /// Whether the agent's default <c>method</c> is <c>cycle</c>, so that its reboot differs from off and then on.
    /// </summary>
    public bool Cycles { get; init; }

    /// <summary>The names of the parameters that select the agent's action.</summary>
    public IReadOnlyList<string> ActionParameters { get; init; } = [];

    internal bool SupportsAction(string action) => Actions.Count == 0 || Actions.Contains(action);

    internal bool AcceptsParameter(string parameter) => Parameters.Count == 0 || Parameters.Contains(parameter);
}
