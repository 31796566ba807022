using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>What a machine does during a rotation of the cluster key. Each action is idempotent.</summary>
internal enum KeyAction
{
    /// <summary>Only reports, and changes nothing.</summary>
    Inspect,

    /// <summary>Persists a key file, without replacing an existing one.</summary>
    Store,

    /// <summary>Deletes a key file that the machine does not use, and those of abandoned rotations.</summary>
    Delete,
}

/// <summary>One step of a key rotation on one machine.</summary>
/// <param name="Revision">The node must run this revision or a later one.</param>
/// <param name="File">The key file, in the form that the setting <c>key-file</c> has.</param>
/// <param name="Envelope">The key to store, encrypted to the node's <see cref="KeyResult.PublicKey"/>.</param>
/// <param name="RefusedRotation">
/// Unless zero, a deletion is of the keys that were generated for this rotation (<see cref="MakeKey.Rotation"/>), and
/// of no others. The machine then stores none of those keys again.
/// </param>
[Wire, Since(FeatureLevel.KeyRotation)]
internal sealed partial record KeyStep(
    KeyAction Action, ulong Revision, [Max(4096)] string File = "", [Max(256)] Payload Envelope = default,
    [Since(FeatureLevel.RefusedRotations)] ulong RefusedRotation = 0);

/// <summary>What a machine reports after a <see cref="KeyStep"/>.</summary>
/// <param name="Error">Empty if the step succeeded.</param>
/// <param name="Arbiters">The arbiters that have accepted the node's current keys, as <c>HOST:PORT</c>.</param>
/// <param name="PublicKey">
/// The key to which a new cluster key is encrypted for this node. The matching private key exists only in the node's
/// memory, until the rotation ends.
/// </param>
/// <param name="IsTransient">The error is temporary, and may clear by itself.</param>
[Wire, Since(FeatureLevel.KeyRotation)]
internal sealed partial record KeyResult(
    [Max(2000)] string Error, [Max(KeyResult.MaxArbiters, 300)] IReadOnlyList<string> Arbiters,
    [Max(256)] Payload PublicKey = default, bool IsTransient = false)
{
    public const int MaxArbiters = 64;
}

/// <summary>Asks the environment to carry out one step of a key rotation on this machine.</summary>
internal sealed record KeyCall(long Id, KeyStep Step) : ConfigurationCall(Id);

/// <summary>The reply to <see cref="KeyCall"/>.</summary>
internal sealed record KeyReply(long Id, KeyResult Result) : Reply(Id);

/// <summary>
/// Reads a key that the cluster no longer uses. It is kept as a <see cref="RemovedNodeKey"/>, so that the members can
/// still talk to a removed node that has only this key.
/// </summary>
internal sealed record ReadRetiredKey(long Id, string File) : ConfigurationCall(Id);

/// <summary>The reply to <see cref="ReadRetiredKey"/>.</summary>
/// <param name="Key">Empty if the machine lacks the file, or still uses that key.</param>
/// <param name="Digest">The key's digest, as in <see cref="FileTried.Key"/>; zero if <c>Key</c> is empty.</param>
internal sealed record RetiredKeyRead(long Id, Payload Key = default, ulong Digest = 0) : Reply(Id);

/// <summary>Asks the environment to generate a new cluster key, and to encrypt it for each receiver.</summary>
/// <param name="Present">
/// The path of the key file that <c>Revision</c> of the cluster file uses. The new key file is placed beside it.
/// </param>
/// <param name="Receivers">The <see cref="KeyResult.PublicKey"/> of each node that is to get the key.</param>
/// <param name="Rotation">The number of the procedure, by which a machine can tell its key files from others.</param>
internal sealed record MakeKey(
    long Id, string Present, ulong Revision, ulong Rotation, IReadOnlyList<Payload> Receivers) : ConfigurationCall(Id);

/// <summary>
/// The reply to <see cref="MakeKey"/>: the name of the new key file, and the encrypted key for each receiver.
/// </summary>
internal sealed record KeyMade(long Id, string File, IReadOnlyList<Payload> Envelopes, string Error = "") : Reply(Id);
