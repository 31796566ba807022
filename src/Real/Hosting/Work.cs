using Ocf.Kernel;

namespace Ocf.Real;

internal enum WorkKind : byte
{
    Message,
    Reply,
    Command,
    Call,
}

/// <summary>An item in the queue of <see cref="NodePump"/>. Its kind determines which fields are set.</summary>
/// <param name="Component">For a reply: the index of the component that receives it.</param>
/// <param name="From">For a message: its sender.</param>
/// <param name="Event">The message, reply or command; null for a call.</param>
/// <param name="Call">For a call: the action to run on the node's thread.</param>
internal readonly record struct Work(WorkKind Kind, int Component, NodeId From, Event? Event, Action? Call);
