using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Every event of one run, each with its cause. Reports, the timeline and the explanation of a failure are built from
/// it. Events are numbered from 1 without gaps.
/// </summary>
public sealed class Recording
{
    internal Recording(
        IReadOnlyList<RecordedEvent> events,
        IReadOnlyList<RecordedStep> steps,
        IReadOnlyList<LostPacket> lost,
        bool isCutShort)
    {
        Events = events;
        Steps = steps;
        Lost = lost;
        IsCutShort = isCutShort;
    }

    /// <summary>
    /// The events in the order in which they happened. Event number <c>n</c> is at index <c>n - 1</c>.
    /// </summary>
    public IReadOnlyList<RecordedEvent> Events { get; }

    /// <summary>
    /// The components' steps within these events, in order. A component that raises an event causes steps of others.
    /// </summary>
    public IReadOnlyList<RecordedStep> Steps { get; }

    /// <summary>The names of the components, by the index that events and steps use.</summary>
    public IReadOnlyList<string> Roles { get; internal init; } = [];

    /// <summary>Packets that never arrived.</summary>
    public IReadOnlyList<LostPacket> Lost { get; }

    /// <summary>The faults and commands that the scenario injected, in order.</summary>
    public IReadOnlyList<RecordedDeed> Deeds { get; internal init; } = [];

    /// <summary>
    /// What changed in the state of nodes, in the order of events; empty unless <see cref="RunOptions.RecordChanges"/>.
    /// </summary>
    public IReadOnlyList<RecordedChange> Changes { get; internal init; } = [];

    /// <summary>When and where each resource was actually active, by resource index.</summary>
    public IReadOnlyList<IReadOnlyList<ActiveInterval>> Active { get; internal init; } = [];

    /// <summary>The run was longer than a recording may be; what came later is missing.</summary>
    public bool IsCutShort { get; }

    /// <summary>The event, then what caused it, then what caused that, back to the beginning of the run.</summary>
    public IEnumerable<RecordedEvent> CausesOf(long number)
    {
        for (var at = number; at > 0 && at <= Events.Count; at = Events[(int)at - 1].Cause)
            yield return Events[(int)at - 1];
    }
}

/// <summary>One event of the simulation's queue.</summary>
/// <param name="Number">The position of the event in the run, from 1.</param>
/// <param name="Time">Virtual time in ticks.</param>
/// <param name="Cause">The number of the event that scheduled it; 0 for the beginning of the run.</param>
/// <param name="Node">Its node; null for what happens to the network, the switches and the scenario.</param>
/// <param name="From">The sender, for a message.</param>
/// <param name="Component">The index of the component that it is addressed to; -1 for none.</param>
/// <param name="Content">The message, timer, reply or command; null for the others.</param>
public readonly record struct RecordedEvent(
    long Number,
    long Time,
    long Cause,
    RecordedKind Kind,
    NodeId? Node,
    NodeId? From,
    int Component,
    Event? Content);

/// <summary>What kind of event it was.</summary>
public enum RecordedKind
{
    Message,

    /// <summary>A timer expired.</summary>
    Alarm,

    /// <summary>A write became durable on disk.</summary>
    Durable,
    Reply,
    Command,
    Boot,

    /// <summary>A disk, a power switch or an agent made progress.</summary>
    Outside,

    /// <summary>A step of the scenario, or the end of one.</summary>
    Scenario,
}

/// <summary>A component's step within an event.</summary>
/// <param name="Number">The event's number.</param>
/// <param name="Happened">The event that the component handled in this step.</param>
public readonly record struct RecordedStep(long Number, NodeId Node, int Component, Event Happened);

/// <summary>A line of a node's state that an event changed.</summary>
/// <param name="Number">The event's number.</param>
public readonly record struct RecordedChange(long Number, StateChange Change);

/// <summary>A packet that was sent in an event and never arrived.</summary>
/// <param name="Number">The number of the event in which it was sent.</param>
/// <param name="WasCut">The packet was dropped by a cut link, and not by random loss.</param>
public readonly record struct LostPacket(
    long Number, long Time, NodeId From, NodeId To, Message Message, bool WasCut);
