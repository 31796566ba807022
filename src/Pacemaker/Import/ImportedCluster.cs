using Ocf.Configuration;

namespace Ocf.Pacemaker;

/// <summary>A cluster of Pacemaker and Corosync in Ocf's terms, and what of it has none.</summary>
/// <param name="Remarks">In the order of their <see cref="ImportImpact"/>.</param>
public sealed record ImportedCluster(ClusterConfiguration Cluster, IReadOnlyList<ImportRemark> Remarks)
{
    /// <summary>What Ocf calls the nodes and resources of the CIB; a part of a clone goes by the clone.</summary>
    /// <remarks>Of a globally unique clone only the instances have names, as <c>ip:0</c>.</remarks>
    public IReadOnlyDictionary<string, string> Names { get; private init; } = new Dictionary<string, string>();

    /// <summary>How long actions have taken, as far as the CIB has a history.</summary>
    public IReadOnlyList<RecordedAction> History { get; private init; } = [];

    /// <summary>The <c>nodeid</c> of the nodes in <c>corosync.conf</c>, by their names in Ocf.</summary>
    internal IReadOnlyDictionary<string, uint> CorosyncIds { get; private init; } = new Dictionary<string, uint>();

    /// <param name="cib">The name of the file with the CIB, and its text.</param>
    /// <param name="corosync">The same of <c>corosync.conf</c>; null if it is not there.</param>
    /// <exception cref="System.Xml.XmlException">The text is no CIB.</exception>
    public static ImportedCluster Read((string Name, string Text) cib, (string Name, string Text)? corosync) =>
        Read(cib, corosync, null);

    /// <summary>The same with <c>/etc/sysconfig/sbd</c>.</summary>
    public static ImportedCluster Read(
        (string Name, string Text) cib, (string Name, string Text)? corosync, (string Name, string Text)? sbd)
    {
        var (input, tree) = CibReader.ReadTree(cib.Text, now: 0);
        var ledger = new ImportLedger(cib.Name, tree);
        var file = corosync is { } given ? new CorosyncFile(given.Name, given.Text) : null;
        var settings = SbdImport.Parse(sbd?.Name ?? "", sbd?.Text ?? "");
        var import = new ClusterImport(input, tree, file, settings, ledger);
        var cluster = import.Make();
        return new ImportedCluster(cluster, ledger.Close([.. file?.Sections ?? [], settings]))
        {
            Names = import.Names,
            CorosyncIds = import.CorosyncIds,
            History = RecordedAction.In(cib.Text, cluster),
        };
    }
}

/// <summary>Something that an administrator must look at.</summary>
/// <param name="Line">From 1; zero if it concerns the whole file.</param>
public sealed record ImportRemark(string File, int Line, string What)
{
    public ImportImpact Impact { get; init; } = ImportImpact.Placement;

    /// <summary>The Pacemaker cluster has this weakness too. Any other remark is about the translation.</summary>
    internal bool IsInherited { get; init; }

    /// <summary>The files do not give a value, and the import has guessed one.</summary>
    internal bool IsAssumption { get; init; }

    /// <summary>It names the timeout of an operation that the CIB lacks, and that pcs may have added.</summary>
    internal bool NamesDefaultTimeout { get; init; }
}
