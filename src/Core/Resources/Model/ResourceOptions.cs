namespace Ocf.Resources;

/// <summary>
/// Declares each option of a resource that has a single value (paper 4.4.4). The reader, writer, editor and schema of
/// the cluster file loop over these tables. So do the list of settings, and the import and export of a CIB (Pacemaker's
/// configuration). A new option needs a property, a row, and the code that obeys it.
/// <para>
/// Each row gives the option's key, its type, a getter, a function that returns a copy with a new value, the
/// description for users, and its traits. The traits are:
/// </para>
/// <list type="bullet">
/// <item><c>Vital</c>: nodes must agree on the option.</item>
/// <item><c>AlwaysListed</c>: the option is part of the configuration's hash even at its default.</item>
/// <item><c>Summed</c>: the values of a group and of its first member are added up.</item>
/// <item><c>DerivedDefault</c>: the default depends on another setting.</item>
/// <item><c>NotImported</c>: the name means something else or nothing to Pacemaker, so an import drops it.</item>
/// </list>
/// </summary>
internal static class ResourceOptions
{
    public const string DatabaseAgent = "ocf:ocf:postgresql";

    private static readonly FlagType Flag = new();
    private static readonly TextType Text = new();
    private static readonly ScoreType AnyScore = new();
    private static readonly DurationType Duration = new();
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(20);

    private static readonly ChoiceType<bool> TargetRoleChoices = new(
        ("Started", true, "The resource runs."),
        ("Stopped", false, "The resource stays stopped until an operator enables it."))
    {
        // Pacemaker has these values too, but Ocf does not support them here.
        Unsupported = ["Promoted", "Unpromoted"],
    };

    // The target-role of a group maps to two properties, Started and StaysUnpromoted.
    private static readonly ChoiceType<(bool Runs, bool IsUnpromoted)> GroupTargetRoleChoices = new(
    [
        .. TargetRoleChoices.Rows.Select(row => (row.Word, (row.Value, false), row.Meaning)),
        ("Unpromoted", (true, true), "The resource runs, and no instance is promoted. Not for a member of a group."),
    ])
    {
        Unsupported = ["Promoted"],
    };

    // What must have been cut off from a lost node before the resource may start elsewhere.
    private static readonly ChoiceType<Requirement> RequirementChoices = new(
        ("unfencing", Requirement.Unfencing, "Its shared storage. The resource starts only on a node that has it."),
        ("network", Requirement.Network, "Its network, as for an address."),
        ("fencing", Requirement.Fencing, "Its power. The resource also runs on a node without storage or network."))
    {
        Unsupported = ["nothing", "quorum"],
    };

    private static readonly ChoiceType<MultipleActivePolicy> MultipleActiveChoices = new(
        (MultipleActivePolicy.StopStart.Word(), MultipleActivePolicy.StopStart, "Stops all copies, and starts one."),
        (MultipleActivePolicy.StopOnly.Word(), MultipleActivePolicy.StopOnly, "Stops all copies until a cleanup."),
        (MultipleActivePolicy.Block.Word(), MultipleActivePolicy.Block, "Leaves all copies as they are."));

    /// <summary>The defaults include a monitor, as with <c>pcs</c>: without one a failure is never noticed.</summary>
    public static Resource Defaults { get; } =
        new(
            Index: 0,
            Id: "",
            Agent: "",
            Parameters: [],
            Monitor: TimeSpan.FromSeconds(10),
            StartTimeout: DefaultTimeout,
            StopTimeout: DefaultTimeout,
            MonitorTimeout: DefaultTimeout,
            MigrationThreshold: 0,
            FailureTimeout: TimeSpan.Zero);

    /// <summary>The monitor interval and the timeouts of the agent's actions.</summary>
    public static OptionTable<Resource> Operations { get; } = new OptionTable<Resource>(section: "", Defaults)
        .Add(
            "monitor", Duration, owner => owner.Monitor, (owner, value) => owner with { Monitor = value },
            "The interval of the monitor action; 0s turns it off.", OptionTraits.AlwaysListed)
        .Add(
            "start-timeout", new DurationType("start", "promote"), owner => owner.StartTimeout,
            (owner, value) => owner with { StartTimeout = value },
            "The timeout of the start action.", OptionTraits.AlwaysListed)
        .Add(
            "stop-timeout", new DurationType("stop", "demote"), owner => owner.StopTimeout,
            (owner, value) => owner with { StopTimeout = value },
            "The timeout of the stop action. After a failed stop the node is fenced.", OptionTraits.AlwaysListed)
        .Add(
            "monitor-timeout", new DurationType("monitor"), owner => owner.MonitorTimeout,
            (owner, value) => owner with { MonitorTimeout = value },
            "The timeout of the monitor action.", OptionTraits.AlwaysListed)
        .Add(
            "migrate-timeout", new DurationType("migrate_to", "migrate_from"), owner => owner.MigrateTimeout,
            (owner, value) => owner with { MigrateTimeout = value },
            "The timeout of each half of a live migration (migrate_to, migrate_from).",
            isListed: owner => owner.AllowsMigration);

