using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>Derives from the nodes' operation records which resource is active where, and what has failed.</summary>
/// <remarks>
/// A CIB holds one record for each resource and node, with the latest results of the resource's operations there. For
/// each record, this class does three things:
/// <list type="number">
/// <item>It finds the instance that the record is about. A resource that is not configured gets a new "orphan"
/// instance. The instances of an "anonymous" clone are interchangeable, so one of them is chosen.</item>
/// <item>It replays the operations with an <see cref="OperationReplay"/>, which yields the role and the failures. Roles
/// are ordered, and those above <c>Stopped</c> are active.</item>
/// <item>It marks the instance as running on the node, and applies the response to any failure.</item>
/// </list>
/// A <c>Quirk</c> is a behaviour of Pacemaker that an Ocf cluster does not share.
/// <para>
/// This folder derives the state of a cluster from a CIB. <c>NodeReader</c> reads the nodes, and
/// <see cref="ImpliedResourceExpander"/> adds what the configuration implies. <see cref="MigrationReader"/>,
/// <c>MultipleActiveHandler</c> and <c>ParameterChangeDetector</c> handle the special cases of the records.
/// </para>
/// </remarks>
internal sealed class HistoryReader(ClusterState state, InstanceBuilder instanceBuilder)
{
    // OCF exit codes.
    private const int GenericError = 1;
    private const int NotRunning = 7;

    // The recorded outgoing migrations that have yet to be matched with their targets' records.
    private readonly List<(Instance Instance, Node Source, OperationRecord Departure)> _outgoingMigrations = [];

    /// <summary>Reads all records into the state: first those of the members, then those of remote nodes.</summary>
    public void Read()
    {
        Invariant.That(_outgoingMigrations.Count == 0);
        var orderedNodes = ListNodesInStatusOrder();

        // Clone instances are numbered as their records are read. Read the members in two passes, so that instances
        // that may be replaced (see IsReplaceable) get the higher numbers.
        foreach (var replaceableFilter in (ReadOnlySpan<bool>)[false, true])
            foreach (var node in orderedNodes)
                if (!node.IsRemote)
                    Read(node, replaceableFilter);
        new MigrationReader(state).Read(_outgoingMigrations);
        _outgoingMigrations.Clear();

        // A remote node's state follows from its connection, which is a resource that runs on a member. So remote nodes
        // are read after the members. Sorting by kind puts the guest nodes, which run inside a resource, last.
        if (orderedNodes.Exists(node => node.IsRemote))
            foreach (var node in orderedNodes.Where(node => node.IsRemote).OrderBy(node => node.Kind))
            {
                RemoteNodes.DeriveState(state, node);
                // Without fencing, the records of a node whose connection has stopped no longer count.
                var isDisconnected = node.Connection is { IsActive: false };
                if (state.Options.FencingEnabled || !isDisconnected) Read(node);
                RemoteNodes.RecoverGuest(node);
            }

        new MigrationReader(state).Read(_outgoingMigrations);
        MultipleActiveHandler.Apply(state);
        foreach (var instance in state.Primitives)
            foreach (var node in state.Nodes)
                instance.IsKnownOn[node.Index] = instance.Records[node.Index] is not null;
    }

    /// <summary>
    /// Returns the nodes in the order of the CIB's status section, followed by those that are not in it. Clone
    /// instances are numbered in this order.
    /// </summary>
    private List<Node> ListNodesInStatusOrder()
    {
        var orderedNodes = new List<Node>(state.Nodes.Count);
        for (var index = 0; index < state.Input.Status.Count; index++)
            if (FindNode(state.Input.Status[index]) is { } node && !orderedNodes.Contains(node))
                orderedNodes.Add(node);
        foreach (var node in state.Nodes)
            if (!orderedNodes.Contains(node))
                orderedNodes.Add(node);
        return orderedNodes;
    }

    private Node? FindNode(NodeRecord record) => state.FindNodeById(record.Id) ?? state.FindNodeByName(record.Name);

