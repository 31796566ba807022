using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant L4 (group-quorum-told): all members of a process group in one view have received the same answer
/// about the group's quorum, and it is the answer that the group's quorum rule gives. A wrong answer is a violation
/// only once it has lasted, while the members stayed on the same nodes and the view had no fault.
/// </summary>
/// <remarks>
/// A "difference" is a member whose last reported quorum state is not the expected one. Sometimes the checker cannot
/// tell which state is right, for example after an interrupted attempt at dynamic voting. The state is then called
/// "open": the checker accepts "has quorum", and accepts "has no quorum" only with an exemption.
/// </remarks>
internal sealed class GroupQuorumChecker(IExactTruth truth) : IChecker
{
    /// <summary>
    /// How long a difference may last, in multiples of the <c>join</c> interval: a message may be lost four times.
    /// </summary>
    private const int TimeoutInJoinIntervals = 40;

    /// <summary>
    /// The extra time after a link fault, in multiples of the <c>join</c> interval. The link may back off twice for its
    /// longest pause, which is 32 intervals.
    /// </summary>
    private const int RecoveryInJoinIntervals = 64;

    // The clients that have asked to join a group, keyed by the object that identifies each in its reports.
    private readonly OrderedDictionary<object, Member> _members = [];

    // Predicts the quorum of groups that use dynamic voting (the rule LastView).
    private readonly PrimaryHistory _dynamicVotingHistory = new(truth);
    private List<Difference> _differences = [];

    public Aspect Judges => Aspect.Raised | Aspect.Views | Aspect.Machines | Aspect.Scenario;

    public bool IsExercised { get; private set; }

    /// <summary>Returns a description of the first violation in the present state, or null if there is none.</summary>
    public string? Look()
    {
        var hasChanged = _dynamicVotingHistory.Update();
        // A ProgramTalked event carries one request or answer (What) of one client (Program).
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
            if (truth.NewlyRaised[i] is (var node, ProgramTalked exchange))
                hasChanged |= ApplyExchange(node, exchange);
        foreach (var difference in _differences)
            if (IsViolation(difference))
                return Describe(difference);
        var hasAnythingToTrack = _members.Count > 0 || _differences.Count > 0;
        if (hasChanged && hasAnythingToTrack) _differences = [.. FindDifferences()];

        // A difference's clock runs only while its view has no fault, and starts again after each fault.
        foreach (var difference in _differences)
        {
            if (IsFaultFree(difference.View)) difference.FaultFreeSince ??= truth.Now;
            else difference.FaultFreeSince = null;
        }

        return null;
    }

    private bool IsViolation(Difference difference) =>
        difference.FaultFreeSince is { } since
        && IsOverdue(difference.View, since)
        && !PrimaryInDoubtExemption.Excuses(truth, difference.OpenRule)
        && !InheritedRuleExemption.Excuses(truth, difference.OpenRule);

    /// <summary>Applies a client's request or answer.</summary>
    /// <returns>False if it changes neither the members nor their quorum.</returns>
    private bool ApplyExchange(NodeId node, ProgramTalked exchange)
    {
        // A null message means that the client has ended.
        if (exchange.What is null) return _members.Remove(exchange.Program);
        if (exchange.What is JoinGroup { IsMember: true } join) _members[exchange.Program] = new Member(node, join);
        if (exchange.What is not (GroupChanged or GroupQuorumTold)) return false;
        if (!_members.TryGetValue(exchange.Program, out var member)) return false;
        if (exchange.What is GroupQuorumTold response) member.ReportedQuorum = response.IsQuorate;

        // Of the membership notifications, only the first matters: it completes the client's join.
        var hasChanged = exchange.What is GroupQuorumTold || !member.HasJoined;
        member.HasJoined = true;
        return hasChanged;
    }

    /// <summary>Finds the first member with a wrong quorum state, for each group in each view.</summary>
    private IEnumerable<Difference> FindDifferences()
    {
        var groupsByView = _members.Values.Where(member => member.HasJoined)
            .GroupBy(member => (member.Join.Group, truth.ViewOf(member.Node)?.Id));
        foreach (var groupMembers in groupsByView)
        {
            var firstMember = groupMembers.First();
            if (truth.ViewOf(firstMember.Node) is not { } view) continue;
            var nodes = groupMembers.Aggregate(NodeSet.Empty, (all, member) => all + member.Node);
            // A member that joins without naming rules has default ones, and accepts those of the group.
            var rules =
                groupMembers.Select(member => member.Join.Rules).FirstOrDefault(memberRules => memberRules != default);
            var expected = GetExpectedQuorum(groupMembers.Key.Group, rules, nodes, view);
            var usesDynamicVoting = rules.Quorum == GroupQuorumRule.LastView;
            IsExercised |= expected is not null || usesDynamicVoting;

            // An open state allows "has no quorum" only by an exemption, which depends on the group's rule.
            var isOpenAndDenied = expected is null && groupMembers.All(member => member.ReportedQuorum == false);
            GroupQuorumRule? openRule = isOpenAndDenied ? rules.Quorum : null;

            // So if the state is open, expect "has quorum", which makes the opposite a difference. The exception is a
            // group that seems to have no quorum rule: it does not use dynamic voting, and no member has received a
            // state. There `expected` stays null, which from here on means that no state may be sent.
            var mustReceiveState = usesDynamicVoting || groupMembers.Any(member => member.ReportedQuorum is not null);
            if (mustReceiveState) expected ??= true;
            if (groupMembers.FirstOrDefault(member => member.ReportedQuorum != expected) is not { } mismatched)
                continue;

            // Reuse a known difference, so that it keeps the time since which it has lasted.
            var existing = _differences.Find(
                old => (old.Member, old.View.Id, old.Nodes, old.Expected, old.OpenRule)
                    == (mismatched, view.Id, nodes, expected, openRule));
            yield return existing ?? new Difference(mismatched, view, nodes, expected, openRule);
        }
    }

