using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Resources;

namespace Ocf.Monitoring;

/// <summary>Reads the <see cref="Inventory"/> from the components of a node, at one moment.</summary>
internal sealed class InventoryReader(
    ChangeRecorder recorder, Func<LatencySummary> getSyncLatency, Func<ComponentKind, bool> isBuiltIn)
{
    /// <summary>
    /// Returns the answer in parts: the inventory, the preferences, and then the actions in chunks. The actions are
    /// omitted if the client already has their current version, <paramref name="knownVersion"/>.
    /// </summary>
    public IReadOnlyList<InventoryPart> Read(Stack stack, Instant now, ActionsVersion? knownVersion)
    {
        var cluster = stack.Context.Configuration;
        var lockspaces =
            from manager in stack.Components.OfType<LockManager>()
            from space in manager.Lockspaces
            select new LockspaceSummary(space.Name, space.Clients, space.Granted, space.Waiting);
        var components =
            from kind in stack.Kinds
            where kind.RunsOnRemoteNodes || !stack.Context.IsRemote
            select new ComponentSummary(kind.Role, kind.Name, !isBuiltIn(kind));
        var inventory = new Inventory(
            recorder.History.Incarnation,
            recorder.StartedAt,
            [.. recorder.Views.Recent],
            LimitRows(ReadProcessGroups(stack)),
            LimitRows(lockspaces),
            LimitRows(recorder.ListInDoubtTransactions()),
            LimitRows(components),
            LimitRows(recorder.Fencing.GetDeviceChecks(now)),
            LimitRows(recorder.History.Counts),
            getSyncLatency(),
            cluster.Properties.FencingEnabled,
            cluster.Properties.MaintenanceMode,
            [.. ReadCloneTargets(cluster).Take(Inventory.MaxClones)]);
        var actions = recorder.Actions.Version == knownVersion ? [] : recorder.Actions.All;
        return
        [
            new(inventory, Actions: [], Preferences: [], recorder.Actions.Version),
            new(Inventory: null, Actions: [], [.. ReadPreferences(cluster).Take(InventoryPart.MaxPreferences)]),
            .. actions.Chunk(InventoryPart.MaxActions)
                .Select(chunk => new InventoryPart(Inventory: null, chunk, Preferences: [])),
        ];
    }

    /// <summary>Returns how many instances each clone should run, and how many of them should be promoted.</summary>
    private static IEnumerable<CloneTarget> ReadCloneTargets(ClusterConfiguration cluster)
    {
        foreach (var group in cluster.Groups)
        {
            if (group.CloneOptions is not { } options) continue;
            yield return new CloneTarget(group.Id, options.Max, group.StaysUnpromoted ? 0 : options.PromotedMax);
        }
    }

    /// <summary>Returns the preferences: the location constraints whose score is positive (<c>sign: 1</c>).</summary>
    private static IEnumerable<LocationSummary> ReadPreferences(ClusterConfiguration cluster) =>
        cluster.Groups.SelectMany(group => ConfiguredLocations.List(cluster, group, sign: 1))
            .Concat(ConfiguredLocations.List(cluster, sign: 1));

    private static T[] LimitRows<T>(IEnumerable<T> all) => [.. all.Take(Inventory.MaxRows)];

    /// <summary>
    /// Returns the process groups. At most <c>Inventory.MaxMembers</c> members are listed, over all groups together.
    /// </summary>
    private static IEnumerable<GroupSummary> ReadProcessGroups(Stack stack)
    {
        if (stack.Components.OfType<GroupMessaging>().FirstOrDefault()?.Table is not { } table) yield break;
        var quorum = stack.Components.OfType<GroupQuorum>().FirstOrDefault();
        var remainingCapacity = Inventory.MaxMembers;
        foreach (var name in table.GroupNames)
        {
            var members = table.MembersOf(name);
            GroupMemberSummary[] listed =
            [
                .. members.Take(remainingCapacity).Select(member => new GroupMemberSummary(
                    stack.Context.Configuration.NameOf(member.Key.Node), member.Key.Number,
                    member.Value.Process?.Id ?? 0)),
            ];
            remainingCapacity -= listed.Length;
            yield return new GroupSummary(name, members.Count, quorum?.MayAct(name), listed);
        }
    }
}
