namespace Ocf.Resources;

/// <summary>
/// A primitive: an OCF resource agent with its parameters (paper 4.4.4). Timeouts are how long one action of the agent
/// may take; <paramref name="Monitor"/> is the interval of its health check, zero for none.
/// </summary>
/// <remarks>
/// This folder describes resources as they are configured. A <c>Resource</c> belongs to a <c>ResourceGroup</c>, which
/// <c>CloneOptions</c> can run on several nodes. <c>FailurePolicy</c>, <c>WatchOptions</c> and <c>ProcessOptions</c>
/// hold related options, and <c>ResourceOptions</c> declares those with a single value.
/// </remarks>
/// <param name="Index">The resource's position in <c>ClusterConfiguration.Resources</c>.</param>
/// <param name="MigrationThreshold">Failures on one node after which the resource leaves it; zero for never.</param>
/// <param name="FailureTimeout">How long a failure counts; zero for ever.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Resource(
    int Index,
    string Id,
    string Agent,
    IReadOnlyList<KeyValuePair<string, string>> Parameters,
    TimeSpan Monitor,
    TimeSpan StartTimeout,
    TimeSpan StopTimeout,
    TimeSpan MonitorTimeout,
    int MigrationThreshold,
    TimeSpan FailureTimeout)
{
    /// <summary>How much of its node's capacity, such as memory, the resource uses.</summary>
    public IReadOnlyList<KeyValuePair<string, int>> Utilization { get; init; } = [];

    /// <summary>
    /// Whether a monitor, a passive watch or a missing heartbeat detects the resource's failure in every role.
    /// </summary>
    public bool IsWatched =>
        Monitor > TimeSpan.Zero || Watch.IsPassive || Watch.HeartbeatTimeout > TimeSpan.Zero || HasMonitorForEveryRole;

    private bool HasMonitorForEveryRole =>
        Watch.HasMonitorFor(MonitorRole.Started)
            || (Watch.HasMonitorFor(MonitorRole.Promoted) && Watch.HasMonitorFor(MonitorRole.Unpromoted));

    /// <summary>Whether the resource can be live-migrated to another node (<c>allow-migrate</c>).</summary>
    public bool AllowsMigration { get; init; }

    /// <summary>The timeout of each half of a live migration.</summary>
    public TimeSpan MigrateTimeout { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>
    /// False keeps this member of a group stopped, and all later members too (<c>target-role</c>). For a primitive
    /// outside a group, see <see cref="ResourceGroup.Started"/>.
    /// </summary>
    public bool Started { get; init; } = true;

    /// <summary>What this resource adds to its <see cref="ResourceGroup.Stickiness"/> while it runs.</summary>
    public int Stickiness { get; init; }

    /// <summary>
    /// If false (<c>critical: false</c>), the resource is stopped where it would otherwise force the resources with
    /// which it is colocated to move.
    /// </summary>
    internal bool IsCritical { get; init; } = true;

    /// <summary>The kind of fencing that a lost node needs before the resource is recovered from it.</summary>
    public Requirement Requires { get; init; }

    /// <summary>
    /// Whether the resource must not run on a node that is fenced from its storage or network. That holds unless it
    /// requires <see cref="Requirement.Fencing"/>, which means that a lost node must be powered off.
    /// </summary>
    public bool RequiresUnfencing => Requires != Requirement.Fencing;

    public FailurePolicy OnFail { get; init; } = FailurePolicy.Default;

    public ProcessOptions Process { get; init; } = ProcessOptions.None;

    public WatchOptions Watch { get; init; } = WatchOptions.None;

    /// <summary>The clone options; null if the resource is unique in the cluster.</summary>
    public CloneOptions? CloneOptions { get; init; }

    /// <summary>
    /// Null unless the resource is part of an instance of a globally unique clone, or of a bundle's replica. Each such
    /// instance is a resource of its own, and <c>Owner</c> has the options of the whole clone.
    /// </summary>
    public CloneInstance? Instance { get; init; }

    /// <summary>The number of nodes on which the resource may run at once.</summary>
    public int MaxActive => CloneOptions?.Max ?? 1;

    /// <summary>
    /// The number of nodes on which the resource may be promoted at once. For a single <see cref="Instance"/> that is 1
    /// if its clone is promotable. It is 0 for a resource without roles.
    /// </summary>
    public int MaxPromoted => CloneOptions?.PromotedMax ?? Math.Min(1, Instance?.Owner.PromotedMax ?? 0);

    public bool IsPromotable => MaxPromoted > 0;

    /// <summary>Whether the agent is Ocf's own for PostgreSQL, whose copies elect their primary.</summary>
    internal bool IsDatabase => Agent == ResourceOptions.DatabaseAgent;

    /// <summary>
    /// The last part of the agent's name, such as <c>IPaddr2</c> for <c>ocf:heartbeat:IPaddr2</c>. It omits a suffix
    /// after <c>@</c>, by which a rehearsal tells its simulated agents apart.
    /// </summary>
    internal string AgentType => Agent.Split('@')[0].Split(':')[^1];

    /// <summary>Whether the resource puts an IP address on an interface of its node.</summary>
    internal bool IsAddress => IsAddressType(AgentType);

    /// <summary>Whether each instance has its own copy of the data, rather than one on shared storage.</summary>
    internal bool HasLocalData =>
        IsDatabase || (IsPromotable && AgentType is "pgsql" or "pgsqlms" or "mysql" or "mariadb" or "redis" or "drbd");

    /// <summary>Whether the resource is a systemd unit or an init script.</summary>
    internal bool IsSystemService => Agent != "" && !Agent.StartsWith("ocf:", StringComparison.Ordinal);

    /// <summary>
    /// Whether this is a system service whose configuration explicitly sets <c>migration-threshold</c> to no limit.
    /// <see cref="MigrationThreshold"/> cannot show this, because it is zero both for no limit and for an absent key.
    /// It must stay zero in both cases, or the configuration's hash would differ from that of released versions.
    /// </summary>
    internal bool RestartsWithoutLimit { get; init; }

    /// <summary>
    /// Whether the resource leaves a node after <see cref="RepeatedFailures.Limit"/> failures there, provided that it
    /// can run on another one.
    /// </summary>
    internal bool LeavesAfterRepeatedFailures =>
        IsSystemService && MigrationThreshold == 0 && !RestartsWithoutLimit && CloneOptions is null;

    internal static bool IsAddressType(string type) => type is "IPaddr" or "IPaddr2" or "IPv6addr";

    /// <summary>Returns a copy that records that the configuration sets <c>migration-threshold</c>.</summary>
    internal Resource WithExplicitThreshold() =>
        this with { RestartsWithoutLimit = IsSystemService && MigrationThreshold == 0 };
}
