using System.Globalization;

namespace Ocf.Client;

/// <summary>A parameter of a <see cref="ResourceAgent"/>.</summary>
/// <param name="Name">As in <c>params</c> of the resource.</param>
/// <param name="Description">One line.</param>
/// <param name="Default">Null if the parameter is required.</param>
/// <param name="IsUnique">No two resources of the agent may have the same value.</param>
/// <param name="IsReloadable">An <see cref="IReloadableAgent"/> can change it while the resource runs.</param>
public sealed record ResourceParameter(
    string Name, string Description, string? Default = null, bool IsUnique = false, bool IsReloadable = false);

/// <summary>What the node tells an agent about one action (RA API 1.1, "The Environment").</summary>
public sealed class AgentContext
{
    internal AgentContext(CancellationToken timedOut) => TimedOut = timedOut;

    /// <summary>Cancelled when the action times out. The node kills the agent two seconds later.</summary>
    public CancellationToken TimedOut { get; }

    /// <summary>The id of the resource.</summary>
    public string Resource { get; } = GetVariable("OCF_RESOURCE_INSTANCE") ?? "";

    /// <summary>The fencing token of the instance; zero if this process of the node has not started it.</summary>
    public ulong Token { get; } = GetNumber("OCF_TOKEN");

    /// <summary>How thorough a monitor is to be: 0 by default, and by convention 10 or 20 for deeper checks.</summary>
    public int Depth { get; } = int.CreateSaturating(GetNumber("OCF_CHECK_LEVEL"));

    /// <summary>
    /// The nodes with a running instance. Available with <c>notify: true</c>, except in a monitor action.
    /// </summary>
    public IReadOnlyList<string> ActiveNodes { get; } = GetNotifyNodes("active");

    /// <summary>The nodes among <see cref="ActiveNodes"/> whose instance is promoted.</summary>
    public IReadOnlyList<string> PromotedNodes { get; } = GetNotifyNodes("promoted");

    /// <summary>The version of the RA API that the manager follows; null if a person calls the agent.</summary>
    public Version? Standard { get; } =
        Version.TryParse(
            $"{GetVariable("OCF_RA_VERSION_MAJOR")}.{GetVariable("OCF_RA_VERSION_MINOR") ?? "0"}", out var version)
            ? version
            : null;

    /// <summary>The value of a parameter, or its default.</summary>
    /// <exception cref="AgentException">The parameter is required, and not set.</exception>
    public string this[ResourceParameter parameter] => GetVariable($"OCF_RESKEY_{parameter.Name}") ?? parameter.Default
        ?? throw new AgentException(AgentError.NotConfigured, $"the parameter '{parameter.Name}' is required");

    /// <summary>The change that the current <c>notify</c> action announces.</summary>
    internal static PeerChange Change =>
        new(GetMeta("notify_type") == "pre", GetMeta("notify_operation"), GetNotifyNodes(GetMeta("notify_operation")));

    /// <summary>Returns a meta attribute of the action, or an empty string if it is not set.</summary>
    internal static string GetMeta(string name) => GetVariable($"OCF_RESKEY_CRM_meta_{name}") ?? "";

    /// <summary>Returns a notification's list of nodes for a state or action, such as "active" or "start".</summary>
    private static string[] GetNotifyNodes(string stateOrAction) =>
        GetMeta($"notify_{stateOrAction}_uname").Split(' ', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Returns an environment variable, or null if it is unset or empty.</summary>
    private static string? GetVariable(string name) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;

    private static ulong GetNumber(string name) =>
        ulong.TryParse(GetVariable(name), CultureInfo.InvariantCulture, out var number) ? number : 0;
}
