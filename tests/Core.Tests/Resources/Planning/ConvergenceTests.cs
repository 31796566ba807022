using CsCheck;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

/// <summary>
/// Whatever depends on what, and however the cluster came to be as it is: once its orders are carried out, it has
/// come to rest. A plan that undoes what the last one did would stop and start resources for ever.
/// </summary>
public sealed class ConvergenceTests
{
    private const int NodeCount = 3;

    /// <summary>Actions within which every plan must have come to its end.</summary>
    private const int Most = 100;

    private static readonly int[] Sizes = [1, 2, 1, 3];
    private static readonly int[] AnyScore = [0, 0, 0, 1, -1, 100, -100, Score.Infinity, Score.MinusInfinity];

    private static readonly Gen<ClusterConfiguration> AnyCluster = Gen.Select(
        Gen.Int[0, 4].Array[Sizes.Length],
        Gen.Int[0, AnyScore.Length - 1].Select(pick => AnyScore[pick]).Array[Sizes.Length * NodeCount],
        Gen.Int[0, 15].Array[Sizes.Length],
        Gen.Int[0, 9].Array[Sizes.Length],
        (clones, scores, colocations, orders) =>
        {
            var cluster = TestResources.Cluster(
                NodeCount, ClusterProperties.Default, resource => resource,
                group => group with
                {
                    Scores = scores[(group.Index * NodeCount)..((group.Index + 1) * NodeCount)],
                    Members = [.. group.Members.Select(member => member with
                    {
                        AllowsMigration = clones[group.Index] == 0 && group.Members.Count == 1,
                        CloneOptions = clones[group.Index] switch
                        {
                            1 => new CloneOptions(NodeCount, 0, false, false),
                            2 => new CloneOptions(NodeCount, 0, true, true),
                            3 => new CloneOptions(NodeCount, 1, false, true),
                            4 => new CloneOptions(2, 1, true, false),
                            _ => null,
                        },
                    })],
                },
                Sizes);
            return cluster with
            {
                Colocations =
                    [.. colocations.Index().Skip(1).SelectMany(each => Colocate(cluster, each.Index, each.Item))],
                Orders = [.. orders.Index().Skip(1).SelectMany(each => Order(cluster, each.Index, each.Item))],
            };
        });

    [Fact]
    public void Every_plan_comes_to_an_end() =>
        Gen.Select(
            AnyCluster,
            Gen.Int[0, 11].Select(pick => "......RRRFeL"[pick]).Array[NodeCount * Sizes.Sum()],
            Gen.UInt[0, 7],
            Gen.Int).Sample((cluster, letters, standby, order) =>
        {
            var count = Sizes.Sum();
            var rows = Enumerable.Range(0, NodeCount).Select(node => new string(letters, node * count, count));
            var table = new PlannerTable(cluster, [.. rows]);
            table.Situation = table.Situation with { Standby = new NodeSet(standby == 7 ? 0 : standby) };
            if (CarryOut(table, new Random(order)) is not { } history) return;
            Assert.Fail($"{Describe(cluster)}{string.Join('\n', rows)}\nstandby {table.Situation.Standby}\n{history}");
        });

    /// <summary>Also of states to which no single fault leads.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(6)]
    public void A_resource_that_moves_alive_comes_to_rest_from_any_state(int standby)
    {
        const string letters = ".sRtFXelL?";
        var cluster = TestResources.Cluster(
            NodeCount, ClusterProperties.Default, resource => resource with { AllowsMigration = true },
            group => group, 1);
        foreach (var one in letters)
        foreach (var two in letters)
        foreach (var three in letters)
        {
            var table = new PlannerTable(cluster, $"{one}", $"{two}", $"{three}");
            table.Situation = table.Situation with { Standby = new NodeSet((ulong)standby) };
            Assert.Null(CarryOut(table, new Random(1)));
        }
    }

    /// <summary>Carries out one planned action after the other, and plans anew after each.</summary>
    /// <returns>Null if nothing is left to do at last; else the last actions.</returns>
    private static string? CarryOut(PlannerTable table, Random random)
    {
        var targets = new NodeId?[table.Situation.LastTargets.Count];
        var history = new List<string>();
        while (history.Count < Most)
        {
            var plan = table.Plan();
            for (var i = 0; i < targets.Length; i++) targets[i] = plan.Targets[i] ?? targets[i];
            table.Situation = table.Situation with { LastTargets = targets };
            if (plan.Actions.Count == 0) return null;
            var next = plan.Actions[random.Next(plan.Actions.Count)];
            history.Add($"{table.Text()}: {next.Action} r{next.Resource} n{next.Node.Index}");
            table.Do(next);
        }

        return string.Join('\n', history.TakeLast(20));
    }

    private static string Describe(ClusterConfiguration cluster)
    {
        var text = "";
        foreach (var group in cluster.Groups)
            text += $"{group.Id}: {group.Members.Count}, {string.Join(' ', group.Scores)}, {group.CloneOptions}\n";
        foreach (var each in cluster.Colocations)
            text += $"{each.Dependent} with {each.Primary} {each.PrimaryRole}: {each.Score}\n";
        foreach (var each in cluster.Orders) text += $"{each.FirstAction} {each.First} then {each.Then}: {each.Kind}\n";
        return text;
    }

    private static IEnumerable<ColocationConstraint> Colocate(ClusterConfiguration cluster, int group, int choice)
    {
        if (choice < 5) yield break;
        var score = choice switch { 5 => 100, 6 => Score.MinusInfinity, 7 => -100, _ => Score.Infinity };
        var primary = cluster.Groups[choice % group];
        var role = primary.CloneOptions is { IsPromotable: true } && choice >= 13 ? Role.Promoted : Role.Unknown;
        yield return new ColocationConstraint(
            $"c{group}", $"g{group}", Role.Unknown, primary.Id, role, score, null, null, []);
    }

    private static IEnumerable<OrderConstraint> Order(ClusterConfiguration cluster, int group, int choice)
    {
        if (choice < 5) yield break;
        var kind = choice switch { 5 => OrderKind.Optional, 6 => OrderKind.Serialize, _ => OrderKind.Mandatory };
        var first = cluster.Groups[choice % group];
        var action = first.CloneOptions is { IsPromotable: true } && choice == 8 ? "promote" : "start";
        yield return new OrderConstraint(
            $"o{group}", first.Id, action, $"g{group}", "start", kind, kind != OrderKind.Serialize, true, []);
    }
}
