using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Exports an Ocf cluster as a CIB, Pacemaker's document of configuration and status, for tools that expect one (paper
/// 4.4.5). The result is a <see cref="SchedulerInput"/>, which is a CIB in memory.
/// </summary>
/// <remarks>
/// The export starts from the <see cref="SchedulerModel"/>, the partial CIB from which Ocf plans placement. That model
/// omits fencing, quorum and operations, because in a running cluster the resource manager and the nodes decide them.
/// This class adds them. A scheduler that is given the exported CIB decides them by Pacemaker's rules, so its result
/// can differ from a <see cref="Forecast"/>, which uses Ocf's rules.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ClusterDescription
{
    /// <summary>Exports the configuration alone, with the parameters of its agents and without fence devices.</summary>
    public static SchedulerInput Of(ClusterConfiguration configuration) =>
        AddOmittedSettings(configuration, SettingsExporter.Export(SchedulerModel.GetOrCreate(configuration).Input));

    /// <summary>
    /// Describes the cluster as it is once all nodes are up and every resource that can run is running.
    /// </summary>
    /// <param name="date">The current time, in seconds since 1970.</param>
    public static SchedulerInput Settled(ClusterConfiguration configuration, long date)
    {
        var idle = CreateIdleSituation(configuration, configuration.AllNodes) with { Date = date };
        // Plan repeatedly until nothing is left to do. The callback ignores the individual plans.
        var finalSituation = PlanSimulator.RunRounds(idle, (_, _) => { }).Last();
        return Export(finalSituation);
    }

    /// <summary>
    /// Returns a situation, which is the planner's input, in which the given members have quorum and run nothing yet.
    /// All other nodes are absent, and no operator has given a command.
    /// </summary>
    internal static Situation CreateIdleSituation(ClusterConfiguration configuration, NodeSet members)
    {
        var groups = configuration.Groups;
        var table = new ResourceTable(configuration);
        foreach (var node in members)
        foreach (var resource in configuration.Resources)
            table.Set(node, resource.Index, ResourceStatus.Unknown with { State = ResourceState.Stopped });
        return new Situation(configuration, table)
        {
            Members = members, Reported = members, Seen = members, Missed = configuration.AllNodes - members,
            Quorate = true, DeadtimeOver = true,
            KnownOff = default, Condemned = default, Standby = default, Maintenance = default, Leaving = default,
            Pending = new PendingAction?[configuration.Resources.Count * configuration.Nodes.Count],
            IsWanted = [.. groups.Select(each => each.Started)],
            IsManaged = [.. groups.Select(each => each.IsLookedAfter)],
            Preferred = new NodeId?[groups.Count], Banned = new NodeSet[groups.Count],
            LastTargets = new NodeId?[groups.Count], Facts = new RuleAttributes(configuration).ByNode,
        };
    }

    /// <summary>Exports the configuration together with the current status of every node.</summary>
    internal static SchedulerInput Export(Situation situation)
    {
        var planningInput = Planner.CreateInput(situation);
        var uncleanNodes = FencingNeed.FindLosses(situation).NotKnownOff;
        var input =
            AddOmittedSettings(situation.Configuration, SettingsExporter.Export(planningInput.BuildSchedulerInput()));
        return input with
        {
            // Make fencing possible by declaring a watchdog. Fence devices are not exported, because in a CIB they are
            // resources, and would count towards their nodes' load.
            Options =
            [
                .. input.Options, SchedulerModel.CreateAttributeBlock(("stonith-watchdog-timeout", "1s")),
                // These attributes hold the parts of the situation that a CIB cannot otherwise express.
                SituationAttributes.Write(situation),
            ],
            HadQuorum = true,
            Status = situation.Configuration.AllNodes.Select(
                node =>
                    StatusExporter.BuildNodeRecord(planningInput, situation.Table, node, uncleanNodes.Contains(node))),
        };
    }

    /// <summary>Adds what the scheduler's model omits: fencing and quorum options, operations, and tickets.</summary>
    private static SchedulerInput AddOmittedSettings(ClusterConfiguration configuration, SchedulerInput input) =>
        input with
        {
            Options =
            [
                SchedulerModel.CreateAttributeBlock(
                    ("stonith-enabled", configuration.Properties.FencingEnabled ? "true" : "false"),
                    ("stonith-action", "off"),
                    // Pacemaker calls the policy "fence" "suicide".
                    ("no-quorum-policy",
                        ToKeyword(configuration.Properties.NoQuorumPolicy).Replace("fence", "suicide"))),
                .. input.Options,
            ],
            Resources = [.. input.Resources.Select(definition => AddOmittedSettings(definition, configuration))],
            // Both lists have the same ticket constraints in the same order. Export each one as it was configured, but
            // name its resource by the id that the scheduler's model uses.
            TicketConstraints =
            [
                .. input.TicketConstraints.Zip(
                    configuration.Tickets,
                    (constraint, configured) => configured with { Resource = constraint.Resource }),
            ],
        };

    /// <summary>Adds the parameters and operations to every primitive in a definition.</summary>
    private static ResourceDefinition AddOmittedSettings(
        ResourceDefinition definition, ClusterConfiguration configuration)
    {
        if (definition.Kind != ResourceKind.Primitive)
            return definition with { Children =
                [.. definition.Children.Select(child => AddOmittedSettings(child, configuration))] };
        var resource = configuration.Resources[definition.Index];
        Invariant.That(definition.Operations.Count == 0);
        return definition with
        {
            Parameters = [new AttributeBlock(Id: "", Score: 0, Rule: null, resource.Parameters)],
            Operations = [.. ListOperations(resource)],
        };
    }

    private static IEnumerable<OperationDefinition> ListOperations(Resource resource)
    {
        Invariant.That(resource.Monitor >= TimeSpan.Zero);
        yield return CreateOperation("start");
        yield return CreateOperation("stop");
        if (resource.AllowsMigration) yield return CreateOperation("migrate_to");
        if (resource.AllowsMigration) yield return CreateOperation("migrate_from");
        var monitor = CreateOperation("monitor");
        if (resource.Monitor > TimeSpan.Zero)
            yield return monitor with { IntervalMs = GetMonitorIntervalMs(resource, isPromoted: false) };
        if (!resource.IsPromotable) yield break;
        yield return CreateOperation("promote");
        yield return CreateOperation("demote");
        if (resource.Monitor > TimeSpan.Zero)
            yield return monitor with { IntervalMs = GetMonitorIntervalMs(resource, isPromoted: true),
                Role = Role.Promoted };

        OperationDefinition CreateOperation(string name)
        {
            // Special lists the actions that have an on-fail setting of their own. For any other action this is null.
            var onFail = resource.OnFail.Special.Where(each => each.Action == name)
                .Select(each => ToKeyword(each.Response))
                .FirstOrDefault();
            var timeout = FormattableString.Invariant($"{GetTimeout(name).Ticks / TimeSpan.TicksPerMillisecond}ms");
            return new(Id: "", name, IntervalMs: 0, Role.Unknown, Enabled: true, onFail, timeout, Meta: []);
        }

        TimeSpan GetTimeout(string name) => (TimeSpan)ResourceOptions.GetTimeoutOption(name).GetValue(resource);
    }

    /// <summary>
    /// Returns a monitor's interval in milliseconds. The scheduler tells monitors apart by their interval, so the
    /// promoted role's monitor gets an interval that is one second longer.
    /// </summary>
    internal static long GetMonitorIntervalMs(Resource resource, bool isPromoted) =>
        resource.Monitor.Ticks / TimeSpan.TicksPerMillisecond + (isPromoted ? 1000 : 0);

    private static string ToKeyword(Enum value) => value.ToString().ToLowerInvariant();
}
