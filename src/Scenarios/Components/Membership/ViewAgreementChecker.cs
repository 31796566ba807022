using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant S4, the agreement on views. Nodes that install the same view id install the same members in the
/// same order. A view contains the node that installs it. The view ids that a node installs only grow, even across
/// crashes.
/// </summary>
/// <remarks>
/// <para>
/// A node with an empty disk starts counting views again, so a view id may recur. Each disk that a node has had gets a
/// number, and a view is identified by its id together with the disk number of its founder, the node that formed it.
/// A view must also list each member in an incarnation on which the members have agreed.
/// </para>
/// <para>
/// The protocol level of a node's views must never decrease. That level must be supported by the view's members, and by
/// every configured node that has been in a quorate view with them.
/// </para>
/// </remarks>
internal sealed class ViewAgreementChecker(ITruth truth) : IChecker
{
    /// <summary>
    /// The maximum number of views remembered. An old view that is installed again fails the check for growing ids
    /// anyway.
    /// </summary>
    private const int MaxViews = 10_000;

    private readonly Dictionary<(ViewId Id, int Disk), View> _firstInstalledViews = [];

    // By node: its last view, and its incarnation, disk and protocol level at that time.
    private readonly ViewId[] _lastViewIds = new ViewId[truth.Cluster.Nodes.Count];
    private readonly int[] _lastIncarnations = new int[truth.Cluster.Nodes.Count];
    private readonly int[] _lastDiskNumbers = new int[truth.Cluster.Nodes.Count];
    private readonly int[] _lastLevels = new int[truth.Cluster.Nodes.Count];

    // The protocol level and members of the cluster's last founding: a quorate view whose members all had empty disks.
    private (int Level, NodeSet By) _lastFounding;

    public Aspect Judges => Aspect.Views;

    public bool IsExercised => _firstInstalledViews.Count > 0;

    public string? Look()
    {
        for (var i = 0; i < truth.NewlyInstalled.Count; i++)
            if (CheckView(truth.NewlyInstalled[i]) is { } violation)
                return violation;
        return null;
    }

    private string? CheckView(InstalledView installed)
    {
        var (node, incarnation, view) = installed;
        var name = truth.Cluster.NameOf(node);
        if (!view.Contains(node)) return $"{name} installs {view}, of which it is no member";

        ref var lastViewId = ref _lastViewIds[node.Index];
        var disk = GetDiskNumber(node, view);
        if (_lastDiskNumbers[node.Index] != disk)
        {
            // The node's disk was replaced, so it cannot remember its earlier views.
            lastViewId = ViewId.None;
            _lastLevels[node.Index] = 0;
        }
        _lastDiskNumbers[node.Index] = disk;
        var order = view.Id.CompareTo(lastViewId);
        var isReinstalledAfterRestart = order == 0 && _lastIncarnations[node.Index] != incarnation;
        if (order < 0 || isReinstalledAfterRestart)
            return $"{name} installs {view} after view {lastViewId}";
        lastViewId = view.Id;
        _lastIncarnations[node.Index] = incarnation;
        if (CheckProtocolLevel(node, view) is { } violation) return violation;
        for (var i = 0; i < view.Members.Count; i++)
        {
            // LastLifeOf is the latest incarnation of that node on which the members have agreed.
            var member = view.Members[i];
            if (view.LastLifeOf(member.Node) < member.Incarnation)
                return $"{name} installs {view} with an incarnation of {truth.Cluster.NameOf(member.Node)} "
                    + "that none agreed to";
        }

        // Compare the view with the first one that any node installed under the same id and founder's disk.
        var id = (view.Id, GetDiskNumber(view.Id.Founder, view));
        if (!_firstInstalledViews.TryGetValue(id, out var firstInstalled))
        {
            if (_firstInstalledViews.Count < MaxViews) _firstInstalledViews.Add(id, view);
            return null;
        }

        return firstInstalled.Level == view.Level && WireList.AreEqual(firstInstalled.Members, view.Members)
            ? null
            : $"{name} installs {view}, another installed {firstInstalled}";
    }

    /// <summary>Checks that the node's protocol level has not decreased, and that the other nodes support it.</summary>
    private string? CheckProtocolLevel(NodeId node, View view)
    {
        ref var lastLevel = ref _lastLevels[node.Index];
        if (view.Level < lastLevel)
            return $"{truth.Cluster.NameOf(node)} installs {view} at protocol level {view.Level} after "
                + $"level {lastLevel}";
        lastLevel = view.Level;
        // Newcomers are the members whose stores were empty or rolled back.
        var isFounding = view.Newcomers == view.Nodes && truth.Quorate(node);
        if (isFounding) _lastFounding = (view.Level, view.Nodes);
        var nodesThatHaveSharedQuorum = truth.Exemptions.Quorums.Joined;
        foreach (var other in nodesThatHaveSharedQuorum | view.Nodes)
        {
            // LastLifeOf is zero if the members have never agreed on an incarnation of that node.
            var isKnownToMembers = view.LastLifeOf(other) > 0;
            if (isKnownToMembers && truth.NewestLevelOf(other) < view.Level && !IsExemptFromLevel(other, view))
                return $"{truth.Cluster.NameOf(node)} installs {view} at protocol level {view.Level}, which "
                    + $"{truth.Cluster.NameOf(other)} does not speak";
        }

        return null;
    }

    /// <summary>Whether the node is outside the view, and an exemption lets the view exceed its level.</summary>
    private bool IsExemptFromLevel(NodeId node, View view) => !view.Nodes.Contains(node)
        && (BeforeLevel3Exemption.ExcusesUnsupportedLevel(truth, view)
            || FoundedAnewExemption.ExcusesUnsupportedLevel(truth, view, node, _lastFounding));

    /// <summary>Returns the number of the disk that the member had in its incarnation in this view.</summary>
    private int GetDiskNumber(NodeId member, View view) => truth.DiskOf(member, view.IncarnationOf(member));
}
