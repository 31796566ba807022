using Ocf.Configuration;

namespace Ocf.Pacemaker;

/// <summary>A cluster of Pacemaker and Corosync in Ocf's terms, and what of it has none.</summary>
public sealed record ImportedCluster(ClusterConfiguration Cluster, IReadOnlyList<ImportRemark> Remarks)
{
    /// <summary>What Ocf calls the nodes and resources of the CIB; a part of a clone goes by the clone.</summary>
    /// <remarks>Of a globally unique clone only the instances have names, as <c>ip:0</c>.</remarks>
    public IReadOnlyDictionary<string, string> Names { get; private init; } = new Dictionary<string, string>();

    /// <summary>How long actions have taken, as far as the CIB has a history.</summary>
    public IReadOnlyList<RecordedAction> History { get; private init; } = [];

    /// <param name="cib">The name of the file with the CIB, and its text.</param>
    /// <param name="corosync">The same of <c>corosync.conf</c>; null if it is not there.</param>
    /// <exception cref="System.Xml.XmlException">The text is no CIB.</exception>
    public static ImportedCluster Read((string Name, string Text) cib, (string Name, string Text)? corosync)
    {
        var read = CibReader.Read(cib.Text, now: 0);
        var remarks = new ImportRemarks(cib.Name, cib.Text);
        foreach (var each in read.Unsupported) remarks.AddAt(each.Line, $"'{each.What}' is not known");
        Unimported.Name(cib.Text, remarks);
        var file = corosync is { } given ? new CorosyncFile(given.Name, given.Text) : null;
        var import = new ClusterImport(read, file, remarks);
        var cluster = import.Make();
        return new ImportedCluster(cluster, [.. remarks.All, .. Unimported.In(file, cluster.Networks)])
        {
            Names = import.Names,
            History = RecordedAction.In(cib.Text, cluster),
        };
    }
}

/// <summary>Something that an administrator must look at.</summary>
/// <param name="Line">From 1; zero if it concerns the whole file.</param>
public sealed record ImportRemark(string File, int Line, string What)
{
    public ImportImpact Impact { get; init; } = ImportImpact.Placement;
}

/// <summary>Collects remarks, and finds the lines that they are about.</summary>
internal sealed class ImportRemarks(string file, string text)
{
    private readonly string[] _lines = text.Split('\n');
    private readonly List<ImportRemark> _all = [];

    public IReadOnlyList<ImportRemark> All => [.. _all.Distinct().OrderBy(each => (each.File != file, each.Line))];

    /// <param name="named">The id, or the name of an attribute, that stands in the line.</param>
    /// <param name="owner">The id of what the attribute belongs to.</param>
    public void Add(string named, string what, string owner = "") =>
        AddAt(Find(named, owner == "" ? 0 : Math.Max(0, Find(owner, 0) - 1)), what);

    private int Find(string named, int from) =>
        Array.FindIndex(_lines, from, line => line.Contains($"\"{named}\"", StringComparison.Ordinal)) + 1;

    public void AddAt(int line, string what) => Add(new ImportRemark(file, line, what));

    public void Add(ImportRemark remark) => _all.Add(remark);
}
