using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Reads constraints in the syntax of <c>ocf constraint add</c>, for a cluster that has no file.</summary>
public static class AddedConstraints
{
    /// <summary>Returns the cluster with its constraints replaced by the given ones, each a list of words.</summary>
    public static ReadResult<ClusterConfiguration> Read(ClusterConfiguration cluster, IEnumerable<string[]> sentences)
    {
        var constraints = new MappingBuilder().Mapping;
        string? firstError = null;
        // Add each constraint to the mapping. Once there is an error, "??=" skips the remaining ones.
        foreach (var words in sentences.SelectMany(ExpandPerNode))
            firstError ??= ConstraintTree.Add(ref constraints, words)?.Text;

        // Write the constraints as YAML and read them back, so that they are validated like those of a cluster file.
        var yaml = firstError is null ? YamlWriter.Write(constraints) : "{}";
        return FileReader.Read(yaml, "--constraint", (root, values) =>
        {
            if (firstError is not null) values.Diagnostics.Error(root.Place, Codes.UnknownWord, firstError);
            // The reader of constraints needs only the names and ids of the nodes. The other fields are placeholders.
            NodeEntry[] nodes =
            [
                .. cluster.Names.Select(name => new NodeEntry(name, root.Place, Votes: 1, Port: 0, ClockModel.Right)
                {
                    Id = cluster.FindNode(name) ?? default(NodeId),
                }),
            ];
            var reader = new ConstraintsReader(
                values, new GroupIndex(cluster.Groups), new ResourceSets(values),
                new NodeNames(nodes, values.Diagnostics), implicitLocations: []);
            reader.Read((root as YamlMapping)?.Find("constraints"));
            return cluster with
            {
                Locations = reader.Locations, Colocations = reader.Colocations,
                Orders = reader.Orders, Tickets = reader.Tickets,
            };
        });
    }

    /// <summary>
    /// Expands <c>location vip prefers alice=100 bob</c> into one constraint for each node, such as <c>location vip on
    /// alice score=100</c>. With <c>avoids</c> the scores are negated. Any other constraint is returned unchanged.
    /// </summary>
    private static IEnumerable<string[]> ExpandPerNode(string[] words)
    {
        if (words is not ["location", var id, "prefers" or "avoids", _, ..]) return [words];
        return from nodeAndScore in words.Skip(3).Select(each => each.Split('=', 2))
               let writtenScore = nodeAndScore.ElementAtOrDefault(1) ?? "INFINITY"
               let score = words[2] == "avoids" && Score.Parse(writtenScore) is { } number
                   ? ScoreText.Write(-number)
                   : writtenScore
               select new[] { "location", id, "on", nodeAndScore[0], $"score={score}" };
    }
}
