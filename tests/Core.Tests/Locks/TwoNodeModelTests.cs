using System.Collections.Immutable;
using Ocf.Locks;

namespace Ocf.Tests.Locks;

/// <summary>
/// Two lock managers do what <see cref="LockModel"/> says, for every
/// step from every state. Then each node crashes after each message of that step. The tier sets the length of the
/// sequences. A rest, in which the timers of the masters ring, may follow each step and does not count. Two sequences
/// are one state if they agree in the model, the kind of value, the nodes that have asked, and the
/// <see cref="MasterSketch"/>. Clients on one node are interchangeable.
/// </summary>
public sealed class TwoNodeModelTests(ITestOutputHelper output)
{
    private static readonly int Depth = Sweep.IsRelease ? 6 : 2;

    private static readonly LockStep[] Steps =
    [
        .. LockStep.All(ModelRun.Locks),
        .. Enumerable.Range(0, ModelRun.Locks).Select(at => new LockStep("die", at, default)),
        new("rest", 0, default),
    ];

    [Theory]
    [InlineData(0, 0, 0)]
    [InlineData(0, 0, 1)]
    [InlineData(0, 1, 1)]
    [InlineData(1, 1, 1)]
    public void Every_sequence_ends_as_in_the_model_also_with_a_crash(params int[] nodes)
    {
        var left = new PriorityQueue<State, int>([(new State(LockModel.Of(ModelRun.Locks), "", false, true, []), 0)]);
        var (seen, steps, crashes) = (new Dictionary<string, int>(), 0, 0);
        while (left.TryDequeue(out var state, out var depth))
            foreach (var step in Steps)
            {
                if (depth == Depth && step.Kind != "rest" || state.IsMirrored(step, nodes)) continue;
                if (state.After(step) is not var (next, told)) continue;
                var (messages, sketch) = CheckStep(nodes, next, told);
                var (key, length) = (next.KeyOn(nodes) + sketch, step.Kind == "rest" ? depth : depth + 1);
                for (var point = 0; point < 2 * (messages + 1); point++)
                    CheckCrash(nodes, state, next, victim: point % 2, after: point / 2);
                (steps, crashes) = (steps + 1, crashes + 2 * (messages + 1));
                if (seen.GetValueOrDefault(key, int.MaxValue) <= length) continue;
                seen[key] = length;
                left.Enqueue(next, length);
            }

        var byLength = seen.Values.CountBy(length => length).OrderBy(each => each.Key).Select(each => each.Value);
        output.WriteLine($"{seen.Count} states ({string.Join(" + ", byLength)}), {steps} steps, {crashes} crashes");
    }

    private static (int Messages, string Sketch) CheckStep(int[] nodes, State next, string told)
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
        return (messages, run.Pair.Sketch(ModelRun.Name));
    }

    private static void CheckCrash(int[] nodes, State before, State next, int victim, int after)
    {
        var run = Replay(nodes, next);
        run.Pair.Deliver(after);
        var expected = Recovered(run, at => nodes[at] != victim);
        var locks = Enumerable.Range(0, ModelRun.Locks).ToLookup(at => nodes[at] == victim);
        var isKept = locks[false].Any(at => run.Held[at] is not null);
        var mayHaveWritten = locks[true].Any(at => run.Held[at] >= LockMode.ProtectedWrite && run.Pending[at] is null);
        // A survivor knows the newest value if it allows no writer beside it, or if no writer has asked since a rest.
        var isKnown = !before.IsStale && !next.IsStale && locks[false].Any(at => run.Pending[at] is null
            && (run.Held[at] > LockMode.ConcurrentRead || run.Held[at] is not null && before.IsCalm && next.IsCalm));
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
            next.Check(!told.Value.IsStale || !isKnown, (victim, after, told, "is stale without need"));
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
    /// <param name="IsCalm">No client has had or wanted a writing mode since the beginning, or the last rest.</param>
    private sealed record State(
        LockModel Model, string Value, bool IsStale, bool IsCalm, ImmutableList<(LockStep Step, string? Value)> Way)
    {
        public string KeyOn(int[] nodes) =>
            $"{string.Concat(nodes.Select((_, at) => PlaceOf(at, nodes)).Order())} {Value == ""} {IsStale} {IsCalm} "
            + string.Concat(
                Way.Where(each => each.Step.Kind != "rest").Select(each => nodes[each.Step.Lock]).Distinct().Order());

        /// <summary>An earlier client on the same node has no lock either, and takes the same step.</summary>
        public bool IsMirrored(LockStep step, int[] nodes) => Model.Held[step.Lock] is null
            && Enumerable.Range(0, step.Lock).Any(at => PlaceOf(at, nodes) == PlaceOf(step.Lock, nodes));

        /// <summary>A writer leaves a value with "ask" wherever it may, and none with "try".</summary>
        public (State, string)? After(LockStep step)
        {
            if (step.Kind == "rest")
            {
                var hasWriter = Model.Held.Concat(Model.Wanted).Any(mode => mode >= LockMode.ProtectedWrite);
                return (this with { IsCalm = !hasWriter, Way = Way.Add((step, null)) }, "");
            }

            if (Model.Do(step) is not var (model, told)) return null;
            var isWriter = Model.Held[step.Lock] >= LockMode.ProtectedWrite;
            var left = isWriter && step.Kind == "ask" && step.Mode <= Model.Held[step.Lock] ? $"v{Way.Count}" : null;
            var (value, isStale) = model.Held.All(mode => mode is null)
                ? ("", false)
                : (left ?? Value, left is null && (IsStale || isWriter && step.Kind == "die"));
            var isCalm = IsCalm && step.Mode < LockMode.ProtectedWrite;
            return (new State(model, value, isStale, isCalm, Way.Add((step, left))), told);
        }

        public void Check<T>(bool isRight, T what)
        {
            if (!isRight)
                Assert.Fail($"{string.Join("; ", Way.Select(each => (each.Step.Kind, each.Step.Lock, each.Step.Mode)))}"
                    + $"\n{what}");
        }

        private (int, LockMode?, LockMode?, int) PlaceOf(int at, int[] nodes) =>
            (nodes[at], Model.Held[at], Model.Wanted[at], Model.Converting.AddRange(Model.Waiting).IndexOf(at));
    }
}