    /// <summary>Meta attributes of a primitive. A member inherits them from its group.</summary>
    public static OptionTable<Resource> Meta { get; } = new OptionTable<Resource>("meta", Defaults)
        .Add(
            "migration-threshold", new LimitType(), owner => owner.MigrationThreshold,
            (owner, value) => owner with { MigrationThreshold = value },
            "At this fail count on a node the resource may not run there. 0 and INFINITY set no limit. Without "
            + "the key, a system service leaves a node after three failures, if it can run on another one.",
            OptionTraits.AlwaysListed)
        .Add(
            "failure-timeout", Duration, owner => owner.FailureTimeout,
            (owner, value) => owner with { FailureTimeout = value },
            "The fail count is cleared after this time without a failure; 0s keeps it.", OptionTraits.AlwaysListed)
        .Add(
            "allow-migrate", Flag, owner => owner.AllowsMigration,
            (owner, value) => owner with { AllowsMigration = value },
            "Whether the resource moves to another node while it runs, as a virtual machine can. Its agent needs "
            + "the actions migrate_to and migrate_from. In a group the members before it need it too.",
            OptionTraits.Vital)
        .Add(
            "critical", Flag, owner => owner.IsCritical, (owner, value) => owner with { IsCritical = value },
            "With false the resource stops where it cannot run, and does not move the earlier members of its group "
            + "or what it is colocated with. It is the default of 'influence'.",
            OptionTraits.Vital)
        .Add(
            "requires", RequirementChoices, owner => owner.Requires, (owner, value) => owner with { Requires = value },
            "What a lost node must have lost at least, before the resource is recovered from it.",
            OptionTraits.Vital | OptionTraits.NotImported);

    /// <summary>Meta attributes of a whole group, or of a primitive that stands alone.</summary>
    public static OptionTable<ResourceGroup> Group { get; } = new OptionTable<ResourceGroup>(
        "meta", new(Index: 0, Id: "", Members: [], Scores: [], Stickiness: 0, Started: true))
        .Add(
            "resource-stickiness", AnyScore, owner => owner.Stickiness,
            (owner, value) => owner with { Stickiness = value },
            "The score by which the resource prefers the node on which it runs. The default is that of the "
            + "cluster.",
            OptionTraits.AlwaysListed | OptionTraits.Summed | OptionTraits.DerivedDefault)
        .Add(
            "target-role", GroupTargetRoleChoices,
            owner => (Runs: owner.Started, IsUnpromoted: owner.Started && owner.StaysUnpromoted),
            (owner, value) => owner with { Started = value.Runs, StaysUnpromoted = value.IsUnpromoted },
            "Whether the resource should run.", OptionTraits.AlwaysListed)
        .Add(
            "priority", AnyScore, owner => owner.Priority, (owner, value) => owner with { Priority = value },
            "Where not all resources can run, those with the highest priority do.")
        .Add(
            "multiple-active", MultipleActiveChoices, owner => owner.MultipleActive,
            (owner, value) => owner with { MultipleActive = value },
            "What follows when the resource is found running on several nodes.")
        .Add(
            "is-managed", Flag, owner => owner.IsManaged, (owner, value) => owner with { IsManaged = value },
            "Whether the cluster starts and stops the resource. It monitors the resource in any case.",
            OptionTraits.Vital)
        .Add(
            "maintenance", Flag, owner => owner.IsUnderMaintenance,
            (owner, value) => owner with { IsUnderMaintenance = value },
            "Leaves the resource alone: it is neither started, stopped nor monitored.", OptionTraits.Vital)
        .Add(
            "quorum-scope", Text, owner => owner.QuorumScope, (owner, value) => owner with { QuorumScope = value },
            "A zone. The resource runs only there, and only in a partition with that zone's quorum. It keeps running "
            + "without the cluster's quorum, but needs that to start.",
            OptionTraits.Vital | OptionTraits.NotImported);

    /// <summary>
    /// The options of <see cref="Group"/> that a member can have too. A member does not inherit them.
    /// </summary>
    public static OptionTable<Resource> Member { get; } = new OptionTable<Resource>("meta", Defaults)
        .Add(
            "resource-stickiness", AnyScore, owner => owner.Stickiness,
            (owner, value) => owner with { Stickiness = value },
            "That of a member adds to that of its group while the member runs.", OptionTraits.Summed)
        .Add(
            "target-role", TargetRoleChoices, owner => owner.Started, (owner, value) => owner with { Started = value },
            "A member runs only if its group and the members before it do.");

