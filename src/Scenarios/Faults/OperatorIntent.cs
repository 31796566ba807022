using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Records the state that operators have requested by their commands so far, whether or not the cluster has applied
/// them. The checkers of both the simulator and the lab compare the cluster's behaviour with this state.
/// </summary>
/// <remarks>
/// A setting is what a pair of opposite commands switches, such as whether n1 is in standby. If the two commands are in
/// progress at once through different nodes, either may take effect last, and the setting is then called uncertain.
/// </remarks>
internal sealed class OperatorIntent(ClusterConfiguration cluster)
{
    // With colocations or clones, the standby of any single node can affect what runs.
    private readonly bool _canAnyStandbyAffectPlacement =
        cluster.Colocations.Count > 0 || cluster.Groups.Any(group => group.CloneOptions is not null);

    // By group: whether the commands so far leave it started and managed.
    private readonly bool[] _isRequestedToRun = [.. cluster.Groups.Select(each => each.Started && each.IsLookedAfter)];

    // The keys (see GetSettingKey) of the uncertain settings.
    private readonly HashSet<(OperatorAction Kind, int Subject)> _uncertainSettings = [];

    // By group: the nodes from which it may be banned, and those from which it certainly is.
    private readonly NodeSet[] _possiblyBanned = new NodeSet[cluster.Groups.Count];
    private readonly NodeSet[] _surelyBanned = new NodeSet[cluster.Groups.Count];

    // By attribute or ticket: how many changes have been requested.
    private readonly Dictionary<string, int> _changeCountByKey = [];

    // The enable and manage commands, each with a function that tells whether it is still pending.
    private readonly List<(int Group, Func<bool> IsPending)> _enableCommands = [];

    // The result of applying all commands so far, in order. _state.Emptied holds the nodes in standby or locked.
    private OperatorState _state = OperatorState.Initial;

    // The nodes that have been in standby, locked or in maintenance at any time.
    private NodeSet _everOutOfService;

    /// <summary>The ids of the tickets that a scenario step is still granting, with one entry per such step.</summary>
    public List<string> PendingGrants { get; } = [];

    /// <summary>
    /// Returns the key of the setting that a command changes. Commands with the same key can undo each other: standby
    /// and unstandby of n1 both have the key (Standby, index of n1). A ban shares the key of move and unmove.
    /// </summary>
    public static (OperatorAction Kind, int Subject) GetSettingKey(OperatorAction action, NodeId node, int subject)
    {
        var kind = OperatorActionKind.Of(action == OperatorAction.Ban ? OperatorAction.Move : action);
        // Undoes names the same action for a command and its opposite: Standby, for both standby and unstandby.
        var settingAction = kind.Undoes;
        var subjectIndex = kind.Subject == OperatorSubject.Node ? node.Index : subject;
        return (settingAction, subjectIndex);
    }

    /// <summary>Records a command. Its subject is the index of a group, unless the command is about the node.</summary>
    /// <param name="racesEarlierCommand">
    /// Whether an earlier command about the same setting, sent through another node, is still unanswered, so that
    /// either may take effect last.
    /// </param>
    public void RecordCommand(
        OperatorAction action, NodeId node, int subject, bool racesEarlierCommand, bool hasLifetime = false)
    {
        var kind = OperatorActionKind.Of(action);
        // Ignore the commands that change no lasting setting, and switchovers.
        if (kind.Change is null || kind.IsSwitchover) return;
        var isAboutNode = kind.Subject == OperatorSubject.Node;
        if (racesEarlierCommand) _uncertainSettings.Add(GetSettingKey(action, node, subject));
        else _uncertainSettings.Remove(GetSettingKey(action, node, subject));

        if (action == OperatorAction.Ban)
        {
            _possiblyBanned[subject] += node;
            // A ban with a lifetime may expire at any time, so it is not certain.
            _surelyBanned[subject] = hasLifetime ? _surelyBanned[subject] - node : _surelyBanned[subject] + node;
        }
        else if (action == OperatorAction.Unmove)
        {
            // An unmove lifts all bans of the group. But a ban that it races may still take effect afterwards.
            if (!racesEarlierCommand) _possiblyBanned[subject] = NodeSet.Empty;
            _surelyBanned[subject] = NodeSet.Empty;
        }

        var group = isAboutNode ? "" : cluster.Groups[subject].Id;
        _state = _state.After(epoch: 0, action, node, group);
        // Nodes under maintenance count too, because nothing can be demanded of them either.
        _everOutOfService |= _state.Emptied | _state.Maintenance;
        foreach (var each in cluster.Groups)
            _isRequestedToRun[each.Index] = _state.IsWanted(each) && _state.IsManaged(each);
    }

