namespace Ocf.Pacemaker;

/// <summary>
/// Looks for one kind of configuration mistake. A check of the meaning of resources and constraints reads the typed
/// model. A check of names, spellings or <c>corosync.conf</c> reads the files, because the model does not have those
/// details.
/// </summary>
internal sealed class Check
{
    public Check(string kind, Func<ClusterModel, IEnumerable<Mistake>> find)
    {
        Kind = kind;
        FindInModel = find;
    }

    public Check(string kind, Func<ClusterFiles, IEnumerable<Finding>> find)
    {
        Kind = kind;
        FindInFiles = find;
    }

    /// <summary>The name of this kind of mistake in reports, such as <c>short-timeout</c>.</summary>
    public string Kind { get; }

    /// <summary>Searches the model. Finds nothing if this check reads the files instead.</summary>
    public Func<ClusterModel, IEnumerable<Mistake>> FindInModel { get; } = _ => [];

    /// <summary>Searches the files. Finds nothing if this check reads the model instead.</summary>
    public Func<ClusterFiles, IEnumerable<Finding>> FindInFiles { get; } = _ => [];
}
