using Ocf.Changes;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates operators who run a procedure, which adds a node, removes a node, or rotates the cluster's key. Like the
/// command line, each sends an unforced <see cref="RunProcedure"/> to the members in turn until one of them decides.
/// This class also compares the answers with the files and keys on the machines, and reports each wrong answer, which
/// breaks the invariant L3 (<c>operators-answered</c>).
/// </summary>
internal sealed class ProcedureClients(World world, ActionScheduler scheduler)
{
    private const int MaxAttempts = 3;
    private const string CancelCommand = "cluster cancel";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);
    private static readonly long RetryDelay = TimeSpan.TicksPerSecond;

    private readonly List<Client> _clients = [];

    // The nodes for which some request may have begun a removal.
    private NodeSet _possiblyRemoved;

    // The nodes that an operator is wiping. The operator stops when the node is to be added again.
    private NodeSet _nodesToWipe;
    private int _requestCount;

    /// <summary>
    /// The inputs from which the newest cluster file is built. <c>Keys[0]</c> is the current key. During a rotation the
    /// previous key follows it.
    /// </summary>
    private FileRecipe NewestFileRecipe => world.FileRegistry.RecipeOf(world.Files[^1]);

    /// <summary>
    /// Starts a client. <paramref name="node"/> is the node to add or remove, or the preferred node to ask for a
    /// rotation.
    /// </summary>
    public void Run(ProcedureKind kind, NodeId node)
    {
        world.Operators.HasSentAny = true;
        if (kind == ProcedureKind.AddNode) _nodesToWipe -= node;
        _clients.Add(new Client(kind, node));
        Send(_clients[^1]);
    }

    /// <summary>Kills the clients that are waiting for an answer. Returns false if there are none.</summary>
    public bool Kill()
    {
        var waitingClients = _clients.FindAll(each => each.Call is not null);
        _clients.RemoveAll(waitingClients.Contains);
        foreach (var client in waitingClients) client.Call?.Kill();
        return waitingClients.Count > 0;
    }

    /// <summary>Asks a member to cancel the running procedure, as <c>ocf cluster cancel</c> does.</summary>
    public void Cancel(NodeId receiver)
    {
        var member = world.Nodes[receiver.Index];
        if (!IsReady(member))
        {
            world.Report(
                receiver, CommandTimelineEntries.NoEffect(CancelCommand, "this node is no healthy member with quorum"));
            return;
        }

        // The request may change the cluster, so the checker of dry runs must drop any comparison in progress.
        world.Truth.DryRuns.OnDisturbed();
        var call = new SimCall(member, answer => scheduler.After(delay: 0, () => OnCancelled(answer as ChangeDecided)));
        call.Send(new CancelProcedure(Timeout));
    }

    /// <summary>
    /// Waits for the node's removal, erases its machine, and then runs <c>ocf node remove --wiped</c> on a member.
    /// </summary>
    public void Wipe(NodeId node)
    {
        var isBeingAdded = _clients.Exists(each => each.Kind == ProcedureKind.AddNode && each.Node == node);
        if (!isBeingAdded) _nodesToWipe += node;
        ContinueWipe(node, deadline: world.Simulation.Now + Timeout.Ticks);
    }

    private void ContinueWipe(NodeId node, long deadline)
    {
        var request = new ClearTombstone(world.Configuration.NameOf(node));
        var command = $"node remove --wiped {request.Node}";
        if (!_nodesToWipe.Contains(node) || world.Simulation.Now >= deadline)
        {
            world.Report(node: null, CommandTimelineEntries.NoEffect(command, "the operator has given up"));
            return;
        }

        // The operator knows of the removal only from a member that runs the newest file.
        var member = world.Nodes.FirstOrDefault(
            each => IsReady(each) && each.Installation.File.Agreed.Number == world.Files[^1].Agreed.Number);
        if (member is null || !world.RemovedNodes.Contains(node))
        {
            RetryLater();
            return;
        }

        world.Truth.DryRuns.OnDisturbed();
        world.Nodes[node.Index].ClusterFile.Destroy();
        var viewAtRequest = world.Truth.Beliefs.ViewOf(member.Id)?.Id;
        new SimCall(member, answer => scheduler.After(delay: 0, () => OnWiped(answer as ChangeDecided))).Send(request);

        void RetryLater() => scheduler.After(RetryDelay, () => ContinueWipe(node, deadline));

        void OnWiped(ChangeDecided? decided)
        {
            // The simulated operator repeats the command without complaint, which would hide a needless doubt.
            var isUndisturbed = IsReady(member) && world.Truth.Beliefs.ViewOf(member.Id)?.Id == viewAtRequest;
            if (decided is { Outcome: ChangeOutcome.Unknown } && isUndisturbed)
                world.ReportWrongAnswer($"'{command}' is left in doubt, although the member's view has not changed");

            if (decided is null or { Outcome: ChangeOutcome.Unknown or ChangeOutcome.Unavailable }) RetryLater();
            else if (decided.Objections is [var objection, ..])
                world.Report(node: null, CommandTimelineEntries.NoEffect(command, objection.Why));
            else world.Report(node: null, new Told("command", $"'{command}' is done"));
        }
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
        // The answer's text names the procedure that was cancelled. If that was the removal of a node, the node must
        // still be in the file.
        var file = world.Files[(int)decided.Revision];
        foreach (var node in _possiblyRemoved - file.AllNodes)
            if (text.Contains($"'{ProcedureGoal.ForRemovalOf(world.Configuration.NameOf(node)).Command}'"))
                world.ReportWrongAnswer($"{text}, and the node is removed");
    }

    private void Send(Client client)
    {
        var wasKilled = !_clients.Contains(client);
        if (wasKilled) return;
        var isRotation = client.Kind == ProcedureKind.RotateKey;
        // A node is never asked to add or remove itself.
        SimNode[] readyMembers =
            [.. world.Nodes.Where(node => IsReady(node) && (isRotation || node.Id != client.Node))];
        // Additions and removals of the same node are sent one at a time, in order.
        var isClientsTurn = isRotation
            || _clients.Find(each => each.Node == client.Node && each.Kind != ProcedureKind.RotateKey) == client;
        if (readyMembers.Length == 0 || !isClientsTurn)
        {
            scheduler.After(RetryDelay, () => Send(client));
            return;
        }

        // For a rotation, prefer the client's own node if it is ready. Otherwise ask the members in turn.
        var member = Array.Find(readyMembers, each => each.Id == client.Node);
        if (member is null)
        {
            member = readyMembers[_requestCount % readyMembers.Length];
            _requestCount++;
        }

        client.Goal ??= CreateGoal(client);
        var goal = client.Goal;
        // An addition is first sent as a dry run. If that is acceptable, the new machine joins and it is sent for real.
        var request = new RunProcedure(
            goal, Timeout, IsDryRun: client is { Kind: ProcedureKind.AddNode, HasJoined: false });
        if (client.Kind == ProcedureKind.RemoveNode) world.Operators.NodesToRemove += client.Node;
        if (!request.IsDryRun) world.Report(member.Id, new Told("command", $"is asked for '{goal.Command}'"));
        world.Truth.DryRuns.OnDisturbed();

        // Defer the callback, because the answer arrives during a step of the node.
        client.Call = new SimCall(
            member, answer => scheduler.After(delay: 0, () => OnAnswer(client, request, answer as ChangeDecided)));
        client.Call.Send(request);
    }

    private bool IsReady(SimNode node) => node is { IsHealthy: true, Stack.Context.IsRemote: false }
        && world.Truth.Beliefs.IsQuorate(node.Id) && !world.RemovedNodes.Contains(node.Id);

    /// <summary>
    /// Creates the goal. Its <c>OldKey</c> is the key that a new node has been given, or the key that a rotation
    /// replaces.
    /// </summary>
    private ProcedureGoal CreateGoal(Client client)
    {
        var node = NodeContact.FromConfiguration(client.Node, world.Configuration.Nodes[client.Node.Index]);
        if (client.Kind == ProcedureKind.RemoveNode) return ProcedureGoal.ForRemovalOf(node.Name);
        if (client.Kind == ProcedureKind.AddNode) return new(client.Kind, node, OldKey: NewestFileRecipe.Keys[0]);
        return new(client.Kind, OldKey: NewestFileRecipe.Keys[^1]);
    }

    private void OnAnswer(Client client, RunProcedure request, ChangeDecided? decided)
    {
        var outcome = decided?.Outcome ?? ChangeOutcome.Unknown;
        var command = request.Goal.Command;
        var reason = decided?.Objections is [var first, ..] ? first.Why : "there is no answer";
        client.Call = null;
        if (client.Kind == ProcedureKind.RemoveNode)
        {
            // A request that was refused or found the cluster unavailable has done nothing. Unless an earlier request
            // may have begun the removal, the checkers then stop expecting the node to be removed.
            var didNothing = outcome is ChangeOutcome.Refused or ChangeOutcome.Unavailable;
            if (!didNothing) _possiblyRemoved += client.Node;
            if (!_possiblyRemoved.Contains(client.Node)) world.Operators.NodesToRemove -= client.Node;
        }

        // Acceptable is the answer to the dry run of an addition.
        if (outcome == ChangeOutcome.Acceptable)
        {
            JoinNewMachine(client);
            return;
        }

        var isDone = outcome is ChangeOutcome.Committed or ChangeOutcome.Unchanged;
        if (isDone)
            world.Report(node: null, new Told("command", $"'{command}' is done"));
        else if (outcome == ChangeOutcome.Unknown)
            world.Report(node: null, CommandTimelineEntries.InDoubt(command, reason));
        else
            world.Report(node: null, CommandTimelineEntries.NoEffect(command, reason));

        if (decided is { Outcome: ChangeOutcome.Committed }) VerifyCompletion(client.Node, request.Goal, decided);

        // A request that ended without a decision is retried, up to MaxAttempts times in all.
        var isDecided = isDone || outcome == ChangeOutcome.Refused;
        if (!isDecided) client.Attempts++;
        if (isDecided || client.Attempts == MaxAttempts) _clients.Remove(client);
        else scheduler.After(RetryDelay, () => Send(client));
    }

    /// <summary>
    /// Does what <c>ocf cluster join</c> does on the new machine. MODEL: unless it was wiped, it keeps its store.
    /// </summary>
    private void JoinNewMachine(Client client)
    {
        var machine = world.Nodes[client.Node.Index];
        if (world.RemovedNodes.Contains(client.Node))
            machine.ClusterFile.Provision(world.FileRegistry.Add(NewestFileRecipe.WithNode(client.Node)));
        if (machine.HasBooted) machine.StartDaemon();
        client.HasJoined = true;
        Send(client);
    }

    /// <summary>Reports a wrong answer if the cluster confirmed a procedure that has not had its effect.</summary>
    private void VerifyCompletion(NodeId node, ProcedureGoal goal, ChangeDecided decided)
    {
        var file = world.Files[(int)decided.Revision];
        var shouldBeInFile = goal.Kind == ProcedureKind.AddNode;
        var isReallyDone = goal.Kind == ProcedureKind.RotateKey
            ? IsOldKeyRetired(file.AllNodes, goal, decided)
            : file.AllNodes.Contains(node) == shouldBeInFile;
        if (!isReallyDone) world.ReportWrongAnswer($"'{goal.Command}' is confirmed, and is not done");
    }

    /// <summary>
    /// Whether none of the nodes uses the old key any more. A node may still have the key's file only if the answer
    /// warns the operator, which it does with an objection.
    /// </summary>
    private bool IsOldKeyRetired(NodeSet nodes, ProcedureGoal goal, ChangeDecided decided) =>
        nodes.Select(each => world.Nodes[each.Index].Keys).All(keys =>
            !keys.InUse.Contains(goal.OldKey) && (!keys.Has(goal.OldKey) || decided.Objections.Count > 0));

    /// <summary>One run of an operator's command.</summary>
    private sealed class Client(ProcedureKind kind, NodeId node)
    {
        public ProcedureKind Kind => kind;

        public NodeId Node => node;

        /// <summary>Fixed at the first request, so that a retry asks for the same thing. Null until then.</summary>
        public ProcedureGoal? Goal { get; set; }

        /// <summary>The request that awaits its answer; null if there is none.</summary>
        public SimCall? Call { get; set; }

        /// <summary>For an addition: whether the dry run was accepted, and the new machine has joined.</summary>
        public bool HasJoined { get; set; }

        /// <summary>The number of requests that have ended without a decision.</summary>
        public int Attempts { get; set; }
    }
}
