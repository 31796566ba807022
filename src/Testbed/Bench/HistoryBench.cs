using System.Diagnostics;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Measures the linearizability checker on a history in which several clients use one register concurrently. Values
/// repeat, so that the checker has to consider many orders.
/// </summary>
internal static class HistoryBench
{
    private const int Clients = 5;
    private const int Values = 5;

    /// <summary>A value that no client ever wrote.</summary>
    private const int UnwrittenValue = 99;

    public static BenchRow Run(string name, int operations, bool isViolated)
    {
        var history = GenerateHistory(operations, isViolated);
        var checker = new LinearizabilityChecker(RegisterModel.Kind);
        checker.Check(GenerateHistory(operations / 10, isViolated)); // Warm up the JIT before measuring.
        var bytesBefore = GC.GetAllocatedBytesForCurrentThread();
        var clock = Stopwatch.StartNew();
        var verdict = checker.Check(history).Verdict;
        var wallTime = clock.Elapsed;
        var bytes = GC.GetAllocatedBytesForCurrentThread() - bytesBefore;
        if (verdict != (isViolated ? Verdict.Failed : Verdict.Held))
            throw new InvalidOperationException($"the history '{name}' came out as {verdict}");
        // The times in a history are nanoseconds.
        var virtualTime = TimeSpan.FromMicroseconds(history.Entries[^1].Time / 1000);
        return new BenchRow(name, Clients, virtualTime, wallTime, operations, bytes);
    }

    /// <summary>
    /// Generates a linearizable history of a register. If <c>isViolated</c> is set, one read near the end returns a
    /// value that no client wrote.
    /// </summary>
    public static History GenerateHistory(int operations, bool isViolated)
    {
        var choices = new SeededChoices(1);
        var stream = choices.Open("bench", "history");
        var history = new History();
        var register = HistoryValue.None;
        var clients = new Client?[Clients];
        // An operation has three steps: it is invoked, it takes effect on the register, and it returns. Each iteration
        // lets a random client make its next step. A client without an operation in progress is null.
        for (var step = 0; history.Operations.Count < operations || clients.Any(each => each is not null); step++)
        {
            var clientIndex = (int)choices.Choose(stream, Clients);
            var time = step * 1_000_000L; // One millisecond per step, in nanoseconds.
            if (clients[clientIndex] is not { } pending)
            {
                if (history.Operations.Count == operations) continue;
                var function = choices.Choose(stream, count: 2) == 0 ? "read" : "write";
                var argument = function == "read" ? HistoryValue.None : HistoryValue.Of(choices.Choose(stream, Values));
                var entry = new HistoryEntry(time, clientIndex, EntryType.Invoke, function, Key: "", argument);
                clients[clientIndex] = new Client(entry);
                history.Add(entry);
            }
            else if (pending.Answer is null)
            {
                if (pending.Entry.Function == "write") register = pending.Entry.Value;
                var isNearEnd = history.Operations.Count > operations - operations / 10;
                var isWrong = isViolated && pending.Entry.Function == "read" && isNearEnd;
                var answer = isWrong ? HistoryValue.Of(UnwrittenValue) : register;
                // Only one read returns the wrong value.
                if (answer != register) isViolated = false;
                clients[clientIndex] = pending with { Answer = answer };
            }
            else
            {
                history.Add(pending.Entry with { Time = time, Type = EntryType.Ok, Value = pending.Answer });
                clients[clientIndex] = null;
            }
        }

        return history;
    }

    /// <summary>A client's operation in progress.</summary>
    /// <param name="Answer">The value that it will return; null until it has taken effect.</param>
    private sealed record Client(HistoryEntry Entry, HistoryValue? Answer = null);
}
