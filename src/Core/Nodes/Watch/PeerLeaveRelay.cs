using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Notifies local clients of the steps in which other members leave, and replies on behalf of all these clients (paper
/// 4.2.3). Both ends resend their whole state in each view, so a message lost in a view change does not matter.
/// </summary>
/// <remarks>
/// A leaving peer's <see cref="LeaveWatch"/> sends <c>LeaveProgress</c> for each step: <c>Validate</c> asks whether it
/// may leave, and <c>Start</c> asks the clients to finish their work. This class passes the step on to each client,
/// collects the replies, and answers with <c>LeaveWatched</c>. The leave ends as <c>Completed</c> or <c>Aborted</c>.
/// </remarks>
internal sealed class PeerLeaveRelay(ComponentContext node, View? view)
{
    // While at least this many clients have yet to reply, replies are not reported to the peer; see MarkFinished.
    private const int PendingClientsReportThreshold = 10;

    // The name of each client, by the call with which it watches.
    private readonly SortedDictionary<ClientCall, string> _clients = [];

    // The leave step that each peer is currently in.
    private readonly SortedDictionary<NodeId, OpenStep> _openSteps = [];

    // The number of the last step sent to the local clients. The steps of all peers share this sequence.
    private ulong _lastStepNumber;

    /// <summary>
    /// The other members; none if this node is not in the view, or the view's protocol level lacks leave watches.
    /// </summary>
    private NodeSet Peers => view is { Level: >= FeatureLevel.LeaveWatches } && view.Contains(node.Self)
        ? view.Nodes - node.Self
        : NodeSet.Empty;

    public void AddClient(WatchLeave watch, Effects effects)
    {
        Invariant.That(watch.OfAllMembers);
        _clients.Add(watch.Call, watch.Program);
        foreach (var step in _openSteps.Values)
        {
            step.PendingClients.Add(watch.Call);
            effects.Answer(watch.Call, step.Notification, isLast: false);
        }

        // Peers need to learn only that the first client has begun to watch.
        if (_clients.Count == 1) ReportToPeers(Peers, effects);
    }

    public void RemoveClient(ClientCall call, Effects effects)
    {
        if (!_clients.Remove(call)) return;
        if (_clients.Count == 0)
        {
            // No step is left for the loop below. The peers learn that no client watches here any more.
            _openSteps.Clear();
            ReportToPeers(Peers, effects);
        }

        foreach (var (peer, step) in _openSteps) MarkFinished(peer, step, call, effects);
        Invariant.That(_openSteps.Values.All(step => step.PendingClients.Count <= _clients.Count));
    }

    /// <summary>Handles a local client's reply to a peer's step. The first veto is passed on at once.</summary>
    public void OnFinished(ClientCall watchCall, FinishLeaveStep finish, Effects effects)
    {
        Invariant.That(finish.Node != "");
        foreach (var (peer, step) in _openSteps)
        {
            if (step.Notification.Number != finish.Number || !step.PendingClients.Contains(watchCall)) continue;
            if (finish.Veto != "" && step is { Notification.Step: LeaveStep.Validate, Veto: null })
            {
                step.Veto = (_clients[watchCall], finish.Veto);
                ReportToPeers(NodeSet.Of(peer), effects);
            }

            MarkFinished(peer, step, watchCall, effects);
        }
    }

    /// <summary>Handles a peer's new step, and passes it on to the local clients.</summary>
    public void OnProgress(NodeId from, LeaveProgress progress, Effects effects)
    {
        Invariant.That(progress.View == view?.Id);
        var previousStep = _openSteps.GetValueOrDefault(from);
        var isAlreadyHandled = previousStep is not null && previousStep.NumberAtPeer >= progress.Number;
        if (_clients.Count == 0 || isAlreadyHandled) return;
        _openSteps.Remove(from);

        // Only Start continues an open step. Any other step means that the peer's previous leave was aborted.
        if (previousStep is not null && progress.Step != LeaveStep.Start)
            NotifyClients(LeaveStep.Aborted, previousStep.Notification.Node, effects);

        // Only these two steps need replies from the clients.
        if (progress.Step is not (LeaveStep.Validate or LeaveStep.Start)) return;
        var notification = NotifyClients(progress.Step, node.Configuration.NameOf(from), effects);
        _openSteps.Add(from, new OpenStep(notification, progress.Number, [.. _clients.Keys]));
        ReportToPeers(NodeSet.Of(from), effects);
    }

    /// <summary>
    /// Ends the steps of departed peers. A leave counts as completed only if it had reached <c>Start</c>.
    /// </summary>
    /// <param name="departed">The members of the last view whose incarnations are not in the next.</param>
    public void OnView(View next, NodeSet departed, Effects effects)
    {
        view = next;
        foreach (var peer in departed)
        {
            if (!_openSteps.Remove(peer, out var step)) continue;
            var last = step.Notification;
            NotifyClients(last.Step == LeaveStep.Start ? LeaveStep.Completed : LeaveStep.Aborted, last.Node, effects);
        }
        Invariant.That(_openSteps.Keys.All(next.Contains));
        ReportToPeers(Peers, effects);
    }

    /// <summary>
    /// Records that a client has finished a step. Only the last few replies are reported to the peer, because a report
    /// for each of many clients would flood the link.
    /// </summary>
    private void MarkFinished(NodeId peer, OpenStep step, ClientCall watchCall, Effects effects)
    {
        Invariant.That(_clients.Count > 0);
        if (step.PendingClients.Remove(watchCall) && step.PendingClients.Count < PendingClientsReportThreshold)
            ReportToPeers(NodeSet.Of(peer), effects);
    }

    private LeaveStepTold NotifyClients(LeaveStep step, string peer, Effects effects)
    {
        Invariant.That(peer != "" && step != LeaveStep.Staying);
        _lastStepNumber++;
        var notification = new LeaveStepTold(step, _lastStepNumber, peer);
        foreach (var call in _clients.Keys) effects.Answer(call, notification, isLast: false);
        return notification;
    }

    /// <summary>
    /// Sends each peer the clients' combined reply: a veto, that all have finished, or the name of a pending client.
    /// </summary>
    private void ReportToPeers(NodeSet peers, Effects effects)
    {
        foreach (var peer in peers)
        {
            Invariant.That(view is not null);
            var baseReport = new LeaveWatched(
                view.Id, IsWatched: _clients.Count > 0, Program: _clients.Values.FirstOrDefault(""));

            // In the report, Program names a client that vetoes or has yet to reply. Finished is the peer's number for
            // the step, and is set only once a client has vetoed or all clients have replied.
            var report = _openSteps.GetValueOrDefault(peer) switch
            {
                null => baseReport,
                { Veto: var (client, reason) } step =>
                    baseReport with { Program = client, Finished = step.NumberAtPeer, Veto = reason },
                { PendingClients.Count: 0 } step => baseReport with { Finished = step.NumberAtPeer },
                var step => baseReport with { Program = _clients[step.PendingClients.Min] },
            };
            effects.Send(peer, report);
        }
    }

    /// <summary>A peer's current leave step, with the local clients that have yet to finish it.</summary>
    /// <param name="Notification">What the local clients were sent. It has this node's own step number.</param>
    /// <param name="NumberAtPeer">The peer's number for the same step.</param>
    /// <param name="PendingClients">The clients that have not replied yet.</param>
    private sealed record OpenStep(LeaveStepTold Notification, ulong NumberAtPeer, SortedSet<ClientCall> PendingClients)
    {
        /// <summary>The name of the first client that vetoed, and its reason; null if none has.</summary>
        public (string Program, string Why)? Veto { get; set; }
    }
}
