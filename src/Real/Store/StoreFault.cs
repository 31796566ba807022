namespace Ocf.Real;

/// <summary>The store cannot be trusted or written. A node stops on it: what it promised may be gone.</summary>
public sealed class StoreFault(string message) : Exception(message)
{
    internal const string NodeRemedy = "Move the data directory away to join as a new node.";
}