    /// <returns>
    /// The quorum state that members must receive; null if the rule, or what the nodes can know, leaves it open.
    /// </returns>
    private bool? GetExpectedQuorum(string group, GroupRules rules, NodeSet nodes, View view)
    {
        var isQuorate = truth.Quorate(nodes.Lowest);
        if (rules.NeedsCluster && !isQuorate) return false;
        return rules.Quorum switch
        {
            GroupQuorumRule.Cluster => isQuorate,
            GroupQuorumRule.Majority => VoteMajority.CountVoteMargin(nodes, truth.Nodes, truth.VotesOf(view)) > 0,
            GroupQuorumRule.LastView => _dynamicVotingHistory.GetExpectedQuorum(group, nodes),
            // The group lists its own sets of nodes, and any complete set gives quorum.
            GroupQuorumRule.Sets => rules.Own?.Sets.Any(nodes.Contains) == true,
            _ => null,
        };
    }

    /// <summary>Whether a difference has lasted too long, allowing extra time after a recent fault.</summary>
    private bool IsOverdue(View view, long since)
    {
        var (token, consensus, join) = truth.Cluster.Timing;
        if (truth.Now - since <= TimeoutInJoinIntervals * join.Ticks) return false;
        // After a recent fault, allow the longer of two delays: a link's backoff, or the time to form a new view,
        // which is needed if the fault has broken a connection.
        var recoveryTicks = Math.Max(RecoveryInJoinIntervals * join.Ticks, 2 * token.Ticks + consensus.Ticks);

        // The last time, up to the start of the difference, at which some member had a fault. WellSince is the time
        // since which a node has been healthy and well connected, or null if it is not.
        var lastFaultAt = view.Members.Max(member => Math.Min(since, truth.WellSince(member.Node) ?? since));
        return truth.Now - lastFaultAt > recoveryTicks + TimeoutInJoinIntervals * join.Ticks;
    }

    /// <summary>Whether all members are healthy, have installed this view, and reach each other.</summary>
    private bool IsFaultFree(View view)
    {
        foreach (var node in view.Nodes)
        {
            if (truth.SoundSince(node) is null || truth.ViewOf(node)?.Id != view.Id) return false;
            foreach (var other in view.Nodes - node)
                if (!truth.AreInContact(node, other))
                    return false;
        }

        return true;
    }

    private string Describe(Difference difference) =>
        $"a member of '{difference.Member.Join.Group}' on {truth.Cluster.NameOf(difference.Member.Node)} is still told "
        + $"{FormatQuorum(difference.Member.ReportedQuorum)} of its quorum, where {FormatQuorum(difference.Expected)} "
        + $"is due: the group "
        + $"has members "
        + $"on {truth.Cluster.NamesOf(difference.Nodes)}";

    private static string FormatQuorum(bool? isQuorate) => isQuorate switch
    {
        true => "yes",
        false => "no",
        null => "nothing",
    };

    /// <summary>What the checker knows about one client in a group.</summary>
    private sealed class Member(NodeId node, JoinGroup join)
    {
        public NodeId Node => node;

        public JoinGroup Join => join;

        /// <summary>Whether the client has received the group's membership.</summary>
        public bool HasJoined { get; set; }

        /// <summary>The last quorum state that the client received; null before the first.</summary>
        public bool? ReportedQuorum { get; set; }
    }

    /// <summary>A member whose quorum state differs from the expected one.</summary>
    /// <param name="Nodes">The nodes of the view that have members of the group.</param>
    /// <param name="Expected">The expected quorum state; null if the member should have received none.</param>
    /// <param name="OpenRule">
    /// The group's rule, if it allows either answer and all members were told "no"; else null.
    /// </param>
    private sealed record Difference(Member Member, View View, NodeSet Nodes, bool? Expected, GroupQuorumRule? OpenRule)
    {
        /// <summary>Since when the view has had no fault; null while a fault may explain the difference.</summary>
        public long? FaultFreeSince { get; set; }
    }
}
