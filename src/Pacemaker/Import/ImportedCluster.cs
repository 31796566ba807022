using Ocf.Configuration;

namespace Ocf.Pacemaker;

/// <summary>
/// A Pacemaker and Corosync cluster translated to an Ocf configuration, with remarks on what could not be translated.
/// </summary>
/// <param name="Remarks">In the order of their <see cref="ImportImpact"/>.</param>
public sealed record ImportedCluster(ClusterConfiguration Cluster, IReadOnlyList<ImportRemark> Remarks)
{
    /// <summary>
    /// Maps the CIB's node and resource names to their names in Ocf. A resource inside a clone maps to the clone's
    /// name.
    /// </summary>
    /// <remarks>For a globally unique clone, only the instances have entries, such as <c>ip:0</c>.</remarks>
    public IReadOnlyDictionary<string, string> Names { get; private init; } = new Dictionary<string, string>();

    /// <summary>How long actions have taken, as far as the CIB has a history.</summary>
    public IReadOnlyList<RecordedAction> History { get; private init; } = [];

    /// <summary>The <c>nodeid</c> of the nodes in <c>corosync.conf</c>, by their names in Ocf.</summary>
    internal IReadOnlyDictionary<string, uint> CorosyncIds { get; private init; } = new Dictionary<string, uint>();

    /// <summary>Imports a cluster from its CIB and <c>corosync.conf</c>.</summary>
    /// <param name="cib">The name of the file with the CIB, and its text.</param>
    /// <param name="corosync">The name and text of <c>corosync.conf</c>, or null if there is none.</param>
    /// <exception cref="System.Xml.XmlException">The text is no CIB.</exception>
    public static ImportedCluster Read((string Name, string Text) cib, (string Name, string Text)? corosync) =>
        Read(cib, corosync, sbd: null);

    /// <summary>Imports a cluster from its CIB, <c>corosync.conf</c> and <c>/etc/sysconfig/sbd</c>.</summary>
    public static ImportedCluster Read(
        (string Name, string Text) cib, (string Name, string Text)? corosync, (string Name, string Text)? sbd)
    {
        var (input, tree) = CibReader.ReadTree(cib.Text, now: 0);
        var ledger = new ImportLedger(cib.Name, tree);
        var corosyncFile =
            corosync is { } corosyncSource ? new CorosyncFile(corosyncSource.Name, corosyncSource.Text) : null;
        var sbdSettings = SbdImport.Parse(sbd?.Name ?? "", sbd?.Text ?? "");
        var import = new ClusterImport(input, tree, corosyncFile, sbdSettings, ledger);
        var cluster = import.Build();
        return new ImportedCluster(cluster, ledger.Finish([.. corosyncFile?.Sections ?? [], sbdSettings]))
        {
            Names = import.Names,
            CorosyncIds = import.CorosyncIds,
            History = RecordedAction.ReadAll(cib.Text, cluster),
        };
    }
}

/// <summary>A remark of the import that an administrator must review.</summary>
/// <param name="Line">The line number, from 1. Zero if the remark concerns the whole file.</param>
/// <param name="What">The text of the remark.</param>
public sealed record ImportRemark(string File, int Line, string What)
{
    public ImportImpact Impact { get; init; } = ImportImpact.Placement;

    /// <summary>
    /// Whether the Pacemaker cluster has this weakness too. Any other remark is about the translation.
    /// </summary>
    internal bool IsInherited { get; init; }

    /// <summary>Whether the remark is about a value that the files lack, and that the import has guessed.</summary>
    internal bool IsAssumption { get; init; }

    /// <summary>
    /// Whether the remark is about the timeout of an operation that the CIB lacks, and that pcs may have added.
    /// </summary>
    internal bool NamesDefaultTimeout { get; init; }
}
