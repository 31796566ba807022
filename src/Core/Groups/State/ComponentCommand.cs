using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>A request by a component of this node to change or read the replicated state.</summary>
/// <param name="Command">The command. It has no actions if the component only reads.</param>
/// <param name="Purpose">An object that the component gets back with the result; null if it wants no result.</param>
/// <param name="LooksAt">The key prefix of the entries to return, as they are after the command; null for none.</param>
public sealed record ComponentCommand(StateCommand Command, object? Purpose = null, string? LooksAt = null) : Event
{
    /// <summary>
    /// If set, only the leader of the replicated log in this view may receive the command. By default, the leader of
    /// any later view may receive it too.
    /// </summary>
    public ViewId OnlyIn { get; init; }
}

/// <summary>The result of a <see cref="ComponentCommand"/>, raised once the command has been applied.</summary>
/// <param name="Purpose">The object from the request, by which the component recognises the result.</param>
/// <param name="Result">
/// The outcome. It may be unknown if this node has meanwhile replaced its state by another node's snapshot, because a
/// snapshot has the results only of some commands (see <see cref="StateCommand.Once"/>).
/// </param>
/// <param name="Seen">The entries under the prefix <c>LooksAt</c> of the request, after the command.</param>
public sealed record ComponentCommandDone(object Purpose, StateResult Result, IReadOnlyList<StateEntry> Seen) : Event;

/// <summary>
/// A command that a component submits on behalf of a client. The client is answered as for a <see cref="ChangeState"/>.
/// </summary>
/// <param name="Call">
/// The call to answer; null if no client waits. A command without a call is dropped if too many commands are pending.
/// </param>
/// <param name="Patience">How long the client waits for the result.</param>
public sealed record ProgramCommand(StateCommand Command, ClientCall? Call = null, TimeSpan Patience = default) : Event
{
    /// <summary>The protocol level from which every member can apply the command.</summary>
    internal int Level { get; init; }
}

/// <summary>Submits the commands of this node's components, and raises their results once they are applied.</summary>
internal sealed class PendingComponentCommands(StateMachine machine, PendingRequests requests)
{
    // The requests, by the number that their command got when it was submitted.
    private readonly SortedDictionary<ulong, ComponentCommand> _pending = [];

    public void Submit(ComponentCommand request, Effects effects)
    {
        var bytes = request.Command.CountBytes();
        Invariant.That(bytes <= StateLimits.Command, bytes);
        var number = requests.Submit(request.Command, call: null, effects, request.OnlyIn);
        _pending.Add(number, request);
    }

    /// <summary>Raises the result of an applied command of this node, if a component has asked for it.</summary>
    public void OnApplied(ulong number, StateResult result, Effects effects)
    {
        Invariant.That(!requests.IsPending(number), number);
        if (!_pending.Remove(number, out var request) || request.Purpose is not { } purpose) return;
        StateEntry[] entries = request.LooksAt is { } prefix ? [.. machine.FindEntries(prefix, isPrefix: true)] : [];
        effects.Raise(new ComponentCommandDone(purpose, result, entries));
    }

    /// <summary>
    /// Completes the commands up to the given number, after the state was replaced by another member's snapshot that
    /// includes them.
    /// </summary>
    public void OnStateReplaced(ulong lastNumber, Effects effects)
    {
        foreach (var (number, request) in _pending.ToArray())
            if (number <= lastNumber)
                OnApplied(number, machine.GetResult(request.Command), effects);
    }
}
