using System.Text;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// The <see cref="LockspaceRules"/> of a lockspace (a namespace of locks), encoded as a short text. Every user of the
/// lockspace holds a lock whose value is this text, so the rules survive the loss of a node like any lock value. The
/// first three characters are the value length, the fair flag and the restricted flag. Each further character is the
/// index of a master, which is a node that may grant the lockspace's locks.
/// </summary>
internal readonly record struct EncodedLockspaceRules(Payload Content)
{
    /// <summary>The character that encodes zero. Each number is one character, counted from this one.</summary>
    private const char Zero = '0';

    public static EncodedLockspaceRules Default { get; } =
        Encode(LockLimits.Value, isFair: false, isRestricted: false, masters: []);

    public int ValueLength => Content.Bytes.Span[0] - Zero;

    public bool IsFair => Content.Bytes.Span[1] != Zero;

    public bool IsRestricted => Content.Bytes.Span[2] != Zero;

    /// <summary>
    /// The masters, one character each (see <see cref="DecodeNode"/>). Lock names are spread over this list, so a node
    /// that appears twice is the master of twice as many lock names.
    /// </summary>
    public string Masters => Encoding.ASCII.GetString(Content.Bytes.Span[3..]);

    /// <summary>Whether rules received from another node are well formed.</summary>
    public bool IsPlausible =>
        Content.Bytes.Length >= 3 && ValueLength is >= 0 and <= LockLimits.Value && AreValidMasters(Masters);

    public static bool AreValidMasters(ReadOnlySpan<char> masters) =>
        !masters.ContainsAnyExceptInRange(Zero, (char)(Zero + NodeSet.Capacity - 1));

    public static NodeId DecodeNode(char master) => new((byte)(master - Zero));

    /// <summary>Encodes the rules. Returns null if they name a master that is not a node of the cluster.</summary>
    public static EncodedLockspaceRules? Encode(LockspaceRules rules, ClusterConfiguration cluster)
    {
        // The masters are listed in the order of the nodes, so that equal rules always have the same encoding.
        var masters = new List<int>();
        foreach (var node in cluster.MemberNodes)
        {
            var timesListed = rules.Masters.Count(name => name == cluster.NameOf(node));
            masters.AddRange(Enumerable.Repeat((int)node.Index, timesListed));
        }

        return masters.Count == rules.Masters.Count
            ? Encode(rules.ValueLength, rules.IsFair, rules.IsRestricted, masters)
            : null;
    }

    private static EncodedLockspaceRules Encode(
        int valueLength, bool isFair, bool isRestricted, IEnumerable<int> masters)
    {
        int[] numbers = [valueLength, isFair ? 1 : 0, isRestricted ? 1 : 0, .. masters];
        Invariant.That(numbers.All(number => char.IsAscii((char)(Zero + number))));
        return new EncodedLockspaceRules(new Payload(numbers.Select(number => (byte)(Zero + number)).ToArray()));
    }
}