    /// <summary>
    /// The options of an anonymous clone. Its counts are not in the table, because their limits depend on the number of
    /// nodes.
    /// </summary>
    public static OptionTable<CloneOptions> Clone { get; } = new OptionTable<CloneOptions>(
        "clone", new(Max: 0, PromotedMax: 0, IsInterleaved: false, IsOrdered: false))
        .Add(
            "interleave", Flag, owner => owner.IsInterleaved, (owner, value) => owner with { IsInterleaved = value },
            "Whether an instance waits only for the instances on its own node of the clones before it.",
            OptionTraits.Vital | OptionTraits.AlwaysListed)
        .Add(
            "ordered", Flag, owner => owner.IsOrdered, (owner, value) => owner with { IsOrdered = value },
            "Whether the instances start one after the other.",
            OptionTraits.Vital | OptionTraits.AlwaysListed)
        .Add(
            "notify", Flag, owner => owner.Notifies, (owner, value) => owner with { Notifies = value },
            "Whether the agents are notified before and after instances start, stop or change their role.",
            OptionTraits.Vital);

    /// <summary>The options for the processes that run the resource's agent.</summary>
    public static OptionTable<ProcessOptions> Process { get; } = new OptionTable<ProcessOptions>(
        "process", ProcessOptions.None)
        .Add(
            "user", Text, owner => owner.User, (owner, value) => owner with { User = value },
            "The user that runs the agent. The default is the user of the node.", OptionTraits.Vital)
        .Add(
            "cgroup", Flag, owner => owner.HasCgroup, (owner, value) => owner with { HasCgroup = value },
            "A timeout and a stop also end processes that have left the session of the agent.")
        .Add(
            "at-once", new NumberType(Min: 1, int.MaxValue), owner => owner.AtOnce,
            (owner, value) => owner with { AtOnce = value },
            "An action waits while so many ordered actions of the same agent are under way on its node. All "
            + "services of systemd count as one agent, and so do all init scripts.");

    /// <summary>The options that tune the monitor action, or detect failures by other means.</summary>
    public static OptionTable<WatchOptions> Watch { get; } = new OptionTable<WatchOptions>("watch", WatchOptions.None)
        .Add(
            "start-grace", Duration, owner => owner.StartGrace, (owner, value) => owner with { StartGrace = value },
            "For this long after a start, failed monitors and missing heartbeats do not count.")
        .Add(
            "jitter", Duration, owner => owner.Jitter, (owner, value) => owner with { Jitter = value },
            "A monitor comes up to this much earlier than its interval says.")
        .Add(
            "reports", Flag, owner => owner.TakesReports, (owner, value) => owner with { TakesReports = value },
            "Clients on the node may report the health of the resource. The default is true only with "
            + "heartbeat-timeout.",
            OptionTraits.DerivedDefault)
        .Add(
            "heartbeat-warning", Duration, owner => owner.HeartbeatWarning,
            (owner, value) => owner with { HeartbeatWarning = value },
            "After this time without a report the resource is degraded; 0s for never.")
        .Add(
            "heartbeat-timeout", Duration, owner => owner.HeartbeatTimeout,
            (owner, value) => owner with { HeartbeatTimeout = value },
            "After this time without a report the resource has failed; 0s for never.")
        .Add(
            "pid-file", Text, owner => owner.PidFile, (owner, value) => owner with { PidFile = value },
            "The file with the id of the process whose end is a failure of the resource.")
        .Add(
            "cgroup", Text, owner => owner.Cgroup, (owner, value) => owner with { Cgroup = value },
            "The resource has failed when this control group is empty, such as /system.slice/nginx.service for a "
            + "unit of systemd.")
        .Add(
            "port", new NumberType(Min: 1, ushort.MaxValue), owner => owner.Port,
            (owner, value) => owner with { Port = value },
            "The resource has failed when no program listens at this TCP port any more.")
        .Add(
            "file", Text, owner => owner.File, (owner, value) => owner with { File = value },
            "The resource has failed when this file, socket or folder vanishes.");

    /// <summary>
    /// Returns the defaults for an agent. A database gets longer timeouts, as it writes a checkpoint when it stops. Its
    /// failures expire, because the copy that has failed may be the only one that can be promoted.
    /// </summary>
    public static Resource GetDefaultsForAgent(string? agent) => agent != DatabaseAgent ? Defaults : Defaults with
    {
        Monitor = TimeSpan.FromSeconds(1), StartTimeout = TimeSpan.FromMinutes(2),
        StopTimeout = TimeSpan.FromMinutes(2), FailureTimeout = TimeSpan.FromSeconds(30),
    };

    /// <summary>Returns the option that holds the timeout of the given agent action.</summary>
    public static ResourceOption<Resource> GetTimeoutOption(string action) =>
        Operations.Options.First(option => option.Type is DurationType type && type.TimeoutActions.Contains(action));
}
