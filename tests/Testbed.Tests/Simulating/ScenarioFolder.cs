using System.Xml.Linq;

namespace Ocf.Tests;

/// <summary>A temporary folder with small scenarios, and with the results of their runs.</summary>
internal sealed class ScenarioFolder : IDisposable
{
    /// <summary>Its resource runs on n1, and can fail over.</summary>
    public const string Cluster = """
        {nodes: [n1, n2, n3], fencing: [{id: pdu, agent: "sim:power-switch"}],
          resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}]}
        """;

    public static readonly string PinnedCluster =
        Cluster.Replace("prefer: {n1: 100}", "avoid: {n2: INFINITY, n3: INFINITY}");

    public string Root { get; } = Directory.CreateTempSubdirectory("ocf-scenarios-").FullName;

    public string Results => At("results");

    public void Dispose() => Directory.Delete(Root, recursive: true);

    public string At(string name) => Path.Combine(Root, name);

    /// <summary>Writes a scenario called <c>s</c>. With the usual cluster, its steps are in line 5.</summary>
    /// <param name="more">Further keys of the file.</param>
    public string Write(string steps, string expect, string cluster = Cluster, string more = "", string file = "s.yaml")
    {
        File.WriteAllText(
            At(file), $"ocf: 1\nname: s\ncluster: {cluster}\nsteps: [{steps}]\nexpect: {{{expect}}}\n{more}\n");
        return At(file);
    }

    /// <summary>The names of the test cases in a JUnit file that have an element of that name.</summary>
    public IReadOnlyList<string> CasesWith(string element, string junitFile) =>
    [
        .. XDocument.Load(Path.Combine(Results, junitFile)).Descendants(element)
            .Select(each => each.Parent?.Attribute("name")?.Value ?? ""),
    ];
}
