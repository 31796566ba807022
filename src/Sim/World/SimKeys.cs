using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// The key files of one machine, which survive every crash and every disk replacement. Two nodes communicate only while
/// they use a common key. MODEL: a key is represented by its file's name, and arbiters accept every key.
/// </summary>
internal sealed class SimKeys(World world, SimNode node)
{
    private readonly List<string> _storedKeys = [.. InitialKeys];
    private int _createdKeyCount;

    // The last rotation whose keys were deleted because it was refused, and the incarnation that remembers it.
    private (ulong Number, int Incarnation) _refusedRotation;

    public static IReadOnlyList<string> InitialKeys { get; } = ["cluster.key"];

    /// <summary>The keys that the machine's cluster file names.</summary>
    public IReadOnlyList<string> InUse { get; set; } = InitialKeys;

    /// <summary>
    /// The node's public key. During a rotation, the new cluster key is encrypted with this public key, and the result
    /// is called an envelope. Each incarnation has its own public key, so a restarted node cannot open an envelope that
    /// was made before the restart. MODEL: an envelope is simply the public key for which it was made.
    /// </summary>
    private Payload PublicKey => new(BitConverter.GetBytes(node.SimulatedIncarnation));

    /// <summary>The key files on the machine that its cluster file does not name.</summary>
    public IEnumerable<string> Unused => _storedKeys.Except(InUse);

    public bool Has(string key) => _storedKeys.Contains(key);

    /// <summary>Whether this node can decrypt a message that a peer has sent to it.</summary>
    public bool CanDecrypt(SimNode sender, Message message)
    {
        var sharesKey = ReferenceEquals(InUse, sender.Keys.InUse) || InUse.Any(sender.Keys.InUse.Contains);
        if (sharesKey) return true;
        // A removed node and a member may still exchange certain messages under the removed node's retired key. The
        // first test is for a member that receives from a removed node, and the second is for the reverse.
        return (RetiredKeyMessageFilter.MayReceive(message) && HasRetiredKeyOf(sender))
            || (RetiredKeyMessageFilter.MaySend(message) && sender.Keys.HasRetiredKeyOf(node));
    }

    /// <summary>
    /// Reads a key file that the machine has but no longer uses. For any other file the content is empty.
    /// </summary>
    public RetiredKeyRead ReadRetiredKeyFile(ReadRetiredKey call) =>
        Has(call.File) && !InUse.Contains(call.File)
            ? new(call.Id, ContentOf(call.File), StableHash.Of(call.File))
            : new(call.Id);

    public void DeleteAll() => _storedKeys.Clear();

    /// <summary>An operator puts these keys on the machine, with a cluster file that names them.</summary>
    public void InstallKeys(IReadOnlyList<string> keys)
    {
        InUse = keys;
        _storedKeys.AddRange(keys);
    }

    /// <summary>
    /// Returns an error message for the first key that the cluster file names and this machine lacks. Returns an empty
    /// string if no key is missing, or if <paramref name="file"/> is null.
    /// </summary>
    public string DescribeMissingKey(ParsedFile? file) =>
        file?.KeyFiles.FirstOrDefault(key => !Has(key)) is { } missing ? $"{missing}: there is no key file" : "";

    /// <summary>
    /// Returns the peers that cannot prove that they have one of this node's keys, given by its index in
    /// <see cref="InUse"/>.
    /// </summary>
    public NodeSet FindPeersWithoutKey(int keyIndex) => (node.Installation.File.AllNodes - node.Id).Where(peer =>
    {
        var other = world.Nodes[peer.Index];
        var isReachable = other.IsRunning && world.Network.AreConnected(node.Id, peer);
        return !isReachable || !other.Keys.InUse.Contains(InUse.ElementAtOrDefault(keyIndex));
    });

    /// <summary>Creates a key with a unique file name. The receivers' public keys serve as their envelopes.</summary>
    public KeyMade CreateKey(MakeKey call)
    {
        _createdKeyCount++;
        return new(call.Id, $"{call.Revision}.{node.Id.Index}.{_createdKeyCount}.{call.Rotation}.key", call.Receivers);
    }

    /// <summary>
    /// Carries out one step of a key rotation. <paramref name="writeError"/> is why the machine cannot write its files,
    /// or empty.
    /// </summary>
    public KeyResult RunRotationStep(KeyStep step, string writeError)
    {
        // Every action except Inspect writes to the machine's files.
        if (step.Action != KeyAction.Inspect && writeError != "") return new KeyResult(writeError, Arbiters: []);
        // An envelope for another public key was made before this node restarted, so the node cannot open it.
        if (step.Action == KeyAction.Store && step.Envelope != PublicKey)
            return new KeyResult("it has restarted", Arbiters: []);
        if (step.Action == KeyAction.Store && IsOfRefusedRotation(step.File))
            return new KeyResult("the rotation was given up", Arbiters: []);

        if (step.RefusedRotation != 0)
        {
            _refusedRotation = (step.RefusedRotation, node.SimulatedIncarnation);
            _storedKeys.RemoveAll(key => IsOfRefusedRotation(key) && !InUse.Contains(key));
        }

        if (step.Action == KeyAction.Store) _storedKeys.Add(step.File);
        if (step.Action == KeyAction.Delete && !InUse.Contains(step.File))
            _storedKeys.RemoveAll(key => key == step.File);
        return new KeyResult(Error: "", [.. KeyRotationRound.GetArbiterAddresses(node.Installation.File)], PublicKey);
    }

    private bool IsOfRefusedRotation(string key) => _refusedRotation.Incarnation == node.SimulatedIncarnation
        && key.EndsWith($".{_refusedRotation.Number}.key", StringComparison.Ordinal);

    private static Payload ContentOf(string key) => new(System.Text.Encoding.UTF8.GetBytes(key));

    /// <summary>
    /// Whether the given node has been removed from the cluster, and this node has kept a key that the removed node
    /// still uses. Such a key is called retired.
    /// </summary>
    private bool HasRetiredKeyOf(SimNode removed) => !node.Installation.File.AllNodes.Contains(removed.Id)
        && node.Installation.RetiredKeys.Any(
            each => each.Node == removed.Id && removed.Keys.InUse.Select(ContentOf).Contains(each.Key));
}
