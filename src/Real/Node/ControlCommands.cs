using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>What local clients can ask of a node.</summary>
internal sealed class ControlCommands
{
    private const int UsualSeconds = 60;

    /// <summary>Changes within this time are told together, so that a busy node does not drown its watchers.</summary>
    private static readonly TimeSpan Gathering = TimeSpan.FromMilliseconds(5);

    /// <summary>How long a status waits for what the other members run.</summary>
    private static readonly TimeSpan MembersPatience = TimeSpan.FromSeconds(1);

    /// <summary>A plan needs the answers of all members, so it waits nearly as long as its client does.</summary>
    private static readonly TimeSpan PlanPatience = TimeSpan.FromSeconds(8);

    private readonly RealNode _node;
    private readonly NodeEvents _events;
    private readonly Func<byte[], string, NodeSettings> _read;
    private readonly Func<NextConfiguration> _running;
    private readonly StatusWriter _status;
    private readonly ForeseenSteps _foreseen;
    private readonly ConcurrentDictionary<OperatorCommand, TaskCompletionSource<OperatorAnswer>> _asked =
        new(ReferenceEqualityComparer.Instance);

    /// <param name="running">The cluster file that the node runs.</param>
    /// <param name="read">Reads another cluster file.</param>
    public ControlCommands(
        RealNode node, NodeEvents events, Func<NextConfiguration> running, Func<byte[], string, NodeSettings> read)
    {
        _read = read;
        _node = node;
        _running = running;
        _events = events;
        _status = new StatusWriter(node);
        _foreseen = new ForeseenSteps(node, () => GatherPictureAsync(PlanPatience));
        events.Answered += answer =>
        {
            if (_asked.TryRemove(answer.Command, out var client)) client.SetResult(answer);
        };
    }

    /// <inheritdoc cref="NodeProcessOptions.WriteCib"/>
    public Func<Resources.Scheduling.SchedulerInput, string>? WriteCib { get; init; }

    /// <summary>Waits for a socket as that of a program is waited for.</summary>
    public WatchedSocket Watch(Socket client, CancellationToken ending) => new(_node.Pump.Poller, client, ending);

    /// <summary>Takes over a connection on which a program talks in frames, not in lines.</summary>
    public Task ServeProgramAsync(
        Socket program, ClientAccess? access, Action<ProgramCalls> onAsked, CancellationToken stopping) =>
        _node.Clients.ServeAsync(program, access, onAsked, stopping);

    public Task<ControlAnswer> DoAsync(ControlRequest request) => request.Do switch
    {
        "status" when request.Resource is { } id => ExplainAsync(id, request),
        "status" => TellStatusAsync(),
        "configuration" => Task.FromResult(Tell(_running())),
        "without-key" or "without-former-key" => FindWithoutKeyAsync(request.Do != "without-key"),
        "cib" when WriteCib is not null => TellCibAsync(),
        "foresee-ticket" => _foreseen.OfTicketAsync(request.Resource ?? "", request.Command),
        "foresee-loss" => _foreseen.OfLossAsync(request.Node ?? ""),
        "foresee-attribute" => _foreseen.OfAttributeAsync(request.Resource ?? "", request.Command),
        "foresee-change" or "reloadable" => JudgeChangeAsync(request),
        "tell" => Task.FromResult(Tell(request.Message ?? [])),
        _ => OperateAsync(request),
    };

