using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>A component of this node changes the replicated state, or looks at it.</summary>
/// <param name="Command">It is without actions where the component only looks.</param>
/// <param name="Purpose">What the component gets back with the result; null if it does not want to hear of it.</param>
/// <param name="LooksAt">
/// What the keys begin with whose entries the component wants to see as the command has left them; null for none.
/// </param>
public sealed record ComponentCommand(StateCommand Command, object? Purpose = null, string? LooksAt = null) : Event
{
    /// <summary>The view whose leader alone may be given the command; none if every later leader may too.</summary>
    public ViewId OnlyIn { get; init; }
}

/// <summary>What became of a <see cref="ComponentCommand"/>.</summary>
/// <param name="Result">
/// It may be unknown if this node has fetched the state from another one meanwhile (<see cref="StateCommand.Once"/>).
/// </param>
public sealed record ComponentCommandDone(object Purpose, StateResult Result, IReadOnlyList<StateEntry> Seen) : Event;

/// <summary>
/// A component has made a command of the request of a client. The client is answered as for a
/// <see cref="ChangeState"/>.
/// </summary>
/// <param name="Call">Null if no client waits. The command is then dropped while too many are under way.</param>
public sealed record ProgramCommand(StateCommand Command, ClientCall? Call = null, TimeSpan Patience = default) : Event
{
    /// <summary>The protocol level from which every member can apply the command.</summary>
    internal int Level { get; init; }
}

/// <summary>The commands of components of this node that have yet to be applied.</summary>
internal sealed class ComponentCommands(StateMachine machine, RequestsUnderWay requests)
{
    private readonly SortedDictionary<ulong, ComponentCommand> _given = [];

    public void Take(ComponentCommand asked, Effects effects)
    {
        var bytes = asked.Command.CountBytes();
        Invariant.That(bytes <= StateLimits.Command, bytes);
        _given.Add(requests.Give(asked.Command, null, effects, asked.OnlyIn), asked);
    }

    /// <summary>A command of this node has been applied.</summary>
    public void OnApplied(ulong number, StateResult result, Effects effects)
    {
        Invariant.That(!requests.IsUnderWay(number), number);
        if (!_given.Remove(number, out var asked) || asked.Purpose is not { } purpose) return;
        StateEntry[] seen = asked.LooksAt is { } prefix ? [.. machine.Select(prefix, isPrefix: true)] : [];
        effects.Raise(new ComponentCommandDone(purpose, result, seen));
    }

    /// <summary>
    /// The state has been replaced by that of another member, which has applied commands of this node up to a number.
    /// </summary>
    public void OnReplaced(ulong last, Effects effects)
    {
        foreach (var (number, asked) in _given.ToArray())
            if (number <= last)
                OnApplied(number, machine.ResultOf(asked.Command), effects);
    }
}
