using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Plugins;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Turns the events that the components raise into log lines for the administrator, and notifies watchers that the
/// status may have changed. It runs on the node's thread, so it does nothing that blocks.
/// </summary>
internal sealed class NodeEvents(ClusterConfiguration configuration, NodeLog log) : IHostObserver
{
    /// <summary>
    /// For each component, by index: whether its steps can change the status. Two kinds of component run constantly and
    /// cannot change it: the link layer, which is the one that receives <see cref="Outgoing"/> messages, and components
    /// that write nothing, such as liveness, which are marked <c>HearsLate</c>.
    /// </summary>
    private readonly bool[] _affectsStatus =
    [
        .. from kind in Composition.For(configuration)
           select !kind.HearsLate && !kind.Hears.Contains(typeof(Outgoing)),
    ];

    /// <summary>
    /// How long members may have different configurations while they apply a change, in milliseconds.
    /// </summary>
    private const long ChangeoverMilliseconds = 10_000;

    /// <summary>The minimum time between two log lines about one faulty peer, in milliseconds.</summary>
    private const long PeerFaultIntervalMilliseconds = 60_000;

    /// <summary>For each node, the tick count before which no further fault of that peer is logged.</summary>
    private readonly long[] _peerFaultsMutedUntil = new long[NodeSet.Capacity];
    private PacketRefusalText _refusalText = new(configuration);

    /// <summary>The tick count until which a peer's different configuration is not logged.</summary>
    private long _differencesExpectedUntil;

    // The last logged state, so that only changes are logged.
    private bool? _loggedQuorate;
    private NodeSet _loggedReachable;
    private ViewId _loggedView;
    private int _loggedLevel;

    /// <summary>
    /// Set once the node has left. <see cref="Left"/> is raised with it only at <see cref="GoodbyeSaid"/>, when the
    /// peers have learnt of the departure or have had time to.
    /// </summary>
    private Departing? _departure;

    /// <summary>Raised when something that the node's status shows may have changed.</summary>
    public event Action? Changed;

    /// <summary>Raised when the node has left cleanly.</summary>
    public event Action<Departing>? Left;

    /// <summary>Raised when this incarnation must end, so that the node restarts as a new one.</summary>
    public event Action<LifeOver>? IncarnationEnded;

    /// <summary>
    /// Suppresses log lines about differing configurations for a while. Members apply a change one after the other, so
    /// they differ briefly. A member that stays behind logs why itself, and the status of the others names it.
    /// </summary>
    public void ExpectDifferences() => _differencesExpectedUntil = Environment.TickCount64 + ChangeoverMilliseconds;

    public void ApplyConfiguration(ClusterConfiguration next)
    {
        configuration = next;
        _refusalText = new PacketRefusalText(next);
    }

    public void OnStep(NodeId node, int component, in Input input)
    {
        if (_affectsStatus[component]) Changed?.Invoke();
    }

    public void OnRaised(NodeId node, int component, Event raised)
    {
        switch (raised)
        {
            case ItemDelivered:
                return; // Raised for each message of a process group, and does not affect the status.
            case ConnectivityChanged { Connectivity: var connectivity }:
                OnContactsChanged(connectivity.Reachable - connectivity.Self);
                break;
            case PeerJudged { Evidence: var peer }:
                log.Notice("liveness", $"{peer.Node}: {peer.Verdict}");
                break;
            case RouterJudged { Evidence: var router }:
                log.Notice("liveness", $"router {router.Node}: {router.Verdict}");
                break;
            case QuorumDecided decided:
                OnQuorumDecided(decided);
                break;
            case FenceBegun begun:
                OnFenceBegun(begun);
                break;
            case FenceEnded { Entry: var entry }:
                OnFenceEnded(entry);
                break;
            case FenceWanted { Targets.IsEmpty: false } wanted:
                log.Notice("fence", $"to be fenced: {JoinNames(wanted.Targets)}: {wanted.Reason}");
                break;
            case FailuresChanged { Reason: not "" } failed:
                log.Error("resource", $"{failed.Resource} has failed: {failed.Reason} (fail count {failed.FailCount})");
                break;
            case CommandAudited command:
                log.Notice("audit", $"{command.User}: {command.Command}: {command.Outcome}");
                break;
            // A peer with another release is always logged. One with another configuration is not logged while the
            // members are applying a change.
            case ConfigurationDiffers differs
                when differs.IsRelease || Environment.TickCount64 > _differencesExpectedUntil:
                log.Error("config", differs.Describe(configuration));
                break;
            case RevisionProgress { IsError: true } failure:
                log.Error("config", failure.Text);
                break;
            case RevisionProgress progress:
                log.Notice("config", progress.Text);
                break;
            case ConfigurationAgreed:
                ExpectDifferences();
                break;
            case PeerMisbehaved misbehaviour
                when Environment.TickCount64 >= _peerFaultsMutedUntil[misbehaviour.Node.Index]:
                _peerFaultsMutedUntil[misbehaviour.Node.Index] =
                    Environment.TickCount64 + PeerFaultIntervalMilliseconds;
                log.Error("peer", $"this node {ComplaintTracker.CreateFinding(misbehaviour, configuration).Text}");
                break;
            case LifeOver over:
                log.Error(
                    over is IncarnationRefused ? "start" : "fence",
                    $"this node {over.Why}; it restarts as a new incarnation");
                IncarnationEnded?.Invoke(over);
                break;
            default:
                LogVotingEvent(raised);
                LogLifecycleEvent(raised);
                break;
        }

        Changed?.Invoke();
    }