    public async IAsyncEnumerable<NodeStatus> WatchAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        // One change that waits is enough: the status is taken after it.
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
                yield return await TakeStatusAsync(isAsked: false).WaitAsync(cancellation).ConfigureAwait(false);
                await Task.Delay(Gathering, cancellation).ConfigureAwait(false);
            }
        }
        finally
        {
            _events.Changed -= OnChanged;
        }
    }

    /// <summary>A clean stop of this node, which no program can veto. It overtakes no release of a lock.</summary>
    public void Leave(TimeSpan patience) => _node.Pump.PostAsked(
        new OperatorCommand(OperatorAction.Leave, _node.Self, 0) { IsForced = true, Patience = patience });

    private static ControlAnswer Tell(NextConfiguration running) =>
        new(Configuration: new RunningConfiguration(running.Agreed.Number, running.File));

    private ControlAnswer Tell(byte[] bytes)
    {
        var command = _node.Codec.DecodeMessage(bytes);
        if (command is null || !_node.Stack.Kinds.Any(kind => kind.Commands.Contains(command.GetType())))
            return new ControlAnswer("no component of this node takes that from a client");
        if (command is ClientRequest request)
        {
            // Nobody waits for what becomes of it.
            _node.Pump.PostCommand(request);
            return new ControlAnswer();
        }

        return _node.Pump.PostMessage(_node.Self, command)
            ? new ControlAnswer()
            : new ControlAnswer("this node has more to do than it can take up; try again");
    }

    private Task<ControlAnswer> OperateAsync(ControlRequest request)
    {
        var isForeseen = request.Do == "foresee";
        var word = isForeseen || request.Do == "for-a-time" ? request.Command : request.Do;
        if (OperatorActionKind.All.FirstOrDefault(each => each.Word == word) is not { } kind)
        {
            var words = string.Join(", ", OperatorActionKind.All.Select(each => each.Word));
            return Refuse($"no '{word}' here, but status, watch, configuration, tell, foresee, {words}");
        }

        if (request.Lifetime is { } lifetime && (lifetime < 1 || !kind.HasLifetime))
            return Refuse("only a move or a ban has a lifetime, and that is a second or more");
        if (FindNode(request) is not { } found) return Refuse($"there is no node '{request.Node}'");
        var id = request.Resource ?? "";
        var subject = ForeseenSteps.IndexOf(kind, id, _node.Configuration);
        var what = kind.Subject == OperatorSubject.Resource ? "resource" : "resource or group";
        if (subject < 0 && _node.Configuration.InstancesOf(id) is [var first, ..] instances)
            return isForeseen || kind.Action == OperatorAction.Move
                ? Refuse($"'{id}' has several instances; name one, such as '{first.Id}'")
                : AskForEachAsync(kind, found, instances, request);
        if (subject < 0) return Refuse($"there is no {what} '{id}'");
        return isForeseen
            ? _foreseen.OfOrderAsync(kind, found, id)
            : AskAsync(kind.Action, found, subject, request);
    }

    /// <summary>Gives the order for each instance of a globally unique clone or a bundle.</summary>
    private async Task<ControlAnswer> AskForEachAsync(
        OperatorActionKind kind, NodeId target, IReadOnlyList<ResourceGroup> instances, ControlRequest request)
    {
        var subjects = instances.SelectMany(group => kind.Subject == OperatorSubject.Resource
            ? group.Members.Select(member => (member.Index, member.Id))
            : [(group.Index, group.Id)]);
        var answers = new List<ControlAnswer>();
        foreach (var some in subjects.Chunk(OperatorCommand.MaxWaiting / 2))
            answers.AddRange(await Task.WhenAll(some.Select(
                each => AskAsync(kind.Action, target, each.Index, request with { Resource = each.Id })))
                .ConfigureAwait(false));
        var failed = answers.Find(each => each.Outcome != OperatorOutcome.Done);
        var done = answers.Find(each => each.Shortfall is not null) ?? answers[0];
        if (failed is null) return done with { WasSoAlready = answers.TrueForAll(each => each.WasSoAlready) };
        // "Refused" would say that nothing has changed.
        return answers.TrueForAll(each => each.Outcome == failed.Outcome)
            ? failed
            : failed with { Outcome = OperatorOutcome.Unknown };
    }

    private async Task<ControlAnswer> FindWithoutKeyAsync(bool isFormer)
    {
        var names = new List<string>();
        foreach (var node in await _node.Network.FindWithoutKeyAsync(isFormer).ConfigureAwait(false))
            names.Add(_node.Configuration.NameOf(node));
        return new ControlAnswer(Nodes: names);
    }

    private async Task<ControlAnswer> TellCibAsync()
    {
        await GatherPictureAsync(PlanPatience).ConfigureAwait(false);
        var input = await _node.AskAsync(stack => stack.Of<IManager>().Description).ConfigureAwait(false);
        return input is null ? ForeseenSteps.Foretell(null) : new ControlAnswer(Cib: WriteCib?.Invoke(input));
    }

    private async Task<ControlAnswer> JudgeChangeAsync(ControlRequest request)
    {
        if (ConfigurationChange.Parse(request.Change ?? "") is not { } parsed
            || _read(parsed.File, "").Cluster is not { } next)
            return new ControlAnswer("that is no cluster file");
        return request.Do == "reloadable"
            ? new ControlAnswer(Steps: await _node.FindReloadableAsync(next).ConfigureAwait(false))
            : await _foreseen.OfChangeAsync(next, request.Stopped ?? []).ConfigureAwait(false);
    }

    private Task<ControlAnswer> ExplainAsync(string id, ControlRequest request)
    {
        if (FindNode(request) is null) return Refuse($"there is no node '{request.Node}'");
        return _node.Configuration.FindGroupWith(id) < 0
            ? Refuse($"there is no resource or group '{id}'")
            : TellStatusAsync(id);
    }

    /// <summary>Of the whole cluster, or of this node alone if another member does not answer soon.</summary>
    /// <param name="explained">The group whose places are to be explained; null for none.</param>
    private async Task<ControlAnswer> TellStatusAsync(string? explained = null)
    {
        await GatherPictureAsync(MembersPatience).ConfigureAwait(false);
        return new ControlAnswer(Status: await TakeStatusAsync(isAsked: true, explained).ConfigureAwait(false));
    }

    /// <summary>Asks the members what they run, and waits for them, but not for long.</summary>
    private async Task GatherPictureAsync(TimeSpan patience)
    {
        var taken = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        void OnTaken() => taken.TrySetResult();
        _events.PictureTaken += OnTaken;
        _node.Pump.PostCommand(new ClusterPictureWanted());
        await Task.WhenAny(taken.Task, Task.Delay(patience)).ConfigureAwait(false);
        _events.PictureTaken -= OnTaken;
    }

    private Task<NodeStatus> TakeStatusAsync(bool isAsked, string? explained = null) =>
        _node.AskAsync(stack => _status.Take(stack, isAsked, explained));

    /// <summary>This node, if the client names none.</summary>
    private NodeId? FindNode(ControlRequest request) =>
        request.Node is null ? _node.Self : _node.Configuration.FindNode(request.Node);

    private static Task<ControlAnswer> Refuse(string why) => Task.FromResult(new ControlAnswer(why));

    private async Task<ControlAnswer> AskAsync(
        OperatorAction action, NodeId target, int subject, ControlRequest request)
    {
        var seconds = request.Seconds ?? UsualSeconds;
        if (seconds is < 1 or > ControlRequest.MaxSeconds)
            return new ControlAnswer($"an answer can take 1 to {ControlRequest.MaxSeconds} seconds");
        var command = new OperatorCommand(action, target, subject)
        {
            Subject = request.Resource,
            Patience = TimeSpan.FromSeconds(seconds),
            IsToBeCarriedOut = !request.NoWait,
            IsForced = request.Force,
            Until = DateTimeOffset.UtcNow.ToUnixTimeSeconds() + request.Lifetime ?? 0,
        };
        var client = new TaskCompletionSource<OperatorAnswer>(TaskCreationOptions.RunContinuationsAsynchronously);
        _asked[command] = client;
        _node.Pump.PostCommand(command);
        var answer = await client.Task.ConfigureAwait(false);
        if (answer.Outcome != OperatorOutcome.Done)
            return new ControlAnswer(answer.Why == "" ? null : answer.Why, Outcome: answer.Outcome);

        var done = new ControlAnswer(Outcome: answer.Outcome, WasSoAlready: answer.WasSoAlready);
        // A node that has left may be gone, and has nothing that could fall short.
        if (request.NoWait || action == OperatorAction.Leave || _events.HasLeft) return done;
        var status = (await TellStatusAsync().ConfigureAwait(false)).Status;
        return done with { Shortfall = status?.ShortfallOf(request) };
    }
}
