using Ocf.Configuration;

namespace Ocf.Native;

/// <summary>Mirrors <c>votequorum_callbacks_t</c>: the client's function pointers, each zero if unset.</summary>
internal readonly record struct VoteCallbacks(nint OnQuorum, nint OnExpectedVotes, nint OnMembers);

/// <summary>Mirrors <c>struct votequorum_info</c>, up to the first bytes of the quorum device's name.</summary>
internal readonly record struct VoteInfo(
    uint Id, uint State, int Votes, int Expected, int HighestExpected, int Total, int Quorum, int Flags,
    int DeviceVotes = 0, int DeviceName = 0);

/// <summary>
/// Implements a <c>votequorum_handle_t</c>: reports Ocf's votes and quorum to a C client in Corosync's format.
/// </summary>
internal sealed unsafe class VoteQuorumHandle(VoteCallbacks callbacks) : TrackingHandle
{
    // Corosync's VOTEQUORUM_NODESTATE_ values.
    private const uint Member = 1, Dead = 2;

    // Corosync's VOTEQUORUM_INFO_ flags.
    private const int TwoNode = 1, Quorate = 2, WaitForAll = 4, LastManStanding = 8, AutoTieBreaker = 16;

    private int _lastExpectedVotes;

    protected override bool HasMembersCallback => callbacks.OnMembers != 0;

    public void Start() => _lastExpectedVotes = ReadExpectedVotesIfTracked();

    public VoteInfo GetInfo(uint id)
    {
        var nodes = ReadNodes();
        var cluster = ReadConfiguration();
        var node = nodes.Get(id);
        var expected = cluster.Nodes.Sum(each => each.Votes);
        var total = nodes.All.Where(each => each.IsMember).Sum(each => cluster.Nodes[each.Number].Votes);
        var majority = cluster.Quorum.TwoNode ? 1 : expected / 2 + 1;
        var flags = 0;
        if (cluster.Quorum.TwoNode) flags |= TwoNode;
        if (nodes.IsQuorate) flags |= Quorate;
        if (cluster.Quorum.Waits) flags |= WaitForAll;
        if (HasSetting("quorum.last-man-standing")) flags |= LastManStanding;
        if (HasSetting("quorum.auto-tie-breaker")) flags |= AutoTieBreaker;
        return new VoteInfo(
            Id: NodeList.ToCorosyncId(node.Number),
            State: node.IsMember ? Member : Dead,
            Votes: cluster.Nodes[node.Number].Votes,
            Expected: expected,
            HighestExpected: expected,
            Total: total,
            // Ocf may have quorum with fewer votes than a majority. The threshold must then not exceed the total.
            Quorum: nodes.IsQuorate ? Math.Min(majority, total) : majority,
            Flags: flags);

        bool HasSetting(string path) => SettingList.Of(cluster).All.Any(each => each.Path == path);
    }

    protected override void NotifyMembers(QuorumView view, QuorumView before, ulong context)
    {
        fixed (uint* ids = view.Ids)
            ((delegate* unmanaged<long, ulong, RingId, int, uint*, void>)callbacks.OnMembers)(
                Id, context, view.Ring, view.Members.Length, ids);
    }

    protected override void NotifyQuorum(QuorumView view, NodeList nodes, ulong context)
    {
        // Checking here is enough, because every change of the votes causes a new view.
        var expected = ReadExpectedVotesIfTracked();
        if (expected != _lastExpectedVotes)
            Post(() => ((delegate* unmanaged<long, ulong, int, void>)callbacks.OnExpectedVotes)(Id, context, expected));
        _lastExpectedVotes = expected;
        if (callbacks.OnQuorum == 0) return;
        // The callback expects an array of (node id, state) pairs.
        var states = nodes.All.Select(node => NodeList.ToCorosyncId(node.Number))
            .SelectMany(id => new[] { id, view.Ids.Contains(id) ? Member : Dead });
        fixed (uint* pairs = states.ToArray())
            ((delegate* unmanaged<long, ulong, int, int, uint*, void>)callbacks.OnQuorum)(
                Id, context, view.IsQuorate ? 1 : 0, nodes.All.Count, pairs);
    }

    /// <summary>Returns the expected votes, or zero if the client has no callback for their changes.</summary>
    private int ReadExpectedVotesIfTracked() =>
        callbacks.OnExpectedVotes == 0 ? 0 : ReadConfiguration().Nodes.Sum(each => each.Votes);
}
