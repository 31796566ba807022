namespace Ocf.Kernel;

/// <summary>
/// A deterministic state machine: the same inputs in the same order give the same effects. All cluster logic is
/// written as components, and a component never blocks, reads a clock or performs I/O.
/// </summary>
/// <remarks>
/// This folder holds the basic types that every component uses. An <c>IComponent</c> receives an <c>Event</c> in an
/// <c>Input</c>, and records what it does in <c>Effects</c>. <c>NodeId</c>, <c>NodeSet</c> and <c>Instant</c> identify
/// nodes and times. <c>WireForm</c>, <c>WireReader</c> and <c>WireWriter</c> serialize messages and records.
/// </remarks>
public interface IComponent
{
    /// <summary>Handles one input, and adds everything that it causes to <paramref name="effects"/>.</summary>
    void Step(in Input input, Effects effects);
}
