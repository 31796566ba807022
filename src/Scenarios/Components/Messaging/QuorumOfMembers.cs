using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Checks L4: all members of a process group in one view have received the same quorum state, and it is the one that
/// the group's rule gives. A difference is a violation only once it has lasted, while the members stayed on the same
/// nodes and the view had no fault.
/// </summary>
internal sealed class QuorumOfMembers(IExactTruth truth) : IChecker
{
    /// <summary>
    /// How long a difference may last, in multiples of the <c>join</c> interval: a message may be lost four times.
    /// </summary>
    private const int Timeout = 40;

    /// <summary>
    /// The extra time after a link fault, in multiples of the <c>join</c> interval. The link may back off twice for its
    /// longest pause, which is 32 intervals.
    /// </summary>
    private const int Recovery = 64;

    // The clients that have asked to join a group, keyed by the object that identifies each in its reports.
    private readonly OrderedDictionary<object, Member> _members = [];
    private readonly PrimaryHistory _primaries = new(truth);
    private List<Difference> _differences = [];

    public Aspect Judges => Aspect.Raised | Aspect.Views | Aspect.Machines | Aspect.Scenario;

    public bool IsExercised { get; private set; }

    public string? Look()
    {
        var hasChanged = _primaries.Check();
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
            if (truth.NewlyRaised[i] is (var node, ProgramTalked talked))
                hasChanged |= Apply(node, talked);
        foreach (var difference in _differences)
            if (difference.CalmSince is { } since && IsOverdue(difference.View, since)
                && !PrimaryInDoubtExemption.Excuses(truth, difference.OpenRule)
                && !InheritedRuleExemption.Excuses(truth, difference.OpenRule))
                return Describe(difference);
        if (hasChanged && _members.Count + _differences.Count > 0) _differences = [.. FindDifferences()];
        foreach (var difference in _differences)
            difference.CalmSince = IsCalm(difference.View) ? difference.CalmSince ?? truth.Now : null;
        return null;
    }

    /// <summary>Applies a client's request or answer.</summary>
    /// <returns>False if it changes neither the members nor their quorum.</returns>
    private bool Apply(NodeId node, ProgramTalked talked)
    {
        // A null message means that the client has ended.
        if (talked.What is null) return _members.Remove(talked.Program);
        if (talked.What is JoinGroup { IsMember: true } join) _members[talked.Program] = new Member(node, join);
        if (talked.What is not (GroupChanged or GroupQuorumTold)) return false;
        if (!_members.TryGetValue(talked.Program, out var member)) return false;
        if (talked.What is GroupQuorumTold response) member.ReportedQuorum = response.IsQuorate;
        else if (member.IsIn) return false;
        member.IsIn = true;
        return true;
    }

    /// <summary>Finds the first member with a wrong quorum state, for each group in each view.</summary>
    private IEnumerable<Difference> FindDifferences()
    {
        var sides = _members.Values.Where(member => member.IsIn)
            .GroupBy(member => (member.Join.Group, truth.ViewOf(member.Node)?.Id));
        foreach (var side in sides)
        {
            var oldest = side.First();
            if (truth.ViewOf(oldest.Node) is not { } view) continue;
            var nodes = side.Aggregate(NodeSet.Empty, (all, member) => all + member.Node);
            var rules = side.Select(member => member.Join.Rules).FirstOrDefault(named => named != default);
            var due = Due(side.Key.Group, rules, nodes, view);
            GroupQuorumRule? openRule = due is null && side.All(member => member.ReportedQuorum == false)
                ? rules.Quorum
                : null;
            IsExercised |= due is not null || rules.Quorum == GroupQuorumRule.LastView;

            // If either answer could be right, "no" needs an exemption. Only a group without a rule may receive
            // nothing.
            if (rules.Quorum == GroupQuorumRule.LastView || side.Any(member => member.ReportedQuorum is not null))
                due ??= true;
            if (side.FirstOrDefault(member => member.ReportedQuorum != due) is not { } wrong) continue;

            // Reuse a known difference, so that it keeps the time since which it has lasted.
            var existing = _differences.Find(
                old => (old.Member, old.View.Id, old.Nodes, old.Due, old.OpenRule)
                    == (wrong, view.Id, nodes, due, openRule));
            yield return existing ?? new Difference(wrong, view, nodes, due, openRule);
        }
    }

    /// <returns>
    /// The quorum state that members must receive; null if the rule, or what the nodes can know, leaves it open.
    /// </returns>
    private bool? Due(string group, GroupRules rules, NodeSet nodes, View view)
    {
        var isQuorate = truth.Quorate(nodes.Lowest);
        if (rules.NeedsCluster && !isQuorate) return false;
        return rules.Quorum switch
        {
            GroupQuorumRule.Cluster => isQuorate,
            GroupQuorumRule.Majority => MostVotes.Lead(nodes, truth.Nodes, truth.VotesOf(view)) > 0,
            GroupQuorumRule.LastView => _primaries.MayAct(group, nodes),
            GroupQuorumRule.Sets => rules.Own?.Sets.Any(nodes.Contains) == true,
            _ => null,
        };
    }

    /// <summary>Whether a difference has lasted too long, allowing extra time after a recent fault.</summary>
    private bool IsOverdue(View view, long since)
    {
        var (token, consensus, join) = truth.Cluster.Timing;
        if (truth.Now - since <= Timeout * join.Ticks) return false;
        // A fault that has ended may also have broken a connection, in which case the view ends.
        var recovery = Math.Max(Recovery * join.Ticks, 2 * token.Ticks + consensus.Ticks);
        var faultyAt = view.Members.Max(member => Math.Min(since, truth.WellSince(member.Node) ?? since));
        return truth.Now - faultyAt > recovery + Timeout * join.Ticks;
    }

    /// <summary>Whether all members are healthy, have installed this view, and reach each other.</summary>
    private bool IsCalm(View view)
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
        + $"{Words(difference.Member.ReportedQuorum)} of its quorum, where {Words(difference.Due)} is due: the group "
        + $"has members "
        + $"on {truth.Cluster.NamesOf(difference.Nodes)}";

    private static string Words(bool? isQuorate) => isQuorate switch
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
        public bool IsIn { get; set; }

        /// <summary>The last quorum state that the client received; null before the first.</summary>
        public bool? ReportedQuorum { get; set; }
    }

    /// <summary>A member whose quorum state differs from the expected one.</summary>
    /// <param name="Nodes">The nodes of the view that have members of the group.</param>
    /// <param name="Due">The expected quorum state; null if the member should have received none.</param>
    /// <param name="OpenRule">
    /// The group's rule, if it allows either answer and all members were told "no"; else null.
    /// </param>
    private sealed record Difference(Member Member, View View, NodeSet Nodes, bool? Due, GroupQuorumRule? OpenRule)
    {
        /// <summary>Since when the view has had no fault; null while a fault may explain the difference.</summary>
        public long? CalmSince { get; set; }
    }
}
