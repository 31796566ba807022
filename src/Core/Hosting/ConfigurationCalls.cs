using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Hosting;

/// <summary>
/// A cluster file that the environment has parsed. The environment is the real or simulated host that does a
/// component's I/O. Later calls pass the same object back to it.
/// </summary>
/// <param name="Text">The file with its date and author, packed into ASCII: the form that is replicated.</param>
internal abstract record ParsedFile(Payload Content, string Text, ClusterConfiguration Cluster)
{
    /// <summary>The value of <c>key-file</c>, followed by that of <c>former-key-file</c> if it is set.</summary>
    public IReadOnlyList<string> KeyFiles { get; init; } = [];

    /// <summary>The user and the machine that the file came from.</summary>
    public string By { get; init; } = "";

    /// <summary>Whether the file records that a command has set a property such as <c>maintenance-mode</c>.</summary>
    public bool HasCommandedModes { get; init; }
}

/// <summary>
/// A request to the environment for a step of a configuration change that a component cannot do itself, such as parsing
/// or writing a file (paper 4.7).
/// </summary>
/// <remarks>
/// A change first parses the new file (<see cref="ParseFile"/>) and checks it (<see cref="InspectChange"/>,
/// <see cref="TryFile"/>). Once the file is committed as a revision, each node parses it (<see cref="ParseRevision"/>),
/// prepares it (<see cref="PrepareRevision"/>) and installs it (<see cref="InstallRevision"/>).
/// </remarks>
internal abstract record ConfigurationCall(long Id) : Request;

/// <summary>Parses a cluster file that a client has sent, and packs it for replication.</summary>
/// <param name="By">The user and the machine that the file came from.</param>
internal sealed record ParseFile(long Id, Payload Content, string By) : ConfigurationCall(Id);

/// <summary>Unpacks and parses a committed revision.</summary>
internal sealed record ParseRevision(long Id, AgreedText Revision) : ConfigurationCall(Id);

/// <summary>Asks for the file with which this incarnation started.</summary>
internal sealed record ReadStartFile(long Id) : ConfigurationCall(Id);

/// <summary>The reply to a call that parses or reads a cluster file.</summary>
/// <param name="File">Null if there are errors.</param>
internal sealed record FileParsed(long Id, ParsedFile? File, IReadOnlyList<string> Errors) : Reply(Id);

/// <summary>
/// Checks a proposed change with agents and peers, for problems that the file alone does not show. Changes nothing.
/// </summary>
/// <param name="Resources">
/// The resources whose agents validate the parameters, each with its current definition (null if new) and its next one.
/// </param>
/// <param name="Key">
/// The index in <see cref="ParsedFile.KeyFiles"/> of a key that is in use now and remains after the change. The peers
/// must prove that they have that key. Null if no proof is needed.
/// </param>
internal sealed record InspectChange(long Id, IReadOnlyList<(Resource? Now, Resource Next)> Resources, int? Key)
    : ConfigurationCall(Id);

/// <summary>The reply to <see cref="InspectChange"/>.</summary>
/// <param name="WithoutKey">The peers that have not proved that they have the key.</param>
internal sealed record ChangeInspected(long Id, IReadOnlyList<string> ParameterErrors, NodeSet WithoutKey) : Reply(Id)
{
    /// <summary>The resources whose agents can apply the new parameters without a stop.</summary>
    public IReadOnlyList<string> Reloadable { get; init; } = [];
}

/// <summary>Asks whether this machine could run a packed file that is not committed. It changes nothing.</summary>
internal sealed record TryFile(long Id, string Text) : ConfigurationCall(Id);

/// <summary>The reply to <see cref="TryFile"/>.</summary>
/// <param name="Error">Why the machine could not run the file; empty if it could.</param>
/// <param name="Doubt">A warning about what the machine would lack, such as one of its networks; else empty.</param>
/// <param name="Key">A digest of the key in <c>key-file</c>.</param>
internal sealed record FileTried(long Id, string Error = "", string Doubt = "", ulong Key = 0) : Reply(Id)
{
    /// <summary>Whether the node already uses the key in <c>key-file</c>, under this or another file name.</summary>
    public bool IsKeyInUse { get; init; }
}

/// <summary>Prepares to run a revision: loads its keys, and tests whether its network addresses can be used.</summary>
/// <param name="IsLive">
/// Whether the revision is applied without a restart. If so, the node from now on encrypts its messages with a key
/// that remains valid in the new revision.
/// </param>
internal sealed record PrepareRevision(long Id, ParsedFile File, bool IsLive) : ConfigurationCall(Id);

/// <summary>The reply to <see cref="PrepareRevision"/>.</summary>
/// <param name="Error">Empty if the machine can run the revision.</param>
/// <param name="KeepsKey">The existing sessions with the peers stay valid.</param>
internal sealed record RevisionPrepared(long Id, string Error = "", bool KeepsKey = true) : Reply(Id);

/// <summary>
/// Persists the most recently prepared revision as the cluster file. The environment then delivers
/// <see cref="Reconfigured"/> and the reply, or starts a new incarnation.
/// </summary>
internal sealed record InstallRevision(long Id, ParsedFile File, ClusterConfiguration Next, bool IsLive)
    : ConfigurationCall(Id)
{
    /// <summary>
    /// If the files cannot be written, the node runs the revision anyway, and the environment writes them later.
    /// </summary>
    public bool MayWriteLater { get; init; }
}

/// <summary>The reply to <see cref="InstallRevision"/>. <c>Error</c> is empty on success.</summary>
internal sealed record RevisionInstalled(long Id, string Error = "") : Reply(Id);

/// <summary>
/// Stores the evidence, which is the id and the generation of the cluster that the cluster file belongs to. It is
/// stored beside that file, so the next start finds it (<see cref="Started.Evidence"/>) even without a data directory.
/// </summary>
internal sealed record KeepEvidence(long Id, Evidence Evidence) : ConfigurationCall(Id)
{
    /// <summary>
    /// Whether the environment first removes the mark that identifies the cluster file as a committed revision, as when
    /// that revision belongs to another cluster. The node then restarts with the same file, but without a revision.
    /// </summary>
    public bool DropsRevision { get; init; }
}

/// <summary>The reply to <see cref="KeepEvidence"/>. <c>Error</c> is empty on success.</summary>
internal sealed record EvidenceKept(long Id, string Error = "") : Reply(Id);

/// <summary>How the cluster file on the disk compares with the one that the node runs.</summary>
internal enum FileState
{
    Same,

    /// <summary>The file is that of an earlier revision.</summary>
    Outdated,

    /// <summary>The file was changed by hand.</summary>
    Edited,
    Unreadable,

    /// <summary>
    /// The node runs a revision whose files could not be written yet (<see cref="InstallRevision.MayWriteLater"/>).
    /// </summary>
    Unwritten,
}

/// <summary>
/// Reports how the cluster file on disk compares with the running one, at the start and whenever the result changes.
/// </summary>
internal sealed record FileCompared(string Path, FileState State) : Event;
