using Ocf.Changes;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary>A node checks a recovery itself, whatever its client has checked.</summary>
public sealed class RecoveryTests
{
    private readonly ChangingCluster _three = new(ChangingCluster.WithVotes(1, 1, 1));

    [Theory]
    [InlineData(0b000, 0b110, 0, "no member is absent")]
    [InlineData(0b100, 0b100, 1, "has quorum")]
    [InlineData(0b110, 0b100, 0, "name exactly these")]
    [InlineData(0b110, 0b110, 1, "changed meanwhile")]
    public void A_wrong_request_writes_nothing(ulong off, ulong named, int secondVotes, string why)
    {
        Assert.Contains(why, Recover(off, named, secondVotes).Refusal);
        Assert.DoesNotContain(_three.Cluster.Nodes[0].Written, each => each.Key.Tag == GenerationRecord.Wire.Tag);
    }

    [Fact]
    public void After_a_crash_before_the_new_file_there_is_no_quorum_until_the_command_is_repeated()
    {
        var (survivor, installed) = (_three.Cluster.Nodes[0], _three.Files[0]);
        _three.Fault = (_, call) =>
        {
            if (call is not InstallRevision install) return null;
            installed = install.Next;
            return new RevisionInstalled(call.Id);
        };
        Assert.Equal("", Recover(0b110, 0b110, 0).Refusal);
        survivor.Restart();
        _three.Cluster.RunSeconds(10);
        Assert.False(survivor.IsQuorate);

        Assert.Equal("", Recover(0, 0b110, 0).Refusal);
        _three.Files[0] = installed;
        survivor.Restart();
        _three.Cluster.RunSeconds(10);
        Assert.True(survivor.IsQuorate);
    }

    private RecoveryPlan Recover(ulong off, ulong named, int secondVotes)
    {
        foreach (var node in new NodeSet(off)) _three.Cluster.Nodes[node.Index].PowerOff();
        _three.Cluster.RunSeconds(10);
        var file = _three.Write(ChangingCluster.WithVotes(1, secondVotes, 0));
        var client = _three.Begin(new RecoverCluster(new NodeSet(named), file.Content, ""));
        _three.Cluster.RunSeconds(1);
        return client.Last<RecoveryPlan>();
    }
}