    private void LogVotingEvent(Event raised)
    {
        var witness = configuration.Quorum.Disk is null ? "the arbiter" : "the quorum disk";
        switch (raised)
        {
            case VoteWanted wanted:
                log.Notice("quorum", $"view {wanted.View} needs the vote of {witness}");
                break;
            case VoteGranted vote:
                log.Notice("quorum", $"view {vote.View} has the vote of {witness}");
                break;
            case WitnessWarningChanged { Warning: "" }:
                log.Notice("quorum", $"the warning about {witness} is cleared");
                break;
            case WitnessWarningChanged changed:
                log.Warning("quorum", $"this node {changed.Warning}");
                break;
            case ElectorateEstablished { Electorate: var electorate }:
                // An earlier attempt to establish the electorate may name a node that has since been removed.
                var configuredNodes = configuration.AllNodes;
                var voters = JoinNames(electorate.Voters & configuredNodes);
                var tieText = electorate.TieBreaker.IsEmpty
                    ? ""
                    : $"; {JoinNames(electorate.TieBreaker & configuredNodes)} wins a tie";
                var isWitnessEnrolled = electorate.Identity != 0;
                var witnessText = isWitnessEnrolled ? $"; {witness} is enrolled" : "";
                log.Notice("quorum", $"the voters are {voters}" + tieText + witnessText);
                break;
        }
    }

    private void LogLifecycleEvent(Event raised)
    {
        switch (raised)
        {
            case NodeDeparted departed:
                log.Notice("leave", $"{GetName(departed.Node)} runs nothing any more and leaves");
                break;
            case LeaveHeldUp held:
                log.Notice("leave", $"this node {held.Text}");
                break;
            case DiskJudged { Warning: "" }:
                log.Notice("store", "the data directory has space again");
                break;
            case DiskJudged judged:
                log.Warning("store", $"this node {judged.Warning}");
                break;
            case LockObeyed:
                log.Notice("leave", "this node is locked and leaves; 'ocf node unlock' on a member lets it return");
                break;
            case LeavingWithQuorum:
                log.Notice("leave", "the nodes that leave take quorum with them; this node leaves too, so that its "
                    + "watchdog does not reset it, and then waits for them");
                break;
            case Reattached:
                log.Notice("start", "back after a detach: this node adopts the resources that run here");
                break;
            case LeftCluster left:
                _departure = left;
                log.Notice("leave", left.Detaches ? "detached: the resources keep running" : "left the cluster");
                break;
            case GoodbyeSaid when _departure is not null:
                Left?.Invoke(_departure);
                break;
        }
    }

