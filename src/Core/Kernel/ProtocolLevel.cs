namespace Ocf.Kernel;

/// <summary>
/// The levels of the protocol that this program speaks. A release that adds messages or fields has a level of its own,
/// and marks them with <see cref="SinceAttribute"/>.
/// </summary>
public static class ProtocolLevel
{
    public const int Oldest = 1;
    public const int Newest = 6;
}

/// <summary>The protocol levels that a program speaks, both ends included.</summary>
public readonly record struct LevelRange(int Oldest, int Newest)
{
    /// <summary>The levels that this program supports.</summary>
    public static LevelRange Ours => new(ProtocolLevel.Oldest, ProtocolLevel.Newest);

    public bool Contains(int level) => Oldest <= level && level <= Newest;

    public override string ToString() => Oldest == Newest ? $"level {Oldest}" : $"levels {Oldest} to {Newest}";
}

/// <summary>
/// A record in which a component persists the protocol level in force. Once it is written, the node encodes messages
/// and records at that level, and a program that does not support the level refuses to start on the store.
/// </summary>
public interface ILevelRecord
{
    int Level { get; }
}
