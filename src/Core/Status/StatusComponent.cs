using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Serves the status, the health and the previews of a cluster. It answers local clients from the manager's overview of
/// what runs, and exchanges findings with the same component on the other members.
/// </summary>
internal sealed class StatusComponent(ManagerView view, ClusterOverview overview, ClientCommandHandler commands)
    : IComponent
{
    private readonly StatusRequestHandler _requestHandler = new(view, overview, commands);

    /// <summary>
    /// Whether an event is for this component. That includes a new switchover without a target, because the target is
    /// chosen from a current overview before the manager gets the command. In such a command, <c>Node</c> is empty, and
    /// so is <c>Once</c>, the id by which a retry is recognized.
    /// </summary>
    public static bool HandlesEvent(Event @event) => @event
        is GetStatus or GetHealthFacts or GetDatabases or GetConfiguredCib or PreviewRequest or StatusOverdue
        or WarningsWanted or WarningsReport or FindingsReport
        or OrderGiven { Action: OperatorAction.Switchover, Node: "", Once: "" };

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case HostedRequest request:
                _requestHandler.OnRequest(input.Now, request, effects);
                break;
            case WarningsWanted or WarningsReport or FindingsReport:
                _requestHandler.Exchange.Step(input, effects);
                break;
            case StatusOverdue:
                // The timer only causes a step, after which the overdue requests are answered.
                break;
        }
    }

    /// <summary>Answers the requests that no longer need to wait. Runs after each step of the manager too.</summary>
    public void AfterStep(Instant now, Effects effects) => _requestHandler.AnswerReadyRequests(now, effects);
}
