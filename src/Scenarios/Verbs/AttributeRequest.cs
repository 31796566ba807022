using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Sends one change of a node attribute or ticket and reports its outcome. Creating it cancels the retries of earlier
/// changes to the same attribute or ticket.
/// </summary>
/// <param name="command">The command's text, for the timeline.</param>
internal sealed class AttributeRequest(IScenarioHost host, string command, SetAttribute request)
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    // RecordChangeRequest makes this the newest change of its attribute or ticket. The function that it returns gives
    // false once a later change has superseded this one.
    private readonly Func<bool> _isNewest = host.Injector.OperatorIntent.RecordChangeRequest(request.Name.Key);
    private Told? _lastReported;

    public void SendOnce(NodeId node)
    {
        if (host.CheckReachable(node, command))
            host.Injector.SendRequest(node, request, answer => Report(node, answer));
    }

    /// <summary>
    /// Sends the request to a node with quorum, and retries until it is committed, rejected as invalid, or superseded.
    /// </summary>
    /// <param name="preferredNode">The preferred node, which is used whenever it is up.</param>
    public void SendUntilCommitted(NodeId? preferredNode = null)
    {
        if (!_isNewest()) return;
        var recipient = preferredNode is { } preferred && host.Facts.IsUp(preferred)
            ? preferred
            : host.FindQuorateNode(_ => true);
        if (recipient is not { } node)
        {
            Report(CommandTimelineEntries.WaitingForQuorum(command));
            host.Schedule(RetryDelay, () => SendUntilCommitted(preferredNode));
            return;
        }

        host.Injector.SendRequest(node, request, answer =>
        {
            Report(node, answer);
            if (answer is AttributeSet { Outcome: StateOutcome.Done or StateOutcome.Invalid }) return;
            host.Schedule(RetryDelay, () => SendUntilCommitted(preferredNode));
        });
    }

    private void Report(NodeId node, ClientAnswer? answer)
    {
        var name = host.Cluster.NameOf(node);
        Report((answer as AttributeSet)?.Outcome switch
        {
            StateOutcome.Done => null,
            null => CommandTimelineEntries.InDoubt(command, $"{name} ended before it answered"),
            StateOutcome.Unknown => CommandTimelineEntries.InDoubt(command, $"{name} could not commit it in time"),
            StateOutcome.Unavailable when request.Name.Owner == name =>
                CommandTimelineEntries.InDoubt(command, $"{name} keeps it until it can be committed"),
            StateOutcome.Unavailable => CommandTimelineEntries.NoEffect(command, $"{name} reaches no quorum"),
            var other => CommandTimelineEntries.NoEffect(command, $"{name} answers '{other}'"),
        });
    }

    /// <summary>Adds an outcome to the timeline, unless it is null (success) or repeats the last one.</summary>
    private void Report(Told? response)
    {
        if (response is null || response == _lastReported) return;
        _lastReported = response;
        host.Report(node: null, response);
    }
}
