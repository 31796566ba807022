using System.Text.Json.Nodes;

namespace Ocf.Tests;

/// <summary><c>ocf rehearse --exhaustive</c> finds each of these reverted fixes from a cluster file alone.</summary>
[Slow, ReleaseOnly]
public sealed class RehearsedFixTests
{
    private const int Sound = -1;

    private static readonly Lazy<MutatedWorld> World = new(() => new MutatedWorld(MutatedCore.Image));

    /// <summary>Is called in the mutated world.</summary>
    public static string Rehearse(string[] arguments) => ProgramRun.Of(arguments).GetAwaiter().GetResult().Output;

    [Theory]
    [InlineData("orders-are-dropped", "architectures/pair-power")]
    [InlineData("a-node-alone-ignores-orders", "architectures/trio-storage")]
    [InlineData("a-node-alone-notifies-no-agent", "clusters/iscsi-target")]
    [InlineData("replicas-stop-first", "clusters/nfs-pair")]
    public void An_exhaustive_rehearsal_finds_a_reverted_fix(string id, string sample)
    {
        var mutant = SwarmHunt.Named(id);
        Assert.Contains(Broken(SwarmHunt.Mutants.IndexOf(mutant)), mutant.IsShownBy);
        Assert.Empty(Broken(Sound));

        string[] Broken(int active) =>
        [
            .. from cell in JsonNode.Parse(World.Value.Rehearse(
                    active, ["rehearse", $"samples/{sample}.yaml", "--exhaustive", "--faults", "1", "-o", "json"]))
                    ?["cells"]?.AsArray() ?? throw new InvalidOperationException("the rehearsal has no cells")
               from broken in cell?["worst"]?["broken"]?.AsArray() ?? []
               select $"{broken?["invariant"]}",
        ];
    }
}
