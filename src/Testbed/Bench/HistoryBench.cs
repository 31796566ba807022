using System.Diagnostics;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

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
        var history = Make(operations, isViolated);
        var checker = new LinearizabilityChecker(RegisterModel.Kind);
        checker.Check(Make(operations / 10, isViolated)); // Warm up the JIT before measuring.
        var bytes = GC.GetAllocatedBytesForCurrentThread();
        var clock = Stopwatch.StartNew();
        var verdict = checker.Check(history).Verdict;
        var wall = clock.Elapsed;
        bytes = GC.GetAllocatedBytesForCurrentThread() - bytes;
        if (verdict != (isViolated ? Verdict.Failed : Verdict.Held))
            throw new InvalidOperationException($"the history '{name}' came out as {verdict}");
        // The times in a history are nanoseconds.
        var took = TimeSpan.FromMicroseconds(history.Entries[^1].Time / 1000);
        return new BenchRow(name, Clients, took, wall, operations, bytes);
    }

    /// <summary>
    /// Generates a linearizable history of a register. If <c>isViolated</c> is set, one read near the end returns a
    /// value that no client wrote.
    /// </summary>
    public static History Make(int operations, bool isViolated)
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
            var at = (int)choices.Choose(stream, Clients);
            var time = step * 1_000_000L;
            if (clients[at] is not { } client)
            {
                if (history.Operations.Count == operations) continue;
                var function = choices.Choose(stream, count: 2) == 0 ? "read" : "write";
                var given = function == "read" ? HistoryValue.None : HistoryValue.Of(choices.Choose(stream, Values));
                var entry = new HistoryEntry(time, at, EntryType.Invoke, function, Key: "", given);
                clients[at] = new Client(entry);
                history.Add(entry);
            }
            else if (client.Answer is null)
            {
                if (client.Entry.Function == "write") register = client.Entry.Value;
                var isNearEnd = history.Operations.Count > operations - operations / 10;
                var isWrong = isViolated && client.Entry.Function == "read" && isNearEnd;
                var answer = isWrong ? HistoryValue.Of(UnwrittenValue) : register;
                // Only one read returns the wrong value.
                isViolated &= answer == register;
                clients[at] = client with { Answer = answer };
            }
            else
            {
                history.Add(client.Entry with { Time = time, Type = EntryType.Ok, Value = client.Answer });
                clients[at] = null;
            }
        }

        return history;
    }

    /// <summary>A client's operation in progress.</summary>
    /// <param name="Answer">The value that it will return; null until it has taken effect.</param>
    private sealed record Client(HistoryEntry Entry, HistoryValue? Answer = null);
}