    /// <summary>Reads the records of one node.</summary>
    /// <param name="replaceableFilter">
    /// Reads only the records for which <see cref="IsReplaceable"/> has this value; null reads all.
    /// </param>
    private void Read(Node node, bool? replaceableFilter = null)
    {
        Invariant.That(node.Index < state.Nodes.Count);
        // A member is "gone" if it is offline and will not be fenced: it was powered off or left cleanly, or fencing is
        // disabled. It is assumed to run nothing, apart from the exceptions in CheckIfActiveOnGoneNode.
        var awaitsFencing = node.IsUnclean && state.Options.FencingEnabled;
        var isGone = !node.IsOnline && !node.IsRemote && !awaitsFencing;
        var records = node.Record?.Resources ?? [];
        for (var index = 0; index < records.Count; index++)
        {
            var record = records[index];
            var isReplaceable = IsReplaceable(node, record);
            var isForThisPass = replaceableFilter is null || replaceableFilter == isReplaceable;
            if (!isForThisPass || record.Operations.Count == 0) continue;
            var isHandled = !isGone && TryHandleEmptyProbe(node, record);
            if (!isHandled) Read(node, record, isGone);
        }
    }

    /// <summary>
    /// Whether a new instance may replace the one in this record without waiting for the record's node to be fenced. In
    /// an Ocf cluster, a failed clone instance counts as replaceable too (scenario
    /// <c>a-failed-probe-does-not-displace-a-healthy-instance</c>).
    /// </summary>
    private bool IsReplaceable(Node node, ResourceRecord record)
    {
        var isFailedCloneInstance = !state.HasQuirk(Quirk.FailedInstanceKeepsNumber)
            && record.Operations is [.., { Task: "monitor", ExitCode: GenericError }]
            && state.Find(record.Id)?.Primitives[0].EnclosingClone is not null;
        if (isFailedCloneInstance) return true;
        if (node.IsOnline) return false;
        if (!state.Options.FencingEnabled) return true;

        // A resource that does not require fencing is recovered without waiting for it.
        var resource = state.Find(record.Id) ?? state.Find(StripInstanceNumber(record.Id));
        return resource?.Primitives[0].Meta["requires"] is "nothing" or "quorum";
    }

    /// <summary>
    /// Handles the record of a probe that found nothing, and returns true if this is one. A cluster has such a record
    /// for nearly every resource on every node, so they skip the replay to save time.
    /// </summary>
    private bool TryHandleEmptyProbe(Node node, ResourceRecord record)
    {
        Invariant.That(record.Operations.Count > 0);
        if (record.Operations is not
            [{ Task: "monitor", IntervalMs: 0, ExitCode: NotRunning, Status: OperationStatus.Done }])
            return false;
        // Clone instances, which have a number, and resources whose agent has changed need the full matching.
        if (state.Find(record.Id) is not { IsPrimitive: true, Number: < 0 } resource) return false;
        var definition = resource.Definition;
        if (definition.Type != record.Type || definition.Class != record.Class
            || definition.Provider != record.Provider) return false;
        resource.Records[node.Index] = record;
        return true;
    }

    /// <summary>Replays one record, and applies the resulting role, bans and failures to its instance.</summary>
    private void Read(Node node, ResourceRecord record, bool isGone)
    {
        Invariant.That(record.Operations.Count > 0);
        if (isGone && !CheckIfActiveOnGoneNode(node, record)) return;
        var (instance, replay) = MatchRecord(node, record);
        if (instance is null) return;
        var isActive = replay.Role > Role.Stopped;
        if (replay.HasKnownState || isActive) instance.Records[node.Index] = record;
        ApplyBansAndFailureFlags(instance, node, replay);
        if (replay.OutgoingMigration is { } migration) _outgoingMigrations.Add((instance, node, migration));
        if (!isActive)
        {
            // Responses are ordered by severity. A stopped resource needs none that is a restart or milder.
            if (replay.Response > FailureResponse.Restart) ApplyFailureResponse(instance, node, replay.Response);
            return;
        }

        // An offline node that is neither gone nor unclean is a disconnected remote node, whose record may be stale.
        if (node is { IsOnline: false, IsUnclean: false } && !isGone
            && !RemoteNodes.MayStillRunOn(state, node, instance))
            return;

        // So far the instance may have been found only on a lost node that will be fenced. A failure there does not
        // count against the copy on this clean node.
        if (instance.RunningOn is [{ IsUnclean: true } lost] && state.CanFence(lost) && !node.IsUnclean)
            instance.IsFailed = false;
        instance.MarkRunningOn(node, replay.Role);
        // The record is obsolete if the resource now has another agent.
        instance.MustRestart |= state.ObsoleteRecords.Contains((record.Id, node));
        instance.IsStarting = replay.IsStarting;
        // Ignore the last failures recorded by a remote node that has lost its connection, unless they demand a stop.
        var isDisconnectedRemote = !node.IsOnline && node.Kind == NodeKind.Remote;
        if (!isDisconnectedRemote || replay.Response == FailureResponse.Stop)
            ApplyFailureResponse(instance, node, replay.Response);
    }