    /// <summary>Logs the result of an agent. Monitors with an expected result are not logged.</summary>
    public void OnAgentRan(Resource resource, AgentAction action, AgentReply reply, TimeSpan duration)
    {
        if (action == AgentAction.Monitor && IsExpectedMonitorResult(reply)) return;
        var text = $"{ToLowerCaseName(action)} {resource.Id}: " + reply.Outcome switch
        {
            AgentOutcome.Exited => $"exit code {reply.ExitCode}",
            AgentOutcome.TimedOut => "out of time, killed",
            AgentOutcome.CouldNotRun => "could not be run by this node",
            _ => "ended by a signal",
        };
        if (reply.Reason != "") text += $": {reply.Reason}";
        var fact = action == AgentAction.Start && AgentVerdict.Exited(reply, code: 0)
            ? new LogFact(LogEvent.ResourceStarted, [resource.Id], duration)
            : null;
        text += $" ({duration.TotalMilliseconds:F0} ms)";
        // An exit code other than 0 need not be a failure for a monitor or a reload. Only the component that requested
        // the action can tell, so these are never logged as errors here.
        if (AgentVerdict.Exited(reply, code: 0) || action is AgentAction.Monitor or AgentAction.Reload)
            log.Notice("resource", text, fact);
        else log.Error("resource", text);
    }

    public void OnPacketsRefused(PacketRefusal refusal) => log.Error("network", _refusalText.Describe(refusal));

    /// <summary>Logs a failure of the <see cref="BootNotesFile"/>.</summary>
    public void OnNotesLost(string reason) => log.Warning("store", reason);

    private static bool IsExpectedMonitorResult(AgentReply reply) =>
        AgentVerdict.IsRunning(reply) || (AgentVerdict.Exited(reply, AgentVerdict.NotRunning) && reply.Reason == "");

    private static string ToLowerCaseName<T>(T value)
        where T : struct, Enum =>
        value.ToString().ToLowerInvariant();

    private void OnFenceBegun(FenceBegun begun) =>
        log.Notice("fence", $"fencing {GetName(begun.Target)}: attempt {begun.Attempt} by {GetName(begun.Executor)}" +
            $" with {begun.Device}", new LogFact(LogEvent.FenceBegun, [GetName(begun.Target)]));

    private void OnFenceEnded(FenceEntry entry)
    {
        var reason = entry.Why == "" ? "" : $"; reason: {entry.Why}";
        var text = $"fencing {GetName(entry.Target)} {ToLowerCaseName(entry.Outcome)}: {entry.Text} (attempt " +
            $"{entry.Attempt}, {entry.Took.TotalMilliseconds:F0} ms){reason}";
        if (entry.Outcome != FenceOutcome.Confirmed) log.Error("fence", text);
        else log.Notice("fence", text, new LogFact(LogEvent.FenceConfirmed, [GetName(entry.Target)], entry.Took));
    }

    private void OnContactsChanged(NodeSet reachable)
    {
        var lost = _loggedReachable - reachable;
        var gained = reachable - _loggedReachable;
        if (!lost.IsEmpty)
            log.Notice(
                "contact", $"lost contact with {JoinNames(lost)}", new LogFact(LogEvent.ContactLost, ListNames(lost)));
        if (!gained.IsEmpty) log.Notice("contact", $"in contact with {JoinNames(gained)}");
        _loggedReachable = reachable;
    }

    private void OnQuorumDecided(QuorumDecided decided)
    {
        if (decided.View.Id != _loggedView)
        {
            _loggedView = decided.View.Id;
            var members = string.Join(", ", decided.View.Members.Select(member => GetName(member.Node)));
            log.Notice(
                "view", $"view {decided.View.Id}: {members}; {GetName(decided.View.Coordinator)} coordinates",
                new LogFact(LogEvent.ViewInstalled, ListNames(decided.View.Nodes)));
        }

        if (decided.View.Level != _loggedLevel)
        {
            _loggedLevel = decided.View.Level;
            log.Notice("view", $"the cluster is at protocol level {_loggedLevel}");
        }

        if (decided.Quorate == _loggedQuorate) return;
        _loggedQuorate = decided.Quorate;
        log.Notice("quorum", decided.Quorate ? "this partition has quorum" : "this partition has no quorum");
    }

    private string GetName(NodeId node) => configuration.NameOf(node);

    private string JoinNames(NodeSet nodes) => string.Join(", ", ListNames(nodes));

    private List<string> ListNames(NodeSet nodes)
    {
        var names = new List<string>();
        foreach (var node in nodes) names.Add(GetName(node));
        return names;
    }
}
