using Ocf.Changes;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Tests;

public sealed class EvidenceKeeperTests
{
    private readonly Effects _effects = new();
    private readonly EvidenceWriter _keeper =
        new(new ChangeContext(new(default, ChangingCluster.WithVotes(1)), (_, _, _) => []));

    [Theory]
    [InlineData(false, "cannot write the cluster's id")]
    [InlineData(true, "cannot join the cluster, because it cannot drop change 0")]
    public void A_write_that_fails_is_shown_and_repeated_and_logged_once(bool drops, string warning)
    {
        _keeper.StartWrite(new Evidence(7, 0), drops, _effects);
        for (var i = 0; i < 3; i++)
        {
            _keeper.OnWriteCompleted(new EvidenceKept(All<KeepEvidence>()[i].Id, "read-only"), _effects);
            Assert.StartsWith(warning, _keeper.Failure?.Text);
            _keeper.OnTimer(All<ChangeTimer>()[i], _effects);
        }

        Assert.Single(All<RevisionProgress>());
        Assert.Single(All<KeepEvidence>().DistinctBy(call => (call.Evidence, call.DropsRevision)));
        _keeper.OnWriteCompleted(new EvidenceKept(All<KeepEvidence>()[3].Id), _effects);
        Assert.Null(_keeper.Failure);
    }

    private List<T> All<T>() => [.. Enumerable.Range(0, _effects.Count).Select(i => _effects[i].Event).OfType<T>()];
}