    /// <summary>
    /// Returns whether a resource may still be active on a node that is gone. A node that left cleanly has stopped all
    /// managed resources. If this record shows otherwise, the shutdown is not trusted, and the node is marked for
    /// fencing. A record of an unknown resource adds an orphan.
    /// </summary>
    private bool CheckIfActiveOnGoneNode(Node node, ResourceRecord record)
    {
        var resource = state.Find(record.Id) ?? state.Find(StripInstanceNumber(record.Id));
        if (!state.Options.FencingEnabled) return false;
        if (resource is null)
        {
            resource = instanceBuilder.AddOrphan(record);
            RemoteNodes.LinkOrphanedConnection(state, resource);
        }
        // Nobody has stopped an unmanaged resource, or one on a node under maintenance.
        var primitive = resource.FindPrimitive(StripInstanceNumber(record.Id));
        if (!resource.IsManaged || primitive is { IsManaged: false } || node.IsUnderMaintenance) return true;
        var replay = new OperationReplay(state, resource.Primitives[0], node, record);
        if (replay.Role <= Role.Stopped) return false;
        node.MarkForFencing(record.Id + " is thought to be active there");
        return true;
    }

    /// <summary>Notes the replayed failures on the instance, and bans it from the nodes where it cannot run.</summary>
    private static void ApplyBansAndFailureFlags(Instance instance, Node node, OperationReplay replay)
    {
        instance.HasFailedToPromote |= replay.HasFailedToPromote;
        if (replay.IsFailureIgnored) instance.IsFailureIgnored = true;
        if (replay.IsUnusableEverywhere)
            foreach (var each in GetInstancesSharingFailures(instance))
                Array.Fill(each.Scores, Score.MinusInfinity);
        if (replay.IsUnusableOnNode) Ban(instance, node);
        // A resource in a bundle can run only in its container. If it is banned there, it must stop.
        if (replay.IsUnusableOnNode && instance.BundleNode == node) instance.NextRole = Role.Stopped;
        if (replay.HasFailedToStop) instance.Scores[node.Index] = Score.MinusInfinity;
    }

    private static void Ban(Instance instance, Node node)
    {
        Invariant.That(instance.IsPrimitive);
        foreach (var each in GetInstancesSharingFailures(instance)) each.Scores[node.Index] = Score.MinusInfinity;
        if (instance.EnclosingClone is { CloneSettings.IsUnique: false } clone)
            clone.Scores[node.Index] = Score.MinusInfinity;
    }

    /// <summary>
    /// Returns the instances that share this one's failures: all instances of an anonymous clone, or else only this
    /// one.
    /// </summary>
    private static Instance[] GetInstancesSharingFailures(Instance instance) =>
        (instance.EnclosingClone is { CloneSettings.IsUnique: false } clone ? clone : instance).Primitives;

    /// <summary>Applies the <c>on-fail</c> response to a failure of the instance on the node.</summary>
    private void ApplyFailureResponse(Instance instance, Node node, FailureResponse response)
    {
        Invariant.That(instance.IsPrimitive);
        if (response == FailureResponse.Ignore) return;
        // A failed connection with a reconnect interval stays stopped for that time.
        if (response == FailureResponse.ResetRemote && instance.ReconnectMs > 0) instance.NextRole = Role.Stopped;

        // If the connection or container of a remote node has failed on an unclean member, the fault may be the
        // member's. So the failure is ignored, and the resource is first tried on another member.
        var providesRemoteNode = (instance.RemoteNode ?? instance.Guest) is not null;
        if (node.IsUnclean && response != FailureResponse.Stop && providesRemoteNode) return;

        // Fencing will end the failed instance. If the resource also runs on another node, it need not restart there.
        var isAtMostRestart = response <= FailureResponse.Restart;
        if (node.IsUnclean && isAtMostRestart && instance.RunningOn.Length > 1) return;
        instance.IsFailed |= instance.RunningOn.Contains(node);

        // The resource is not blocked by a failure on an unclean node.
        if (node.IsUnclean && response == FailureResponse.Block) return;
        switch (response)
        {
            case FailureResponse.Demote:
                instance.RecoversByDemotion = true;
                break;
            case FailureResponse.Block:
                instance.IsBlocked = true;
                instance.IsManaged = false;
                break;
            case FailureResponse.Stop:
                foreach (var each in GetInstancesSharingFailures(instance))
                {
                    each.NextRole = Role.Stopped;
                    Array.Fill(each.Scores, Score.MinusInfinity);
                }

                break;
            case FailureResponse.Standby:
                node.IsStandby = true;
                break;
            case FailureResponse.RestartContainer when instance.Container is { } container:
                container.MustRestart = true;
                container.IsFailed |= instance.RemoteNode is not null;
                break;
            case FailureResponse.ResetRemote:
                RemoteNodes.FenceAfterConnectionFailure(state, instance);
                break;
            case FailureResponse.Fence when state.HasQuirk(Quirk.FencesInMaintenance) || !node.IsUnderMaintenance:
                node.MarkForFencing(instance.Id + " failed there");
                break;
        }
    }

