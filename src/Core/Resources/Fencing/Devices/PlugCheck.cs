using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>A problem that a check found with a plug, which is the outlet or port that fences one node.</summary>
internal readonly record struct PlugProblem(NodeId Target, string Text)
{
    /// <summary>
    /// The device reports a running node as off. This also happens when the node has just lost power.
    /// </summary>
    public bool IsReportedOff { get; init; }
}

/// <summary>
/// One check of a fence device: it is asked for the state of several plugs, one after another, because many devices
/// accept only one session at a time.
/// </summary>
/// <param name="view">The view in which the check has begun.</param>
internal sealed class PlugCheck(FencingDevice device, IReadOnlyList<NodeId> targets, View view)
{
    private readonly List<PowerReply> _replies = [];

    public FencingDevice Device => device;

    /// <summary>The client that has asked for a test; null for a periodic check.</summary>
    public ClientCall? Client { get; init; }

    /// <summary>The member that requested a check of its own plug, and the id of its request.</summary>
    public (NodeId Node, long Id)? Requester { get; init; }

    /// <summary>The nodes whose plugs have been queried so far.</summary>
    public IEnumerable<NodeId> QueriedNodes => targets.Take(_replies.Count);

    /// <summary>
    /// Whether the last query timed out. That ends the check, because a device that does not answer would take its
    /// whole timeout for each further plug.
    /// </summary>
    public bool HasTimedOut => _replies is [.., { Outcome: PowerOutcome.Unknown }];

    /// <summary>The node whose plug is queried next; null when the check has ended.</summary>
    public NodeId? NextTarget => HasTimedOut || _replies.Count == targets.Count ? null : targets[_replies.Count];

    /// <summary>The beginning of the problem text for a node that the device reports as off.</summary>
    public static string FormatOffPrefix(string node) => $"it says that {node} is off,";

    public void AddReply(PowerReply reply) => _replies.Add(reply);

    /// <summary>Returns the problems that the device's replies show.</summary>
    /// <param name="present">The members and remote nodes of the current view.</param>
    public List<PlugProblem> FindProblems(NodeSet present, ClusterConfiguration configuration) =>
    [
        .. from answer in QueriedNodes.Zip(_replies, (target, reply) => (target, reply))
           let text = DescribeProblem(answer.target, answer.reply, present, configuration.NameOf(answer.target))
           where text != ""
           select new PlugProblem(answer.target, text) { IsReportedOff = answer.reply.Outcome == PowerOutcome.Off },
    ];

    /// <summary>
    /// Joins all problems into one text, which is empty if there are none. The text names the plugs unless all have
    /// failed in the same way.
    /// </summary>
    /// <param name="checkedCount">The number of plugs that were checked.</param>
    public static string SummarizeProblems(
        IReadOnlyList<PlugProblem> problems, int checkedCount, ClusterConfiguration configuration)
    {
        // When a node is lost, DeviceWatch withdraws every summary that begins with that node's FormatOffPrefix. The
        // "reported off" problems therefore come last, so that the other problems are not withdrawn with them. Their
        // texts already name the node, so they need no "for NAMES:" prefix.
        var texts =
            from problem in problems
            orderby problem.IsReportedOff
            group problem by problem.Text into sameText
            let names = string.Join(", ", sameText.Select(each => configuration.NameOf(each.Target)))
            select sameText.Count() == checkedCount || sameText.First().IsReportedOff
                ? sameText.Key
                : $"for {names}: {sameText.Key}";
        return Truncate(string.Join("; ", texts));
    }

    /// <summary>
    /// Truncates the text to fit into a message, whose limit is in bytes. A character needs up to three bytes.
    /// </summary>
    private static string Truncate(string text)
    {
        const int maxLength = FenceEntry.MaxText / 3;
        if (text.Length <= maxLength) return text;
        var splitsSurrogatePair = char.IsLowSurrogate(text[maxLength]);
        return text[..(splitsSurrogatePair ? maxLength - 1 : maxLength)];
    }

    /// <summary>Returns the problem that a reply shows, or an empty text if there is none.</summary>
    private string DescribeProblem(NodeId target, PowerReply reply, NodeSet present, string name) =>
        reply.Outcome switch
        {
            // Reader is the target's incarnation that registered on the poison-pill disk. It must be the current one.
            PowerOutcome.On when device.IsPoisonPill && reply.Reader < view.IncarnationOf(target) =>
                $"{name} has not registered on this disk; make 'disk' name the same one on all nodes",
            PowerOutcome.On => "",
            // Off is no fault for an absent node, or for a storage fence (LeavesPower), where a member may still be
            // waiting to be unfenced.
            PowerOutcome.Off when !present.Contains(target) || device.LeavesPower => "",
            PowerOutcome.Off => $"{FormatOffPrefix(name)} which is a member, so it may fence another node instead",
            _ => reply.Reason == "" ? "no reason given" : reply.Reason,
        };
}
