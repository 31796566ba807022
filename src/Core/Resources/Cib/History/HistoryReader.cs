using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>Derives from the nodes' operation records which resource is active where, and what has failed.</summary>
/// <remarks>
/// This folder derives the state of a cluster from a CIB. <c>NodeReader</c> reads the nodes, and
/// <see cref="Expansion"/> adds what the configuration implies. <c>HistoryReader</c> runs a <see cref="Replay"/> for
/// each resource on each node. <see cref="Migrations"/>, <c>MultipleActive</c> and <c>ParameterChanges</c> handle the
/// special cases.
/// </remarks>
internal sealed class HistoryReader(ClusterState state, ResourceTree tree)
{
    // OCF exit codes.
    private const int GenericError = 1;
    private const int NotRunning = 7;

    // The recorded outgoing migrations that have yet to be matched with their targets' records.
    private readonly List<(Instance Instance, Node Source, OperationRecord Departure)> _departures = [];

    public void Read()
    {
        Invariant.That(_departures.Count == 0);
        // Clone instances are numbered in the order in which their nodes have reported.
        var order = new List<Node>(state.Nodes.Count);
        for (var index = 0; index < state.Input.Status.Count; index++)
            if (NodeOf(state.Input.Status[index]) is { } node && !order.Contains(node))
                order.Add(node);
        foreach (var node in state.Nodes)
            if (!order.Contains(node))
                order.Add(node);

        // Read the members in two passes, so that instances that may be replaced get the higher numbers.
        foreach (var isReplaced in (ReadOnlySpan<bool>)[false, true])
            foreach (var node in order)
                if (!node.IsRemote)
                    Read(node, isReplaced);
        new Migrations(state).Read(_departures);
        _departures.Clear();
        // A remote node's own state follows from its connection, which members have recorded.
        if (order.Exists(node => node.IsRemote))
            foreach (var node in order.Where(node => node.IsRemote).OrderBy(node => node.Kind))
            {
                RemoteNodes.Read(state, node);
                // Without fencing, what a node has recorded ends with its connection.
                if (state.Options.FencingEnabled || node.Connection is not { IsActive: false }) Read(node);
                RemoteNodes.RecoverGuest(node);
            }

        new Migrations(state).Read(_departures);
        MultipleActive.Read(state);
        foreach (var instance in state.Primitives)
            foreach (var node in state.Nodes)
                instance.IsKnownOn[node.Index] = instance.Records[node.Index] is not null;
    }

    private Node? NodeOf(NodeRecord record) => state.NodeWithId(record.Id) ?? state.NodeNamed(record.Name);

    /// <param name="isReplaced">
    /// Reads only the records for which <see cref="IsReplaced"/> has this value; null reads all.
    /// </param>
    private void Read(Node node, bool? isReplaced = null)
    {
        Invariant.That(node.Index < state.Nodes.Count);
        // A node that was powered off or left cleanly runs nothing, except unmanaged resources, which nobody has
        // stopped.
        var isGone = !node.IsOnline && !node.IsRemote && !(node.IsUnclean && state.Options.FencingEnabled);
        var records = node.Record?.Resources ?? [];
        for (var index = 0; index < records.Count; index++)
        {
            var record = records[index];
            var isRecordReplaced = IsReplaced(node, record);
            var isForThisPass = isReplaced is null || isReplaced == isRecordReplaced;
            if (!isForThisPass || record.Operations.Count == 0) continue;
            var isHandled = !isGone && IsAbsent(node, record);
            if (!isHandled) Read(node, record, isGone);
        }
    }

    /// <summary>
    /// Whether another instance may start before this record's node is off. Such an instance is numbered after those
    /// that are running. In an Ocf cluster, so is a failed one (a-failed-probe-does-not-displace-a-healthy-instance).
    /// </summary>
    private bool IsReplaced(Node node, ResourceRecord record)
    {
        if (!state.Has(Quirk.FailedInstanceKeepsNumber)
            && record.Operations is [.., { Task: "monitor", ExitCode: GenericError }]
            && state.Find(record.Id)?.Primitives[0].EnclosingClone is not null) return true;
        return !node.IsOnline && (!state.Options.FencingEnabled
            || (state.Find(record.Id) ?? state.Find(WithoutNumber(record.Id)))
                ?.Primitives[0].Meta["requires"] is "nothing" or "quorum");
    }

