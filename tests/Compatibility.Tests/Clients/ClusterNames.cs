namespace Ocf.Cli;

/// <summary>The names by which the tests of earlier releases set the timeout of <see cref="NameCompletion"/>.</summary>
internal static class ClusterNames
{
    public static TimeSpan Timeout { set => NameCompletion.Timeout = value; }

    public static TimeSpan Patience { set => NameCompletion.Timeout = value; }
}
