using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Locks;

namespace Ocf.Tests.Locks;

/// <summary>Paper 4.5: the locks of one name, by the rules of the VAXcluster.</summary>
public sealed class LockQueueTests
{
    private static readonly LockMode[] Modes = Enum.GetValues<LockMode>();

    /// <summary>Every cell.</summary>
    [Fact]
    public void The_compatibility_of_modes_is_that_of_the_table()
    {
        foreach (var granted in Modes)
        foreach (var requested in Modes)
        {
            Assert.Equal(LockModel.AreCompatible(granted, requested), granted.Allows(requested));
            Assert.Equal(granted.Allows(requested), requested.Allows(granted));
        }
    }

    /// <summary>What two modes have in common allows others all that either of them allows.</summary>
    [Fact]
    public void The_common_part_of_two_modes_is_the_greatest_within_both()
    {
        foreach (var left in Modes)
        foreach (var right in Modes)
        {
            var within = Modes.Where(mode => IsWithin(mode, left) && IsWithin(mode, right)).ToArray();
            var common = LockModes.StrongestCommon(left, right);
            Assert.Contains(common, within);
            Assert.All(within, mode => Assert.True(IsWithin(mode, common)));
        }

        static bool IsWithin(LockMode less, LockMode more) =>
            Modes.All(other => !LockModel.AreCompatible(more, other) || LockModel.AreCompatible(less, other));
    }

    /// <summary>Every step from every state that three locks can come to, in any number of steps.</summary>
    [Fact]
    public void Every_sequence_of_steps_of_three_locks_ends_as_in_the_model()
    {
        const int locks = 3;
        var steps = LockStep.All(locks).ToArray();
        var first = LockModel.Of(locks);
        var ways = new Dictionary<string, LockStep[]> { [first.Key] = [] };
        var left = new Queue<LockModel>([first]);
        while (left.TryDequeue(out var state))
        {
            var way = ways[state.Key];
            foreach (var step in steps)
            {
                if (state.Do(step) is not var (next, told)) continue;
                LockStep[] longer = [.. way, step];
                var (queue, claims) = Replay(way, locks);
                Assert.True(told == Do(queue, claims, step), $"{string.Join(" ", longer)}: the model says {told}");
                if (ways.TryAdd(next.Key, longer)) left.Enqueue(next);
            }
        }

        Assert.InRange(ways.Count, 1000, int.MaxValue);
    }

    private static (LockQueue, LockClaim?[]) Replay(LockStep[] steps, int locks)
    {
        var (queue, claims) = (new LockQueue(), new LockClaim?[locks]);
        foreach (var step in steps) Do(queue, claims, step);
        return (queue, claims);
    }

    private static string Do(LockQueue queue, LockClaim?[] claims, LockStep step)
    {
        var token = claims.Max(claim => claim?.Token ?? 0);
        ref var claim = ref claims[step.Lock];
        var told = "released";
        switch (step.Kind)
        {
            case "cancel":
                Assert.True(queue.Cancel(claim!));
                if (claim!.Mode is null) claim = null;
                told = "cancelled";
                break;
            case "release":
                queue.Release(claim!);
                claim = null;
                break;
            default:
                var asked = claim ?? new LockClaim(new ProgramCall(new NodeId(0), 1, (ulong)step.Lock));
                var verdict = queue.Request(asked, step.Mode, step.Kind == "try", ++token);
                if (verdict is LockRequestResult.Granted or LockRequestResult.Waiting) claim = asked;
                told = verdict.ToString().ToLowerInvariant();
                break;
        }

        while (queue.GrantNext(++token) is { } granted) told += $" {granted.Id.Number}={granted.Mode}";
        return told;
    }
}