    /// <summary>
    /// Handles the common record of a probe that found nothing, and returns true if this is one. There are nodes times
    /// resources of these, so they skip the replay.
    /// </summary>
    private bool IsAbsent(Node node, ResourceRecord record)
    {
        Invariant.That(record.Operations.Count > 0);
        if (record.Operations is not
            [{ Task: "monitor", IntervalMs: 0, ExitCode: NotRunning, Status: OperationStatus.Done }])
            return false;
        if (state.Find(record.Id) is not { IsPrimitive: true, Number: < 0 } known) return false;
        var definition = known.Definition;
        if (definition.Type != record.Type || definition.Class != record.Class
            || definition.Provider != record.Provider) return false;
        known.Records[node.Index] = record;
        return true;
    }

    /// <summary>Replays one record, and applies the resulting role, bans and failures to its instance.</summary>
    private void Read(Node node, ResourceRecord record, bool isGone)
    {
        Invariant.That(record.Operations.Count > 0);
        if (isGone && !IsThoughtActive(node, record)) return;
        var (instance, replay) = Match(node, record);
        if (instance is null) return;
        if (replay.IsKnown || replay.Role > Role.Stopped) instance.Records[node.Index] = record;
        instance.HasFailedToPromote |= replay.HasFailedToPromote;
        if (replay.IsFailureIgnored) instance.IsFailureIgnored = true;
        if (replay.IsHopeless)
            foreach (var each in Alike(instance))
                Array.Fill(each.Scores, Score.MinusInfinity);
        if (replay.IsUnfit) Ban(instance, node);
        if (replay.IsUnfit && instance.Home == node) instance.NextRole = Role.Stopped;
        if (replay.HasFailedToStop) instance.Scores[node.Index] = Score.MinusInfinity;
        if (replay.Departure is { } departure) _departures.Add((instance, node, departure));
        if (replay.Role <= Role.Stopped)
        {
            if (replay.Response > FailureResponse.Restart) Respond(instance, node, replay.Response);
            return;
        }

        if (node is { IsOnline: false, IsUnclean: false } && !isGone && !RemoteNodes.MayRun(state, node, instance))
            return;

        // A failure on a node that will be fenced says nothing about the copy that runs here.
        if (instance.RunningOn is [{ IsUnclean: true } lost] && state.CanFence(lost) && !node.IsUnclean)
            instance.IsFailed = false;
        instance.RunOn(node, replay.Role);
        instance.MustRestart |= state.Obsolete.Contains((record.Id, node));
        instance.IsStarting = replay.IsStarting;
        // Ignore the last failures recorded by a remote node that has lost its connection.
        if (node.IsOnline || node.Kind != NodeKind.Remote || replay.Response == FailureResponse.Stop)
            Respond(instance, node, replay.Response);
    }

    /// <summary>
    /// Whether a resource may still be active on a node that is gone. A node that left cleanly has stopped everything
    /// that is managed. If its records show otherwise, the shutdown is not trusted and the node is fenced.
    /// </summary>
    private bool IsThoughtActive(Node node, ResourceRecord record)
    {
        var known = state.Find(record.Id) ?? state.Find(WithoutNumber(record.Id));
        if (!state.Options.FencingEnabled) return false;
        if (known is null)
        {
            known = tree.AddOrphan(record);
            RemoteNodes.ConnectRemoved(state, known);
        }
        var part = known.FindPart(WithoutNumber(record.Id));
        if (!known.IsManaged || part is { IsManaged: false } || node.IsUnderMaintenance) return true;
        var replay = new Replay(state, known.Primitives[0], node, record);
        if (replay.Role <= Role.Stopped) return false;
        node.Fence(record.Id + " is thought to be active there");
        return true;
    }

    private static void Ban(Instance instance, Node node)
    {
        Invariant.That(instance.IsPrimitive);
        foreach (var each in Alike(instance)) each.Scores[node.Index] = Score.MinusInfinity;
        if (instance.EnclosingClone is { Clone.IsUnique: false } whole) whole.Scores[node.Index] = Score.MinusInfinity;
    }