    public bool IsInMaintenance(NodeId node) => _state.Maintenance.Contains(node);

    /// <summary>
    /// Records an <c>enable</c> or <c>manage</c> command, which is pending until it is answered with "done", or
    /// superseded.
    /// </summary>
    public void RecordEnable(int group, Func<bool> isPending) => _enableCommands.Add((group, isPending));

    public bool IsEnablePending(int group) => _enableCommands.Exists(each => each.Group == group && each.IsPending());

    /// <summary>Whether the cluster has to leave the group as it is on that node.</summary>
    public bool IsUnmanagedOn(int group, NodeId node) =>
        !_state.IsManaged(cluster.Groups[group]) || IsInMaintenance(node);

    /// <summary>
    /// Returns whether the commands, in the order given, leave the group started and managed, but a racing
    /// <c>disable</c> or <c>unmanage</c> may have taken effect last.
    /// </summary>
    public bool IsUncertainWhetherToRun(int group) => _isRequestedToRun[group] && !ShouldRun(group);

    public bool IsStandby(NodeId node) => _state.Emptied.Contains(node);

    /// <summary>Returns whether the node may be in standby, in maintenance or locked.</summary>
    public bool MayBeStandby(NodeId node)
    {
        var isOutOfService = (_state.Emptied | _state.Maintenance).Contains(node);
        if (isOutOfService || HasUncertainSetting(node)) return true;

        // A standby that an operator has undone still counts in two cases:
        // - In a two-node cluster, each node may act alone, and so miss the unstandby.
        // - An unstandby may be lost without an answer. With clones or colocations, the one node that then stays in
        //   standby is enough to change what runs.
        var undoneStandbyCounts = cluster.Quorum.TwoNode || _canAnyStandbyAffectPlacement;
        return undoneStandbyCounts && _everOutOfService.Contains(node);
    }

    private bool HasUncertainSetting(NodeId node) =>
        _uncertainSettings.Contains((OperatorAction.Standby, node.Index))
        || _uncertainSettings.Contains((OperatorAction.Maintenance, node.Index))
        || _uncertainSettings.Contains((OperatorAction.Lock, node.Index));

    /// <summary>Returns whether the group is certainly meant to be started and managed.</summary>
    public bool ShouldRun(int group) => _isRequestedToRun[group]
        && !_uncertainSettings.Contains((OperatorAction.Disable, group))
        && !_uncertainSettings.Contains((OperatorAction.Unmanage, group));

    /// <summary>Returns whether an operator's ban certainly keeps the resource from the node.</summary>
    public bool IsBanned(int resource, NodeId node) =>
        _surelyBanned[cluster.FindGroupWith(cluster.Resources[resource].Id)].Contains(node);

    /// <summary>
    /// Returns whether the resource may be banned from the node. A ban with a lifetime also counts until <c>unmove</c>,
    /// because its expiry depends on the coordinator's clock.
    /// </summary>
    public bool MayBeBanned(int resource, NodeId node) =>
        _possiblyBanned[cluster.FindGroupWith(cluster.Resources[resource].Id)].Contains(node);

    /// <summary>
    /// Records a request to change an attribute or ticket. Returns a function that tells whether it is still the latest
    /// request for that key.
    /// </summary>
    public Func<bool> RecordChangeRequest(string key)
    {
        var number = _changeCountByKey.GetValueOrDefault(key) + 1;
        _changeCountByKey[key] = number;
        return () => _changeCountByKey[key] == number;
    }
}
