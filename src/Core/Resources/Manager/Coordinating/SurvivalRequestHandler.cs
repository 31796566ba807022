using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Answers a client's <see cref="GetSurvival"/> request: would the services survive the failure of each node? The
/// coordinator computes one result for each member, in a <see cref="SurvivalSurvey"/>. This class copies that survey
/// and answers from the copy, so that all members give the same answer.
/// </summary>
/// <remarks>
/// A "request" comes from a client, and a "query" goes to the coordinator.
/// <list type="number">
/// <item>A request is queued. While any request waits, this node sends queries, one at a time.</item>
/// <item>A query names the survey that this node is copying, and how many of its results have arrived.</item>
/// <item>The coordinator's report names the survey that is valid now, and has at most one further result.</item>
/// <item>A request is answered once the copy is complete and a query sent after the request has been answered.</item>
/// </list>
/// </remarks>
internal sealed class SurvivalRequestHandler(ManagerView view)
{
    /// <summary>If more requests wait, the oldest is answered as if it had timed out.</summary>
    private const int MaxPendingRequests = 1000;

    private static readonly TimeSpan MaxTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MinPollInterval = TimeSpan.FromMilliseconds(5);

    // The unanswered requests, each with the number of the last query sent before it arrived, and with its deadline.
    private readonly Queue<(ClientCall Call, long PrecedingQuery, Instant Deadline)> _pendingRequests = new();

    // The copy of the survey. Each report from the coordinator adds at most one node's result.
    private readonly List<NodeSurvival> _results = [];
    private SurvivalReport _lastReport = new(ViewId.None, Number: 0, Survey: 0, WhyUnknown: "", Next: null);
    private long _lastQueryNumber;

    // No further query is sent before this time; null if one may be sent at once.
    private Instant? _nextQueryAt;

    /// <summary>Why this node cannot ask the coordinator for a survey; null if it can.</summary>
    private string? UnavailableReason => view switch
    {
        { Current: null } => "this node is not a member yet",
        { MayAct: false } => "this partition has no quorum",
        { Current.Level: < FeatureLevel.Survival } => "not all nodes have been upgraded",
        _ => null,
    };

    /// <summary>Whether the copy has a result for every member, or the coordinator has said why it has none.</summary>
    private bool IsComplete => _lastReport.WhyUnknown != "" || _results.Count == view.Members.Count;

    public void Step(in Input input, Effects effects)
    {
        // A copy from an earlier view is worthless.
        if (_lastReport.View != view.Id)
        {
            _lastReport = new(view.Id, Number: 0, Survey: 0, WhyUnknown: "", Next: null);
            _nextQueryAt = null;
            _results.Clear();
        }

        switch (input.Event)
        {
            case GetSurvival request:
                OnGetSurvival(input.Now, request, effects);
                break;
            case SurvivalReport report
                when report.Number == _lastQueryNumber && view.IsFromCoordinator(input.From, report.View):
                OnReport(report, effects);
                break;
            case SurvivalPollDue due when due.Number == _lastQueryNumber:
                _nextQueryAt = null;
                break;
        }

        AnswerPendingRequests(input.Now, effects);
        var isTooEarlyToQuery = _nextQueryAt is { } until && input.Now < until;
        if (_pendingRequests.Count == 0 || isTooEarlyToQuery) return;

        // Send the next query. If no report arrives within the token timeout, another query may follow.
        _nextQueryAt = input.Now + view.Configuration.Timing.Token;
        _lastQueryNumber++;
        effects.Send(
            view.Coordinator, new SurvivalWanted(view.Id, _lastQueryNumber, _lastReport.Survey, _results.Count));
    }

    private void OnGetSurvival(Instant now, GetSurvival request, Effects effects)
    {
        var timeout = request.Timeout < MaxTimeout ? request.Timeout : MaxTimeout;
        if (timeout <= TimeSpan.Zero) timeout = view.Configuration.Timing.Token;
        _pendingRequests.Enqueue((request.Call, _lastQueryNumber, now + timeout));
        // The timer has no handler of its own. It only makes Step run, which then answers the overdue request.
        effects.After(timeout, new SurvivalOverdue());
    }

    private void OnReport(SurvivalReport report, Effects effects)
    {
        // Start the copy over if the coordinator has begun another survey, or can make none.
        if (report.Survey != _lastReport.Survey || report.WhyUnknown != "") _results.Clear();
        if (report.Next is { } next) _results.Add(next);
        _lastReport = report;
        // Query again at once after progress. Otherwise give the coordinator time to compute the next result.
        if (report.Next is not null || IsComplete) _nextQueryAt = null;
        else effects.After(MinPollInterval + SurvivalSurvey.GetPauseBetweenSteps(view.Configuration),
            new SurvivalPollDue(_lastQueryNumber));
    }

    private void AnswerPendingRequests(Instant now, Effects effects)
    {
        // Visit each request once, the oldest first. A request that goes on waiting is enqueued again.
        for (var remaining = _pendingRequests.Count; remaining > 0; remaining--)
        {
            var request = _pendingRequests.Dequeue();
            // The copy is valid for a request only if the coordinator has answered a query sent after that request.
            var isConfirmed = _lastReport.Number > request.PrecedingQuery;
            var isQueueOverfull = remaining > MaxPendingRequests;
            var mayKeepWaiting = now < request.Deadline && !isQueueOverfull;
            if (UnavailableReason is { } why) SendResults(request.Call, knownCount: 0, why, effects);
            else if (isConfirmed && IsComplete)
                SendResults(request.Call, _results.Count, _lastReport.WhyUnknown, effects);
            else if (mayKeepWaiting) _pendingRequests.Enqueue(request);
            else if (isConfirmed)
                SendResults(request.Call, _results.Count, "it is still being computed; ask again", effects);
            else SendResults(request.Call, knownCount: 0, "the coordinator has not answered in time", effects);
        }
    }

    /// <summary>
    /// Sends one answer for each member. The members after the first <paramref name="knownCount"/> are reported as
    /// unknown.
    /// </summary>
    private void SendResults(ClientCall call, int knownCount, string unknownReason, Effects effects)
    {
        var names = (view.Members + view.Self).Select(view.Configuration.NameOf);
        for (var i = 0; i < names.Length; i++)
        {
            var result = i < knownCount ? _results[i] : NodeSurvival.Unknown(names[i], unknownReason);
            effects.Answer(call, new SurvivalTold(result), isLast: i == names.Length - 1);
        }
    }
}