    /// <summary>
    /// Returns the instances that share this one's failures: all instances of an anonymous clone, or else only this
    /// one.
    /// </summary>
    private static Instance[] Alike(Instance instance) =>
        (instance.EnclosingClone is { Clone.IsUnique: false } clone ? clone : instance).Primitives;

    /// <summary>Applies the <c>on-fail</c> response to a failure of the instance on the node.</summary>
    private void Respond(Instance instance, Node node, FailureResponse response)
    {
        Invariant.That(instance.IsPrimitive);
        if (response == FailureResponse.Ignore) return;
        if (response == FailureResponse.ResetRemote && instance.ReconnectMs > 0) instance.NextRole = Role.Stopped;
        // The fault may be that of the member, so the connection is tried from another one first.
        if (node.IsUnclean && response != FailureResponse.Stop && (instance.RemoteNode ?? instance.Guest) is not null)
            return;
        // A node that will be fenced leaves nothing to recover, and nothing to protect.
        if (node.IsUnclean && response <= FailureResponse.Restart && instance.RunningOn.Length > 1) return;
        instance.IsFailed |= instance.RunningOn.Contains(node);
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
                foreach (var each in Alike(instance))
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
                RemoteNodes.Reset(state, instance);
                break;
            case FailureResponse.Fence when state.Has(Quirk.FencesInMaintenance) || !node.IsUnderMaintenance:
                node.Fence(instance.Id + " failed there");
                break;
        }
    }

    /// <summary>
    /// Finds the instance that a record is about, and replays the record. An unknown id becomes an orphan. The instance
    /// is null if the record matches none.
    /// </summary>
    private (Instance? Instance, Replay Replay) Match(Node node, ResourceRecord record)
    {
        var plain = WithoutNumber(record.Id);
        var known = state.Find(record.Id) ?? state.Find(plain);
        if (known is { IsOrphan: true, Parent: null }) plain = known.Id;
        if (known is not null && HasOtherAgent(known, plain, record)) state.Obsolete.Add((record.Id, node));
        if (known is not null && known.FindPart(plain) is null)
            return (null, new Replay(state, known.Primitives[0], node, record));

        if (known is null)
        {
            var orphan = tree.AddOrphan(record);
            RemoteNodes.ConnectRemoved(state, orphan);
            return (orphan, new Replay(state, orphan, node, record));
        }

        Invariant.That(known.Primitives.Length > 0);
        var clone = known.Clone is null ? known.EnclosingClone : known;
        if (clone is not null) return MatchInstance(clone, plain, node, record);
        return (known, new Replay(state, known, node, record));
    }

    private (Instance? Instance, Replay Replay) MatchInstance(
        Instance clone, string plain, Node node, ResourceRecord record)
    {
        Invariant.That(clone.Clone is not null);
        if (clone.Clone.IsUnique)
        {
            var one = clone.Primitives.FirstOrDefault(each => each.Id == record.Id) ?? tree.AddOrphan(record);
            return (one, new Replay(state, one, node, record));
        }

        var sample = ResourceTree.Part(clone.Children[0], plain);
        var replay = new Replay(state, sample, node, record);
        var instance = tree.MatchAnonymous(clone, plain, node, replay.Role > Role.Stopped);
        if (record.Id == plain) clone.HasPlainRecords = true;
        if (instance is null) sample.Records[node.Index] ??= record;
        else if (replay.Role > Role.Stopped) instance.RecordedId = record.Id;
        return (instance, replay);
    }

    /// <summary>
    /// Whether the record's id now belongs to something else: another agent, or a clone instead of a primitive.
    /// </summary>
    private static bool HasOtherAgent(Instance known, string plain, ResourceRecord record)
    {
        Invariant.That(record.Id.StartsWith(plain, StringComparison.Ordinal));
        var same = known.FindPart(plain)?.Definition;
        return same is null || (same.Type, same.Class, same.Provider) != (record.Type, record.Class, record.Provider);
    }

    /// <summary>Removes a clone instance's number from an id: <c>db:1</c> becomes <c>db</c>.</summary>
    private static string WithoutNumber(string id)
    {
        var colon = id.LastIndexOf(':');
        if (colon < 0) return id;
        return int.TryParse(id.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out _)
            ? id[..colon]
            : id;
    }
}
