using System.Runtime.CompilerServices;
using System.Text;
using System.Threading.Channels;
using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Executes the JSON-line requests of the control socket, which the released command line and the lab send. Each is
/// translated into a typed request of the binary client protocol, and its answer is translated back. The JSON protocol
/// exists only for compatibility, so add nothing to it.
/// </summary>
internal sealed class ControlCommands
{
    private const int DefaultTimeoutSeconds = 60;

    /// <summary>
    /// Changes within this interval are reported together, so that a busy node does not flood its watchers.
    /// </summary>
    private static readonly TimeSpan CoalescingInterval = TimeSpan.FromMilliseconds(5);

    /// <summary>The answer when the node cannot tell the result of a request.</summary>
    private static readonly ControlAnswer UnknownOutcome = new(Previewed.NotKnown, Outcome: OperatorOutcome.Unknown);

    private readonly RealNode _node;
    private readonly NodeEvents _events;
    private readonly Func<string, ClusterConfiguration?> _parseChange;
    private readonly Func<NextConfiguration> _getRunningConfiguration;

    /// <param name="running">The cluster file that the node runs.</param>
    /// <param name="parseChange">Returns the cluster of a stored change, or null if the change is invalid.</param>
    public ControlCommands(
        RealNode node, NodeEvents events, Func<NextConfiguration> running,
        Func<string, ClusterConfiguration?> parseChange)
    {
        _parseChange = parseChange;
        _node = node;
        _getRunningConfiguration = running;
        _events = events;
    }

    /// <summary>
    /// Executes a request, whose field <c>Do</c> is its verb. A verb that begins with "foresee" only previews its
    /// effect. The JSON fields are reused: for a ticket or an attribute, <c>Resource</c> is its name and <c>Command</c>
    /// is its new value.
    /// </summary>
    /// <param name="caller">The description of the client's user.</param>
    public Task<ControlAnswer> ExecuteAsync(ControlRequest request, string caller) => request.Do switch
    {
        "status" => ReportStatusAsync(request),
        "configuration" => Task.FromResult(ReportConfiguration()),
        "without-key" or "without-former-key" => FindWithoutKeyAsync(isPrevious: request.Do != "without-key"),
        "cib" => ReportCibAsync(),
        "foresee-ticket" => PreviewAsync(
            new PreviewAttribute(AttributeName.Ticket(request.Resource ?? "").Key, request.Command)),
        "foresee-loss" => PreviewAsync(new PreviewLoss(request.Node ?? "")),
        "foresee-attribute" => PreviewAsync(new PreviewAttribute(request.Resource ?? "", request.Command)),
        "foresee-change" or "reloadable" => PreviewChangeAsync(request),
        "tell" => Task.FromResult(PostEncodedCommand(request.Message ?? [], caller)),
        _ => HandleOperatorCommandAsync(request, caller),
    };