    /// <summary>
    /// Finds the instance that a record is about, and replays the record. An unknown id becomes an orphan. The instance
    /// is null if the record matches none.
    /// </summary>
    private (Instance? Instance, OperationReplay Replay) MatchRecord(Node node, ResourceRecord record)
    {
        var baseId = StripInstanceNumber(record.Id);
        var resource = state.Find(record.Id) ?? state.Find(baseId);
        // An orphan that an earlier record has created may have an instance number in its own id.
        if (resource is { IsOrphan: true, Parent: null }) baseId = resource.Id;
        if (resource is not null && HasOtherAgent(resource, baseId, record))
            state.ObsoleteRecords.Add((record.Id, node));
        // The id now names a group or clone that has no primitive with that id.
        if (resource is not null && resource.FindPrimitive(baseId) is null)
            return (null, new OperationReplay(state, resource.Primitives[0], node, record));

        if (resource is null)
        {
            var orphan = instanceBuilder.AddOrphan(record);
            RemoteNodes.LinkOrphanedConnection(state, orphan);
            return (orphan, new OperationReplay(state, orphan, node, record));
        }

        Invariant.That(resource.Primitives.Length > 0);
        // Clone holds the settings of a resource that is itself a clone. EnclosingClone is the clone around a resource.
        var clone = resource.CloneSettings is null ? resource.EnclosingClone : resource;
        if (clone is not null) return MatchCloneInstance(clone, baseId, node, record);
        return (resource, new OperationReplay(state, resource, node, record));
    }

    private (Instance? Instance, OperationReplay Replay) MatchCloneInstance(
        Instance clone, string baseId, Node node, ResourceRecord record)
    {
        Invariant.That(clone.CloneSettings is not null);
        if (clone.CloneSettings.IsUnique)
        {
            var uniqueInstance =
                clone.Primitives.FirstOrDefault(each => each.Id == record.Id) ?? instanceBuilder.AddOrphan(record);
            return (uniqueInstance, new OperationReplay(state, uniqueInstance, node, record));
        }

        // The instance to which an anonymous clone's record belongs depends on whether the record shows it as active.
        // So replay the record against the first instance, and choose the real one afterwards.
        var firstInstance = InstanceBuilder.GetPrimitive(clone.Children[0], baseId);
        var replay = new OperationReplay(state, firstInstance, node, record);
        var instance = instanceBuilder.MatchAnonymousInstance(clone, baseId, node, replay.Role > Role.Stopped);
        if (record.Id == baseId) clone.HasUnnumberedRecords = true;

        // A record that matches no instance still shows that the clone has been probed on the node.
        if (instance is null) firstInstance.Records[node.Index] ??= record;
        else if (replay.Role > Role.Stopped) instance.RecordedId = record.Id;
        return (instance, replay);
    }

    /// <summary>
    /// Whether the record's id now belongs to something else: another agent, or a clone instead of a primitive.
    /// </summary>
    private static bool HasOtherAgent(Instance resource, string baseId, ResourceRecord record)
    {
        Invariant.That(record.Id.StartsWith(baseId, StringComparison.Ordinal));
        var definition = resource.FindPrimitive(baseId)?.Definition;
        return definition is null
            || (definition.Type, definition.Class, definition.Provider) != (record.Type, record.Class, record.Provider);
    }

    /// <summary>Removes a clone instance's number from an id: <c>db:1</c> becomes <c>db</c>.</summary>
    private static string StripInstanceNumber(string id)
    {
        var colon = id.LastIndexOf(':');
        if (colon < 0) return id;
        return int.TryParse(id.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out _)
            ? id[..colon]
            : id;
    }
}
