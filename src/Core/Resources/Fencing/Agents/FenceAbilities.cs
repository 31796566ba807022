namespace Ocf.Resources;

/// <summary>What the meta-data of a fence agent declare. An empty list is one that the agent does not give.</summary>
public sealed record FenceAbilities(IReadOnlyList<string> Actions, IReadOnlyList<string> Parameters)
{
    /// <summary>
    /// The abilities of an agent without meta-data. It is assumed to implement the whole FenceAgentAPI, so only its
    /// <c>status</c> confirms a fencing.
    /// </summary>
    public static FenceAbilities Unknown { get; } = new(Actions: [], Parameters: []);

    /// <summary>Its <c>on</c> is an unfencing, which reconnects a node that still runs.</summary>
    public bool Unfences { get; init; }

    /// <summary>Its default <c>method</c> is <c>cycle</c>: its reboot is not the same as off and then on.</summary>
    public bool Cycles { get; init; }

    /// <summary>The parameters that set its action.</summary>
    public IReadOnlyList<string> ActionParameters { get; init; } = [];

    internal bool SupportsAction(string action) => Actions.Count == 0 || Actions.Contains(action);

    internal bool AcceptsParameter(string parameter) => Parameters.Count == 0 || Parameters.Contains(parameter);
}
