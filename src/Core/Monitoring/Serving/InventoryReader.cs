using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Resources;

namespace Ocf.Monitoring;

/// <summary>Reads the <see cref="Inventory"/> from the components of a node, at one moment.</summary>
internal sealed class InventoryReader(
    ChangeRecorder recorder, Func<LatencySummary> syncLatency, Func<ComponentKind, bool> isBuiltIn)
{
    /// <summary>
    /// Returns the answer in parts: the inventory, the preferences, and then the actions in chunks. The actions are
    /// omitted if the client already has their current version, <paramref name="known"/>.
    /// </summary>
    public IReadOnlyList<InventoryPart> Read(Stack stack, Instant now, ActionsVersion? known)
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
        var clones = cluster.Groups.Select(each => each.CloneOptions is { } options
            ? new CloneTarget(each.Id, options.Max, each.StaysUnpromoted ? 0 : options.PromotedMax)
            : null);
        var inventory = new Inventory(
            recorder.History.Incarnation, recorder.StartedAt, [.. recorder.Views.Recent], Rows(GroupsOf(stack)),
            Rows(lockspaces), Rows(recorder.InDoubt()), Rows(components), Rows(recorder.Fencing.ChecksAt(now)),
            Rows(recorder.History.Counts), syncLatency(), cluster.Properties.FencingEnabled,
            cluster.Properties.MaintenanceMode, [.. clones.OfType<CloneTarget>().Take(Inventory.MaxClones)]);
        var actions = recorder.Actions.Version == known ? [] : recorder.Actions.All;
        return
        [
            new(inventory, Actions: [], Preferences: [], recorder.Actions.Version),
            new(Inventory: null, Actions: [], [.. PreferencesOf(cluster).Take(InventoryPart.MaxPreferences)]),
            .. actions.Chunk(InventoryPart.MaxActions)
                .Select(some => new InventoryPart(Inventory: null, some, Preferences: [])),
        ];
    }

    /// <summary>Returns the configured locations with a positive score, which <c>sign: 1</c> selects.</summary>
    private static IEnumerable<LocationSummary> PreferencesOf(ClusterConfiguration cluster) =>
        cluster.Groups.SelectMany(group => ConfiguredLocations.Of(cluster, group, sign: 1))
            .Concat(ConfiguredLocations.Of(cluster, sign: 1));

    private static T[] Rows<T>(IEnumerable<T> all) => [.. all.Take(Inventory.MaxRows)];

    private static IEnumerable<GroupSummary> GroupsOf(Stack stack)
    {
        if (stack.Components.OfType<GroupMessaging>().FirstOrDefault()?.Table is not { } table) yield break;
        var quorum = stack.Components.OfType<GroupQuorum>().FirstOrDefault();
        var room = Inventory.MaxMembers;
        foreach (var name in table.Names)
        {
            var members = table.MembersOf(name);
            GroupMemberSummary[] listed =
            [
                .. members.Take(room).Select(each => new GroupMemberSummary(
                    stack.Context.Configuration.NameOf(each.Key.Node), each.Key.Number, each.Value.Process?.Id ?? 0)),
            ];
            room -= listed.Length;
            yield return new GroupSummary(name, members.Count, quorum?.MayAct(name), listed);
        }
    }
}
