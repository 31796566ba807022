using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>Answers clients' questions about quorum (paper 4.2.4), also where a plug-in decides it.</summary>
internal sealed class QuorumWatch : IComponent
{
    public static ComponentKind Kind { get; } = new("quorum-watch", "local", Family: 43)
    {
        Create = _ => new QuorumWatch(),
        Messages = [GetQuorum.Wire, QuorumReport.Wire],
        Hears = [typeof(QuorumDecided)],
    };

    private QuorumDecided? _lastDecision;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case QuorumDecided decided:
                _lastDecision = decided;
                break;
            case GetQuorum request:
                effects.Answer(request.Call, new QuorumReportBuilder(request.Host.Stack, _lastDecision).Build());
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }
    }
}
