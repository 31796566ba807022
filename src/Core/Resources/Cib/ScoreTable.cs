using System.Collections;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// How much each resource wanted to be on each node. There are as many scores as nodes times resources, and few are
/// ever looked at, so each is made when it is asked for.
/// </summary>
internal sealed class ScoreTable(ClusterState state) : IReadOnlyList<PlacementScore>
{
    public int Count => state.Primitives.Length * state.Nodes.Count;

    public PlacementScore this[int index]
    {
        get
        {
            var instance = state.Primitives[index / state.Nodes.Count];
            var node = state.Nodes[index % state.Nodes.Count];
            Invariant.That(instance.Scores.Length == state.Nodes.Count);
            return new PlacementScore(instance.Id, node.Name, instance.Scores[node.Index]);
        }
    }

    public IEnumerator<PlacementScore> GetEnumerator()
    {
        for (var index = 0; index < Count; index++) yield return this[index];
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
