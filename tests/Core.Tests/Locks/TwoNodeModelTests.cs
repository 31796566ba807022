using System.Collections.Immutable;
using Ocf.Locks;

namespace Ocf.Tests.Locks;

/// <summary>
/// LK2, LK5 to LK7, LK12 to LK14, LK18, LK20, LK21: two lock managers do what <see cref="LockModel"/> says, for every
/// step from every state. Then each node crashes after each message of that step. OCF_STEPS sets the length of the
/// sequences. Two sequences count as one state if they agree in the model, in the kind of value, and in which nodes
/// have used the name first and since, which decides where the name is mastered.
/// </summary>
public sealed class TwoNodeModelTests(ITestOutputHelper output)
{
    private static readonly int Depth = int.Parse(Environment.GetEnvironmentVariable("OCF_STEPS") ?? "2");

    private static readonly LockStep[] Steps =
    [
        .. LockStep.All(ModelRun.Locks),
        .. Enumerable.Range(0, ModelRun.Locks).Select(at => new LockStep("die", at, default)),
    ];

    [Theory]
    [InlineData(0, 0, 0)]
    [InlineData(0, 0, 1)]
    [InlineData(0, 1, 1)]
    [InlineData(1, 1, 1)]
    public void Every_sequence_ends_as_in_the_model_also_with_a_crash(params int[] nodes)
    {
        var left = new Queue<State>([new State(LockModel.Of(ModelRun.Locks), "", false, [])]);
        var (seen, steps, crashes) = (new HashSet<string>(), 0, 0);
        while (left.TryDequeue(out var state))
            foreach (var step in Steps)
            {
                if (state.After(step) is not var (next, told)) continue;
                var messages = CheckStep(nodes, next, told);
                for (var point = 0; point < 2 * (messages + 1); point++)
                    CheckCrash(nodes, next, victim: point % 2, after: point / 2);
                (steps, crashes) = (steps + 1, crashes + 2 * (messages + 1));
                if (next.Way.Count < Depth && seen.Add(next.KeyOn(nodes))) left.Enqueue(next);
            }

        output.WriteLine($"{seen.Count} states, {steps} steps, {crashes} crashes");
    }

    private static int CheckStep(int[] nodes, State next, string told)
    {
        var run = Replay(nodes, next);
        var messages = run.Pair.Deliver();
        next.Check(next.Model.Held.SequenceEqual(run.Held), "other modes are granted");
        next.Check(next.Model.Wanted.SequenceEqual(run.Pending.Select(each => each?.Mode)), "other requests wait");
        foreach (var (_, answer) in run.Heard)
            next.Check(
                answer.Outcome == LockOutcome.Granted
                    ? (answer.Value.Text, answer.Value.IsStale) == (next.Value, next.IsStale)
                    : told.StartsWith($"{answer.Outcome}", StringComparison.OrdinalIgnoreCase),
                answer);
        return messages;
    }

    private static void CheckCrash(int[] nodes, State next, int victim, int after)
    {
        var run = Replay(nodes, next);
        run.Pair.Deliver(after);
        var expected = Recovered(run, at => nodes[at] != victim);
        var locks = Enumerable.Range(0, ModelRun.Locks).ToLookup(at => nodes[at] == victim);
        var isKept = locks[false].Any(at => run.Held[at] is not null);
        var mayHaveWritten = locks[true].Any(at => run.Held[at] >= LockMode.ProtectedWrite && run.Pending[at] is null);
        run.Heard.Clear();
        run.Pair.Crash(victim);
        run.Pair.Deliver();
        foreach (var at in locks[false])
            next.Check(
                expected.Wanted[at] == run.Pending[at]?.Mode
                && (expected.Held[at] == run.Held[at] || run.Pending[at] is not null),
                (victim, after, at, run.Held[at], run.Pending[at]));
        // A conversion to the same mode reads the value.
        var grants = run.Heard.ToList();
        foreach (var at in locks[false].Where(at => run.Held[at] is not null && run.Pending[at] is null))
        {
            run.Begin(new LockStep("try", at, run.Held[at]!.Value), null);
            run.Pair.Deliver();
            next.Check(run.Heard is [{ Told.Outcome: LockOutcome.Granted }], (victim, after, at, "is lost"));
            grants.AddRange(run.Heard);
        }

        foreach (var (_, told) in grants.Where(each => each.Told.Outcome == LockOutcome.Granted))
        {
            var isNewest = !mayHaveWritten && !next.IsStale && told.Value.Text == next.Value;
            var isGone = !isKept && told.Value.Text == "";
            next.Check(told.Value.IsStale || isNewest || isGone, (victim, after, told));
        }
    }

    /// <summary>
    /// The rule of recovery: the survivors keep what they were told, or of a conversion what both modes have in common,
    /// and ask again.
    /// </summary>
    private static LockModel Recovered(ModelRun run, Func<int, bool> survives)
    {
        var model = LockModel.Of(ModelRun.Locks) with
        {
            Held = [.. run.Held.Select((mode, at) => survives(at) ? Common(mode, run.Pending[at]?.Mode) : null)],
        };
        return run.Unanswered.Where(step => survives(step.Lock) && step.Kind != "cancel")
            .Aggregate(model, (now, step) => now.Do(step)!.Value.Next);
    }

    private static LockMode? Common(LockMode? held, LockMode? wanted) => (held, wanted) switch
    {
        (LockMode.ConcurrentWrite, LockMode.ProtectedRead) or (LockMode.ProtectedRead, LockMode.ConcurrentWrite) =>
            LockMode.ConcurrentRead,
        _ => wanted < held ? wanted : held,
    };

    /// <summary>The messages of the last step are still under way.</summary>
    private static ModelRun Replay(int[] nodes, State state)
    {
        var run = new ModelRun(nodes);
        foreach (var (step, value) in state.Way)
        {
            run.Pair.Deliver();
            run.Begin(step, value);
        }

        return run;
    }

    /// <summary>The model with the value of the name, and the steps that have led there.</summary>
    private sealed record State(
        LockModel Model, string Value, bool IsStale, ImmutableList<(LockStep Step, string? Value)> Way)
    {
        public string KeyOn(int[] nodes) =>
            $"{Model.Key} {Value == ""} {IsStale} "
            + string.Concat(Way.Select(each => nodes[each.Step.Lock]).Distinct());

        /// <summary>A writer leaves a value with "ask" wherever it may, and none with "try".</summary>
        public (State, string)? After(LockStep step)
        {
            if (Model.Do(step) is not var (model, told)) return null;
            var isWriter = Model.Held[step.Lock] >= LockMode.ProtectedWrite;
            var left = isWriter && step.Kind == "ask" && step.Mode <= Model.Held[step.Lock] ? $"v{Way.Count}" : null;
            var (value, isStale) = model.Held.All(mode => mode is null)
                ? ("", false)
                : (left ?? Value, left is null && (IsStale || isWriter && step.Kind == "die"));
            return (new State(model, value, isStale, Way.Add((step, left))), told);
        }

        public void Check<T>(bool isRight, T what)
        {
            if (!isRight)
                Assert.Fail($"{string.Join("; ", Way.Select(each => (each.Step.Kind, each.Step.Lock, each.Step.Mode)))}"
                    + $"\n{what}");
        }
    }
}
