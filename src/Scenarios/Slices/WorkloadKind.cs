using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>What clients do while the scenario runs.</summary>
/// <param name="Command">What they tell a component; null for those that use a resource.</param>
public sealed record WorkloadKind(string Name, Message? Command = null)
{
    /// <summary>
    /// Registers by key: read, write, and set if the value is the expected one. A history checker can judge it.
    /// </summary>
    public static WorkloadKind KvRegister { get; } = new("kv-register") { UsesResource = true, HasHistory = true };

    /// <summary>The same registers, kept in the replicated state by clients on the nodes.</summary>
    public static WorkloadKind StateRegister { get; } = new("state-register") { HasHistory = true };

    /// <summary>
    /// Clients on the nodes that hold exclusive entries of the replicated state, one after the other.
    /// </summary>
    public static WorkloadKind StateHolder { get; } = new("state-holder");

    /// <summary>
    /// Clients on the nodes that watch the replicated state. Some read what they are told at once, some slowly, and
    /// some never.
    /// </summary>
    public static WorkloadKind StateWatcher { get; } = new("state-watcher");

    /// <summary>
    /// Clients on the nodes that take locks, convert them, leave values, and die with what they have.
    /// </summary>
    public static WorkloadKind Locks { get; } = new("dlm-locks");

    /// <summary>Clients on the nodes that run transactions over several stores, and die at any point.</summary>
    public static WorkloadKind Transactions { get; } = new("transactions");

    /// <summary>Clients on the nodes that run transactions over lists in the stores of several nodes.</summary>
    public static WorkloadKind StoreTransactions { get; } = new("store-transactions");

    /// <summary>Clients on the nodes that join groups, speak there, leave and die.</summary>
    public static WorkloadKind GroupMember { get; } = new("group-member");

    /// <summary>
    /// Clients on the nodes that give each order about a resource again, whether they were answered or not.
    /// </summary>
    public static WorkloadKind RepeatedOrders { get; } = new("repeated-orders") { UsesResource = true };

    /// <summary>Its clients use a resource that the cluster runs.</summary>
    public bool UsesResource { get; init; }

    /// <summary>What its clients asked and were answered can be judged.</summary>
    public bool HasHistory { get; init; }
}
