namespace Ocf.Real;

/// <summary>
/// The store cannot be trusted or written. The node must stop, because data that it has acknowledged may be lost.
/// </summary>
public sealed class StoreFault(string message) : Exception(message)
{
    internal const string NodeRemedy = "Move the data directory away to join as a new node.";
}
