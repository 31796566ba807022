using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Answers the requests that need to know what every member runs (paper 3.3.2): the status, previews, and a switchover
/// without a candidate. A member other than the coordinator answers only from reports that it requested after the
/// client's request arrived, so the client sees the effect of every completed command.
/// </summary>
/// <remarks>
/// There are two kinds of report. <c>overview</c> gathers the members' resource reports in numbered rounds.
/// <see cref="Exchange"/> fetches their findings, which only a request for health facts needs. A request waits until it
/// has the reports that it needs, or until its timeout.
/// </remarks>
internal sealed class StatusRequestHandler(ManagerView view, ClusterOverview overview, ClientCommandHandler commands)
{
    /// <summary>
    /// The limit of waiting requests. Beyond it, the oldest is answered with the reports that have arrived.
    /// </summary>
    private const int MaxWaitingRequests = 1000;

    private static readonly TimeSpan MaxTimeout = TimeSpan.FromMinutes(1);

    // The requests that wait for reports, oldest first.
    // Round: how many rounds of resource reports had begun when the request arrived. Only a later round may answer it.
    // Arrivals: how many findings reports had been received by then. Only later reports may answer it.
    // Due: the deadline, at which the request is answered with the reports that are there.
    private readonly Queue<(HostedRequest Request, long Round, long Arrivals, Instant Due)> _waiting = new();

    public FindingsExchange Exchange { get; } = new(view);

    /// <summary>Answers a request at once if it needs no other member, and otherwise queues it.</summary>
    public void OnRequest(Instant now, HostedRequest request, Effects effects)
    {
        Invariant.That(_waiting.Count <= MaxWaitingRequests);
        // The configuration and the state of the databases need no reports, and are answered at once.
        if (request is GetConfiguredCib)
        {
            effects.Answer(request.Call, new CibPart(default(Payload)) { Configured = view.Configuration });
            return;
        }

        if (request is GetDatabases)
        {
            var databases = new StatusBuilder(request.Host, view.Configuration, NodeSet.Empty).ReadDatabases();
            Send(request, (HealthFacts.None with { Databases = databases }).Split(), effects);
            return;
        }

        if (TryAnswerLocally(now, request, effects)) return;
        var timeout = GetTimeout(request);
        _waiting.Enqueue((request, overview.RoundCount, Exchange.ArrivalCount, now + timeout));
        // Ask again, because a member that had not yet installed the view ignored the previous query.
        if (overview.IsGathering) overview.RequestReports(effects);
        AnswerReadyRequests(now, effects);
        if (_waiting.Count > 0) effects.After(timeout, new StatusOverdue());
    }

    /// <summary>
    /// Tries to answer a request for selected resources without asking other members. That is impossible if one of the
    /// resources is promoted here, or runs here and is not an anonymous clone, because only the other members could
    /// tell whether it is active twice.
    /// </summary>
    private bool TryAnswerLocally(Instant now, HostedRequest request, Effects effects)
    {
        if (request is not GetStatus { Only.Count: > 0 } selection) return false;
        var localStatus = new StatusBuilder(request.Host, view.Configuration, NodeSet.Empty).Read(selection, now);
        if (localStatus.Resources.Any(each => each.CompetingInstances.Any())) return false;
        Send(request, localStatus.Split(), effects);
        return true;
    }

    private TimeSpan GetTimeout(HostedRequest request)
    {
        // The only command that arrives here is a switchover without a target.
        if (request is OrderGiven) return GetStatus.InteractiveTimeout;
        // Any other request that is not about the status is a preview.
        if (AsStatusRequest(request) is not { Timeout: var requested }) return PreviewRequest.Timeout;
        // If the client has given no timeout, wait for one token.
        if (requested <= TimeSpan.Zero) return view.Configuration.Timing.Token;
        return requested < MaxTimeout ? requested : MaxTimeout;
    }

