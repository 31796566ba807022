namespace Ocf.Real;

/// <summary>The meta-data with which a resource agent describes itself (RA API 1.1).</summary>
/// <param name="ShortText">One line.</param>
/// <param name="LongText">Paragraphs, with an empty line between two.</param>
public sealed record AgentDescription(
    string Version,
    string ShortText,
    string LongText,
    IReadOnlyList<AgentParameter> Parameters,
    IReadOnlyList<AdvertisedAction> Actions)
{
    /// <summary>
    /// An error message if the agent follows another major version of the RA API than Ocf; otherwise null.
    /// </summary>
    public string? VersionFault { get; init; }

    /// <summary>Returns whether the meta-data lists that action.</summary>
    public bool Offers(string action) => Actions.Any(each => each.Name == action);

    /// <summary>Whether its instances have roles, of which one may be promoted.</summary>
    public bool IsPromotable => Offers("promote") && Offers("demote");

    /// <summary>Returns the longest timeout that the agent advises for an action; null if it advises none.</summary>
    public TimeSpan? TimeoutOf(string action) =>
        Actions.Where(each => each.Name == action).Max(each => each.Timeout);
}

/// <summary>A parameter that an agent declares in its meta-data.</summary>
/// <param name="Type">string, integer, boolean or select.</param>
/// <param name="Choices">The values that a select may have.</param>
/// <param name="UniqueGroup">
/// Instances of the agent must differ in at least one parameter of each such group; empty if they need not.
/// </param>
/// <param name="IsReloadable">Whether it can be changed while the resource runs.</param>
public sealed record AgentParameter(
    string Name,
    string ShortText,
    string LongText,
    string Type,
    IReadOnlyList<string> Choices,
    string? Default,
    bool IsRequired,
    string UniqueGroup,
    bool IsReloadable,
    bool IsDeprecated)
{
    /// <summary>The parameters to use instead of this one, if it is deprecated.</summary>
    public IReadOnlyList<string> ReplacedWith { get; init; } = [];
}

/// <summary>An action that an agent offers, and hints for its use.</summary>
/// <param name="Depth">The check depth of a monitor (OCF_CHECK_LEVEL).</param>
/// <param name="Role">The role for which a monitor is meant; otherwise empty.</param>
public sealed record AdvertisedAction(string Name, TimeSpan? Timeout, TimeSpan? Interval, int Depth, string Role);
