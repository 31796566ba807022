using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Tests.Nodes;

/// <summary>Rivals that do not wait for each other race on the disks, one sector at a time.</summary>
public sealed class QuorumDisksTests
{
    private const int Rivals = 3;

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Exactly_one_rival_wins_in_spite_of_errors_and_restarts(int devices)
    {
        for (var seed = 0; seed < 300; seed++)
            Assert.Equal((seed, 1), (seed, new Race(devices, new Random(seed)).Winners().Count));
    }

    [Fact]
    public void A_ledger_that_is_overwritten_for_other_devices_leaves_its_newest_view()
    {
        var ledger = GrantLedger.Empty.WithGrant(Claims.Of(5, 0b01));
        var register = VoteRegister.Empty.Accept(1, ledger).Accept(1, ledger);
        Assert.Equal((ViewId.None, ledger.Newest.View), (register.Floor, register.Accept(2, GrantLedger.Empty).Floor));
    }

    private sealed class Race(int devices, Random random)
    {
        private readonly Payload[][] _disks = [.. Enumerable.Range(0, devices).Select(_ => new Payload[Rivals])];
        private readonly QuorumDiskLink?[] _links = new QuorumDiskLink?[Rivals];
        private readonly List<(byte Node, IEnumerator<QuorumDiskReply?> Steps)> _calls = [];
        private readonly Effects _effects = new();
        private long _lastCall;
        private ulong _identity;
        private int _step;

        private bool IsFaulty => _step < 400 && random.Next(8) == 0;

        public NodeSet Winners()
        {
            var winners = NodeSet.Empty;
            for (; _step < 600 || (winners.IsEmpty && _step < 20_000); _step++)
            {
                if (_calls.Count == 0 || random.Next(10) == 0)
                {
                    Poll((byte)random.Next(Rivals));
                    continue;
                }

                var (node, steps) = _calls[random.Next(_calls.Count)];
                if (!steps.MoveNext() || steps.Current is not { } reply) continue;
                _calls.Remove((node, steps));
                var verdict = _links[node]?.OnReply(Claims.At(_step), reply, _effects);
                if (verdict?.Outcome == VoteOutcome.Granted) winners += new NodeId(node);
                TakeCalls(node);
            }

            return winners;
        }

        private void Poll(byte node)
        {
            if (_links[node] is not { } link || IsFaulty)
            {
                _calls.RemoveAll(call => call.Node == node);
                string[] paths = [.. Enumerable.Range(0, devices).Select(i => $"{i}")];
                _links[node] = link = new QuorumDiskLink(new NodeId(node), (ulong)_step, paths, () => ++_lastCall);
            }

            // The cluster enrols once: all disks, or those that work at that moment.
            if (_identity == 0) _identity = link.Identity;
            var report = Claims.Of(2UL + node, 1UL << node, identity: _identity);
            link.Poll(Claims.At(_step), new VotePoll(report, Claims.Terms with { TimeoutMs = 0 }), _effects);
            TakeCalls(node);
        }

        private void TakeCalls(byte node)
        {
            for (var i = 0; i < _effects.Count; i++) _calls.Add((node, Run(node, (QuorumDiskCall)_effects[i].Event)));
            _effects.Clear();
        }

        private IEnumerator<QuorumDiskReply?> Run(byte node, QuorumDiskCall call)
        {
            var (disk, identity, read) = (_disks[call.Device[0] - '0'], (ulong)call.Device[0], new Payload[Rivals]);
            var failed = new QuorumDiskReply(call.Id, 0, [], "input/output error");
            if (IsFaulty) yield return failed;
            if (call.Identity == identity) disk[node] = call.Sector;
            for (var i = 0; i < Rivals; i++)
            {
                yield return null;
                read[i] = disk[i];
            }

            yield return IsFaulty ? failed : new QuorumDiskReply(call.Id, identity, read);
        }
    }
}
