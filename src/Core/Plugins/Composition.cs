using System.Runtime.CompilerServices;
using Ocf.Alerts;
using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Events;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Monitoring;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Plugins;

/// <summary>
/// Lists all component kinds, and decides which of them a cluster runs (paper 4.1). A component is added with one line
/// in <see cref="Kinds"/>; everything else about it is in its own folder.
/// </summary>
/// <remarks>
/// A component is a part of a node, such as membership or the fencer. Its role is the job that it does, such as quorum.
/// A kind describes one implementation of a role: several kinds may share a role, and a cluster runs one of them. A
/// plug-in is a kind that is not built in. Routes say which kinds receive each event.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Composition
{
    /// <summary>Lowest layer first: events are delivered in this order.</summary>
    public static IReadOnlyList<ComponentKind> Kinds { get; } =
    [
        Link.Kind,
        LivenessKinds.Fixed,
        LivenessKinds.Adaptive,
        ConfigurationComparison.Kind,
        Membership.Kind,
        NodeQuorum.Majority,
        NodeQuorum.TwoNode,
        WitnessClient.Kind,
        RemoteAttachment.Kind,
        ClientLease.Kind,
        MembershipWatch.Kind,
        QuorumWatch.Kind,
        LivenessWatch.Kind,
        LeaveWatch.Kind,
        RouterWatch.Kind,
        GroupMessaging.Kind,
        GroupQuorum.Kind,
        ReplicatedState.With(
            GroupVoting.Procedure, GroupBarriers.Procedure, GroupQueues.Procedure, EventService.Procedure,
            new OperatorStateLog.WriteValidator()),
        GroupVoting.Kind,
        GroupBarriers.Kind,
        GroupQueues.Kind,
        ConfigurationChanges.Kind,
        TransactionMonitor.Kind,
        NodeAttributes.Kind,
        AttributeRelay.Kind,
        EventService.Kind,
        Fencer.Kind,
        DeviceWatch.Kind,
        SelfFencing.Kind,
        Unfencing.Kind,
        TicketKeeper.Kind,
        Executor.Kind,
        FailureMemory.Kind,
        ResourceManager.Kind,
        LockManager.Kind,
        TransactionalStore.Kind,
        AlertBroker.Kind,
        Reconfiguration.CreateKind(LifeSettings.FindRestartSettings),
        MonitoringService.CreateKind(IsBuiltIn),
    ];

    private static readonly ConditionalWeakTable<ClusterConfiguration, Routes> RoutesByConfiguration = [];

    // The routes that were created last. No lock is needed: routes are immutable and depend only on the kinds, so a
    // thread that overwrites another's result causes at most a cache miss.
    private static Routes? _lastRoutes;

    /// <summary>The codec for the messages and records of all built-in kinds.</summary>
    public static Codec Codec { get; } = new(Kinds);

    /// <summary>Returns the codec for this cluster's messages and records, including those of plug-ins.</summary>
    /// <exception cref="CompositionFault">
    /// A plug-in uses a number that is outside its range, or already in use.
    /// </exception>
    public static Codec CodecOf(ClusterConfiguration configuration)
    {
        // A configured kind that has the same messages and records as a built-in kind is only a variant of it, which
        // the built-in codec already covers.
        var pluginKinds = configuration.Components.OfType<ComponentKind>()
            .Where(kind => !Kinds.Any(builtIn => builtIn.Messages == kind.Messages && builtIn.Records == kind.Records))
            .ToArray();
        if (pluginKinds.Length == 0) return Codec;

        // A family is the number that identifies a kind's messages and records. Plug-ins have a range of their own.
        const int firstFamily = ComponentKind.FirstPluginFamily;
        const int lastFamily = ComponentKind.LastPluginFamily;
        foreach (var kind in pluginKinds)
        {
            var hasMessagesOrRecords = kind.Messages.Count + kind.Records.Count > 0;
            if (hasMessagesOrRecords && kind.Family is < firstFamily or > lastFamily)
                throw new CompositionFault(
                    $"{kind} has messages or records of family {kind.Family}; those of plug-ins are {firstFamily} to "
                    + $"{lastFamily}");
        }
        return new Codec([.. Kinds, .. pluginKinds]);
    }

    /// <summary>
    /// Builds a node's components once, so that an incompatible one is found when the configuration is read, and not
    /// when a node starts or an administrator asks for its status.
    /// </summary>
    /// <exception cref="CompositionFault">A component that the cluster names does not fit the others.</exception>
    public static void Check(ClusterConfiguration configuration)
    {
        var stack = Build(configuration, configuration.MemberNodes.Lowest);
        _ = CodecOf(configuration); // Called only for the exception that it may throw.
        for (var i = 0; i < stack.Kinds.Length; i++)
        {
            var kind = stack.Kinds[i];

            // A replacement must implement the interface of the built-in kind in its role.
            var requiredInterface = Kinds.FirstOrDefault(each => each.Role == kind.Role)?.Interface;
            if (requiredInterface is not null && !requiredInterface.IsInstanceOfType(stack.Components[i]))
                throw new CompositionFault(
                    $"'{kind}' does not implement {requiredInterface}, as every '{kind.Role}' must");

            // Only the built-in quorum component applies zones and the other rules beyond a plain majority or
            // 'two-node'. A replacement would silently ignore them, so it is refused.
            var replacesQuorum = kind.Role == NodeQuorum.Majority.Role && kind.Create != NodeQuorum.Majority.Create;
            if (!replacesQuorum) continue;
            var isTwoNode = PairRules.HalfHasQuorum(configuration);
            var hasExtraQuorumRules = !isTwoNode && Electorate.IsNeededBy(configuration);
            if (hasExtraQuorumRules)
                throw new CompositionFault($"'{kind}' would ignore the zones and the rules under 'quorum'");
        }
    }

    private static bool IsBuiltIn(ComponentKind kind) =>
        Kinds.Any(builtIn => builtIn.Role == kind.Role && builtIn.Name == kind.Name);

    /// <summary>
    /// Returns the kind that a cluster runs in a role unless its configuration names another one. That is the first
    /// built-in kind that gives no reason to refuse the configuration.
    /// </summary>
    private static ComponentKind GetDefaultKind(string role, ClusterConfiguration configuration) =>
        Kinds.First(kind => kind.Role == role && kind.Refuses(configuration) is null);

    /// <summary>
    /// Returns the kinds that this cluster runs: those that its configuration names, and the defaults for the other
    /// roles. Configured kinds whose role no built-in kind has come last.
    /// </summary>
    public static IReadOnlyList<ComponentKind> For(ClusterConfiguration configuration)
    {
        var configuredKinds = configuration.Components.OfType<ComponentKind>().ToList();
        var roles = Kinds.Where(kind => !kind.IsOnlyForRemoteNodes || !configuration.RemoteNodes.IsEmpty)
            .Select(kind => kind.Role).Distinct().ToList();
        return
        [
            .. roles.Select(
                role => configuredKinds.Find(kind => kind.Role == role) ?? GetDefaultKind(role, configuration)),
            .. configuredKinds.Where(kind => !roles.Contains(kind.Role)),
        ];
    }

    /// <summary>
    /// Returns the routes between the kinds that this cluster runs. They are cached per configuration, because a
    /// simulated cluster starts thousands of incarnations with the same one.
    /// </summary>
    public static Routes RoutesOf(ClusterConfiguration configuration) =>
        RoutesByConfiguration.GetValue(configuration, configuration => GetOrCreateRoutes(For(configuration)));

    /// <summary>
    /// Creates the components of one incarnation of the node <paramref name="self"/>. If <paramref name="replace"/> is
    /// given, the component that it returns is used instead of each one that was created.
    /// </summary>
    public static Stack Build(
        ClusterConfiguration configuration,
        NodeId self,
        Func<ComponentKind, IComponent, IComponent>? replace = null) =>
        new(RoutesOf(configuration), new ComponentContext(self, configuration), replace);

    /// <summary>
    /// Returns the routes between these kinds, reusing the last result if possible. A simulator search creates a
    /// configuration for each run, and nearly all have the same kinds.
    /// </summary>
    private static Routes GetOrCreateRoutes(IReadOnlyList<ComponentKind> kinds)
    {
        if (_lastRoutes is { } last && last.Kinds.SequenceEqual(kinds, ReferenceEqualityComparer.Instance)) return last;
        var routes = new Routes(kinds);
        _lastRoutes = routes;
        return routes;
    }
}
