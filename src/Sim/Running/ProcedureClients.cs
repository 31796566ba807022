using Ocf.Changes;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates operators who send <see cref="RunProcedure"/> as the command line does, never forced. Each asks the
/// members in turn until one decides. The invariant L3 checks the answers against the files and keys on the machines.
/// </summary>
internal sealed class ProcedureClients(World world, ActionScheduler script)
{
    private const int MaxAttempts = 3;
    private const string CancelCommand = "cluster cancel";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);
    private static readonly long RetryDelay = TimeSpan.TicksPerSecond;

    private readonly List<Client> _clients = [];

    // The nodes for which some request may have begun a removal.
    private NodeSet _possiblyRemoved;
    private int _requestCount;

    private FileRecipe NewestRecipe => world.FileRegistry.RecipeOf(world.Files[^1]);

    public void Run(ProcedureKind kind, NodeId node)
    {
        world.Operators.HasSentAny = true;
        _clients.Add(new Client(kind, node));
        Send(_clients[^1]);
    }

    /// <returns>False if no client runs.</returns>
    public bool Kill()
    {
        var running = _clients.FindAll(each => each.Call is not null);
        _clients.RemoveAll(running.Contains);
        foreach (var client in running) client.Call?.Kill();
        return running.Count > 0;
    }

    public void Cancel(NodeId at)
    {
        var member = world.Nodes[at.Index];
        if (!IsReady(member))
        {
            world.Report(
                at, CommandTimelineEntries.NoEffect(CancelCommand, "this node is no healthy member with quorum"));
            return;
        }

        world.Truth.DryRuns.OnDisturbed();
        var call = new SimCall(member, answer => script.After(delay: 0, () => OnCancelled(answer as ChangeDecided)));
        call.Send(new CancelProcedure(Timeout));
    }

    private void OnCancelled(ChangeDecided? decided)
    {
        var text = decided?.Objections is [var first, ..] ? first.Why : "there is no answer";
        world.Report(node: null, (decided?.Outcome ?? ChangeOutcome.Unknown) switch
        {
            ChangeOutcome.Committed => new Told("command", text),
            ChangeOutcome.Unknown => CommandTimelineEntries.InDoubt(CancelCommand, text),
            _ => CommandTimelineEntries.NoEffect(CancelCommand, text),
        });
        if (decided is not { Outcome: ChangeOutcome.Committed }) return;
        var file = world.Files[(int)decided.Revision];
        foreach (var node in _possiblyRemoved - file.AllNodes)
            if (text.Contains($"'{ProcedureGoal.ForRemovalOf(world.Configuration.NameOf(node)).Command}'"))
                world.ReportWrongAnswer($"{text}, and the node is removed");
    }

    private void Send(Client client)
    {
        if (!_clients.Contains(client)) return;
        var isRotation = client.Kind == ProcedureKind.RotateKey;
        SimNode[] ready = [.. world.Nodes.Where(node => IsReady(node) && (isRotation || node.Id != client.Node))];
        // Additions and removals of the same node are sent one at a time, in order.
        var isNext = isRotation
            || _clients.Find(each => each.Node == client.Node && each.Kind != ProcedureKind.RotateKey) == client;
        if (ready.Length == 0 || !isNext)
        {
            script.After(RetryDelay, () => Send(client));
            return;
        }

        var member = Array.Find(ready, each => each.Id == client.Node) ?? ready[_requestCount++ % ready.Length];
        var goal = client.Goal ??= CreateGoal(client);
        var request = new RunProcedure(
            goal, Timeout, IsDryRun: client is { Kind: ProcedureKind.AddNode, HasJoined: false });
        if (client.Kind == ProcedureKind.RemoveNode) world.Operators.NodesToRemove += client.Node;
        if (!request.IsDryRun) world.Report(member.Id, new Told("command", $"is asked for '{goal.Command}'"));
        world.Truth.DryRuns.OnDisturbed();

        // Defer the callback, because the answer arrives during a step of the node.
        client.Call = new SimCall(
            member, answer => script.After(delay: 0, () => OnAnswer(client, request, answer as ChangeDecided)));
        client.Call.Send(request);
    }

    private bool IsReady(SimNode node) => node is { IsHealthy: true, Stack.Context.IsRemote: false }
        && world.Truth.Beliefs.IsQuorate(node.Id) && !world.RemovedNodes.Contains(node.Id);

    private ProcedureGoal CreateGoal(Client client)
    {
        var node = NodeContact.FromConfiguration(client.Node, world.Configuration.Nodes[client.Node.Index]);
        if (client.Kind == ProcedureKind.RemoveNode) return ProcedureGoal.ForRemovalOf(node.Name);
        if (client.Kind == ProcedureKind.AddNode) return new(client.Kind, node, OldKey: NewestRecipe.Keys[0]);
        return new(client.Kind, OldKey: NewestRecipe.Keys[^1]);
    }

    private void OnAnswer(Client client, RunProcedure request, ChangeDecided? decided)
    {
        var outcome = decided?.Outcome ?? ChangeOutcome.Unknown;
        var command = request.Goal.Command;
        var reason = decided?.Objections is [var first, ..] ? first.Why : "there is no answer";
        client.Call = null;
        if (client.Kind == ProcedureKind.RemoveNode)
        {
            if (outcome is not (ChangeOutcome.Refused or ChangeOutcome.Unavailable)) _possiblyRemoved += client.Node;
            if (!_possiblyRemoved.Contains(client.Node)) world.Operators.NodesToRemove -= client.Node;
        }

        if (outcome == ChangeOutcome.Acceptable)
        {
            JoinNewMachine(client);
            return;
        }

        var isDone = outcome is ChangeOutcome.Committed or ChangeOutcome.Unchanged;
        if (isDone) world.Report(node: null, new Told("command", $"'{command}' is done"));
        else if (outcome == ChangeOutcome.Unknown)
            world.Report(node: null, CommandTimelineEntries.InDoubt(command, reason));
        else world.Report(node: null, CommandTimelineEntries.NoEffect(command, reason));
        if (decided is { Outcome: ChangeOutcome.Committed }) VerifyCompletion(client.Node, request.Goal, decided);
        var isDecided = isDone || outcome == ChangeOutcome.Refused;
        if (!isDecided) client.Attempts++;
        if (isDecided || client.Attempts == MaxAttempts) _clients.Remove(client);
        else script.After(RetryDelay, () => Send(client));
    }

    /// <summary>
    /// Does what <c>ocf cluster join</c> does on the new machine. MODEL: the machine keeps its store.
    /// </summary>
    private void JoinNewMachine(Client client)
    {
        var machine = world.Nodes[client.Node.Index];
        if (world.RemovedNodes.Contains(client.Node))
            machine.ClusterFile.Provision(world.FileRegistry.Add(NewestRecipe.WithNode(client.Node)));
        if (machine.HasBooted) machine.StartDaemon();
        client.HasJoined = true;
        Send(client);
    }

    /// <summary>Reports a wrong answer if the cluster confirmed a procedure that has not had its effect.</summary>
    private void VerifyCompletion(NodeId node, ProcedureGoal goal, ChangeDecided decided)
    {
        var file = world.Files[(int)decided.Revision];
        var isReallyDone = goal.Kind == ProcedureKind.RotateKey
            ? file.AllNodes.Select(each => world.Nodes[each.Index].Keys).All(keys =>
                !keys.InUse.Contains(goal.OldKey) && (!keys.Has(goal.OldKey) || decided.Objections.Count > 0))
            : file.AllNodes.Contains(node) == (goal.Kind == ProcedureKind.AddNode);
        if (!isReallyDone) world.ReportWrongAnswer($"'{goal.Command}' is confirmed, and is not done");
    }

    private sealed class Client(ProcedureKind kind, NodeId node)
    {
        public ProcedureKind Kind => kind;

        public NodeId Node => node;

        public ProcedureGoal? Goal { get; set; }

        public SimCall? Call { get; set; }

        public bool HasJoined { get; set; }

        public int Attempts { get; set; }
    }
}