    /// <summary>
    /// Answers the requests that are complete or overdue, and queries the members on behalf of the rest.
    /// </summary>
    public void AnswerReadyRequests(Instant now, Effects effects)
    {
        for (var remaining = _waiting.Count; remaining > 0; remaining--)
        {
            var waitingRequest = _waiting.Dequeue();
            Invariant.That(waitingRequest.Round <= overview.RoundCount);
            var silentPeers = waitingRequest.Request is GetHealthFacts
                ? Exchange.GetPeersSilentSince(waitingRequest.Arrivals)
                : NodeSet.Empty;
            if (!silentPeers.IsEmpty) Exchange.RequestReports(now, silentPeers, effects);
            var hasAllReports = HasReportsAfter(waitingRequest.Round) && silentPeers.IsEmpty;
            // The oldest requests come first, so they are the ones beyond the limit.
            var isWithinLimit = remaining <= MaxWaitingRequests;
            var keepsWaiting = !hasAllReports && view.Current is not null && now < waitingRequest.Due && isWithinLimit;
            if (keepsWaiting) _waiting.Enqueue(waitingRequest);
            else CompleteRequest(waitingRequest.Request, waitingRequest.Arrivals, now, effects);
        }

        // Begin another round of queries if the newest request still needs one. The head of the view never has to
        // query, because the other members report to it anyway.
        if (_waiting.Count > 0 && !view.IsHead && !overview.IsGathering && !HasReportsAfter(_waiting.Last().Round))
            overview.RequestReports(effects);
    }

    /// <summary>Returns the status request that a request is or includes; null for any other request.</summary>
    private static GetStatus? AsStatusRequest(HostedRequest request) =>
        (request as GetHealthFacts)?.Status ?? request as GetStatus;

    /// <summary>
    /// Whether the reports of all members are complete, and newer than that round. The head of the view is its oldest
    /// member. The others report to it without a query, so its reports are always current.
    /// </summary>
    private bool HasReportsAfter(long round) => overview.HasAllReports && (view.IsHead || overview.RoundCount > round);

    /// <summary>Completes a request that has stopped waiting, using the reports that have arrived.</summary>
    private void CompleteRequest(HostedRequest request, long reportCountAtArrival, Instant now, Effects effects)
    {
        Invariant.That(view.Members.Contains(overview.Reports.Reported));
        if (request is OrderGiven switchover)
        {
            ChooseTargetAndForward(switchover, now, effects);
            return;
        }

        // A request to begin or cancel a database procedure, such as a restore, is committed. If it has nothing to
        // commit, as in a dry run, it is answered as a preview below.
        if ((request as OrderDatabase)?.CreateCommand(view.Configuration) is { } commit)
        {
            effects.Raise(commit);
            return;
        }

        if (AsStatusRequest(request) is not { } status)
        {
            var preview = (PreviewRequest)request;
            Send(request, preview.Answer(view.Configuration), effects);
            return;
        }

        // Send the status, and then the health facts if they were requested. Split divides each into messages.
        var builder = new StatusBuilder(request.Host, view.Configuration, overview.Reports.Reported);
        var facts = request is GetHealthFacts
            ? builder.ReadFacts(Exchange.GetReportsSince(reportCountAtArrival),
                Exchange.GetPeersSilentSince(reportCountAtArrival)).Split()
            : [];
        Send(request, [.. builder.Read(status, now).Split(), .. facts], effects);
    }

    /// <summary>
    /// Chooses the target of a switchover and passes the command on. The choice is made only once, so a command that is
    /// repeated in the next view does not switch back.
    /// </summary>
    private void ChooseTargetAndForward(OrderGiven command, Instant now, Effects effects)
    {
        // A command for an unknown group is passed on unchanged.
        if (view.Configuration.FindGroup(command.Subject) >= 0)
        {
            if (overview.CurrentSituation is not { } situation)
            {
                effects.Answer(
                    command.Call, new OrderAnswered(OperatorOutcome.Refused, $"a candidate is {Previewed.NotKnown}"));
                return;
            }

            var decisions = command.Host.Stack.Of<IManager>().Decisions;
            var node = new SwitchoverValidator(situation, decisions, command.Action, command.Subject).ChooseCandidate();
            command = command with { Node = view.Configuration.NameOf(node) };
        }

        commands.OnClientCommand(now, command, effects);
    }

    private static void Send(HostedRequest request, IReadOnlyList<ClientAnswer> parts, Effects effects)
    {
        for (var i = 0; i < parts.Count; i++) effects.Answer(request.Call, parts[i], isLast: i == parts.Count - 1);
    }
}