    /// <summary>Yields the node's status at once, and again after every change.</summary>
    public async IAsyncEnumerable<NodeStatus> WatchAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        // One pending notification is enough, because the status is read afterwards.
        var changes = System.Threading.Channels.Channel.CreateBounded<bool>(
            new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });
        void OnChanged() => changes.Writer.TryWrite(true);
        OnChanged();
        _events.Changed += OnChanged;
        try
        {
            while (true)
            {
                await changes.Reader.ReadAsync(cancellation).ConfigureAwait(false);
                var status = await _node.ReadStatusAsync().WaitAsync(cancellation).ConfigureAwait(false);
                yield return LegacyStatusTranslator.Translate(status, _node);
                await Task.Delay(CoalescingInterval, cancellation).ConfigureAwait(false);
            }
        }
        finally
        {
            _events.Changed -= OnChanged;
        }
    }

    /// <summary>Answers with the configuration that the node runs.</summary>
    private ControlAnswer ReportConfiguration()
    {
        var running = _getRunningConfiguration();
        return new ControlAnswer(Configuration: new RunningConfiguration(running.Agreed.Number, running.File));
    }

    /// <summary>
    /// Passes an encoded command to the component that accepts it. An empty answer means success, and one with a text
    /// is an error.
    /// </summary>
    private ControlAnswer PostEncodedCommand(byte[] bytes, string caller)
    {
        var command = _node.Codec.DecodeMessage(bytes);
        if (command is null || !_node.Stack.Kinds.Any(kind => kind.Commands.Contains(command.GetType())))
            return new ControlAnswer("no component of this node takes that from a client");
        if (command is ClientRequest request)
        {
            // Nobody waits for the result.
            _node.Pump.PostCommand(request with { Caller = caller });
            return new ControlAnswer();
        }

        return _node.Pump.PostMessage(_node.Self, command)
            ? new ControlAnswer()
            : new ControlAnswer("this node is overloaded; try again");
    }

    /// <summary>Runs or previews an operator's command, such as standby or move.</summary>
    private Task<ControlAnswer> HandleOperatorCommandAsync(ControlRequest request, string caller)
    {
        var isPreview = request.Do == "foresee";
        // "foresee" (preview) and "for-a-time" (with a lifetime) wrap another verb, which is in the field Command.
        var verb = isPreview || request.Do == "for-a-time" ? request.Command : request.Do;
        if (OperatorActionKind.All.FirstOrDefault(each => each.Word == verb) is not { } kind)
        {
            var verbs = string.Join(", ", OperatorActionKind.All.Select(each => each.Word));
            return Refuse($"no '{verb}' here, but status, watch, configuration, tell, foresee, {verbs}");
        }

        // The typed request uses an empty node and a zero lifetime for "not given", so it cannot carry these values.
        if (request.Node == "" || request.Lifetime == 0) return Refuse("a node has a name, and a lifetime is not zero");
        var node = request.Node ?? "";
        var resourceId = request.Resource ?? "";
        if (isPreview) return PreviewAsync(new PreviewCommand(kind.Action, node, resourceId));
        var timeout = TimeSpan.FromSeconds(request.Seconds ?? DefaultTimeoutSeconds);
        var lifetime = TimeSpan.FromSeconds(request.Lifetime ?? 0);
        // Clients of this protocol expect a move to stay in force even if it cannot happen now, as a forced one does.
        var isForced = request.Force || kind.Action == OperatorAction.Move;
        // This protocol cannot name an incarnation ("life"), so a leave applies to whichever one is running.
        var command = new OrderGiven(
            kind.Action, node, resourceId, timeout, IsToBeCarriedOut: !request.NoWait,
            Lifetime: lifetime, IsForAnyLife: true, IsForced: isForced)
        {
            Caller = caller,
        };
        return SubmitCommandAsync(command);
    }

    /// <summary>Submits an operator's command, and translates its answer.</summary>
    private async Task<ControlAnswer> SubmitCommandAsync(OrderGiven command)
    {
        var answers = await _node.Clients.CallAsync<OrderAnswered>(command).ConfigureAwait(false);
        var answer = answers[0];
        if (answer.Outcome != OperatorOutcome.Done)
            return new ControlAnswer(answer.Why, Outcome: answer.IsNotFound ? null : answer.Outcome);
        var done = new ControlAnswer(Outcome: answer.Outcome, WasSoAlready: answer.WasSoAlready);
        // If the client has waited for the command to be carried out, also report what it has failed to achieve (its
        // shortfall), such as a resource that still runs on a node in standby. A leave is not checked.
        if (!command.IsToBeCarriedOut || command.Action == OperatorAction.Leave) return done;
        var status = await GetStatusAsync().ConfigureAwait(false);
        return done with { Shortfall = status.ShortfallOf(command) };
    }

    private async Task<ControlAnswer> PreviewAsync(PreviewRequest request)
    {
        var parts = await _node.Clients.CallAsync<Previewed>(request).ConfigureAwait(false);
        return parts[0].Outcome switch
        {
            OperatorOutcome.Done => new(Steps: [.. parts.SelectMany(part => part.Steps).Select(step => $"{step}")]),
            OperatorOutcome.Refused => new(parts[0].Why),
            _ => UnknownOutcome,
        };
    }

    /// <summary>Answers with the nodes that do not prove that they hold the current key, or the former one.</summary>
    private async Task<ControlAnswer> FindWithoutKeyAsync(bool isPrevious)
    {
        var names = new List<string>();
        foreach (var node in await _node.Network.FindWithoutKeyAsync(isPrevious).ConfigureAwait(false))
            names.Add(_node.Configuration.NameOf(node));
        return new ControlAnswer(Nodes: names);
    }

    private async Task<ControlAnswer> ReportCibAsync()
    {
        var parts = await _node.Clients.CallAsync<CibPart>(new GetCib()).ConfigureAwait(false);
        byte[] xml = [.. parts.SelectMany(part => part.Xml.Bytes.ToArray())];
        return xml.Length == 0 ? UnknownOutcome : new ControlAnswer(Cib: Encoding.UTF8.GetString(xml));
    }

    /// <summary>Previews a new cluster file: the resources that can reload, or the steps that it would cause.</summary>
    private async Task<ControlAnswer> PreviewChangeAsync(ControlRequest request)
    {
        if (_parseChange(request.Change ?? "") is not { } next) return new ControlAnswer("that is no cluster file");
        if (request.Do == "reloadable")
            return new ControlAnswer(Steps: await _node.FindReloadableAsync(next).ConfigureAwait(false));
        // The answer is not needed. Asking for the status makes the node gather the reports of all members.
        await _node.Clients.CallAsync<StatusTold>(new GetStatus(IsDetailed: false, PreviewRequest.Timeout))
            .ConfigureAwait(false);
        var date = DateTimeOffset.UtcNow.ToUnixTimeSeconds();
        return await _node.AskAsync(stack =>
        {
            var attributes = stack.Of<IAttributes>().All;
            var groupsToStop = request.Stopped ?? [];
            var preview = stack.Of<IManager>().Foresee(next, attributes, date, groupsToStop);
            if (preview is not { } change) return UnknownOutcome;
            // The steps before the change refer to the current configuration, and those after it to the next one.
            var steps = change.Before.Select(step => PreviewStep.Of(step, _node.Configuration))
                .Concat(change.After.Select(step => PreviewStep.Of(step, next)));
            return new ControlAnswer(Steps: [.. steps.Select(step => $"{step}")]);
        }).ConfigureAwait(false);
    }

    private async Task<ControlAnswer> ReportStatusAsync(ControlRequest request)
    {
        if (request is { Resource: not null, Node: { } node } && _node.Configuration.FindNode(node) is null)
            return new ControlAnswer($"there is no node '{node}'");
        if (request.Resource is { } resourceId && _node.Configuration.FindGroupWith(resourceId) < 0)
            return new ControlAnswer($"there is no resource or group '{resourceId}'");
        var status = await GetStatusAsync(request.Resource ?? "").ConfigureAwait(false);
        return new ControlAnswer(Status: LegacyStatusTranslator.Translate(status, _node));
    }

    /// <param name="explained">The resource whose placement the status explains; empty for none.</param>
    private async Task<StatusTold> GetStatusAsync(string explained = "")
    {
        var request = new GetStatus(IsDetailed: true, GetStatus.InteractiveTimeout, explained);
        var parts = await _node.Clients.CallAsync<StatusTold>(request).ConfigureAwait(false);
        return StatusTold.Join(parts);
    }

    private static Task<ControlAnswer> Refuse(string why) => Task.FromResult(new ControlAnswer(why));
}
