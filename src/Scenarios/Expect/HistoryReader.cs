namespace Ocf.Scenarios;

/// <summary>
/// Reads an entry of <c>expect.history</c> in a scenario file, which names a workload and the consistency check to run
/// on the operations of its clients.
/// </summary>
internal sealed class HistoryReader(ScenarioReadContext context, IReadOnlyList<Workload> workloads)
{
    /// <summary>Reads the entry as a claim. Returns null if it names no valid workload.</summary>
    /// <param name="readId">Reads the claim's id. Its argument is the default, for a claim without an id.</param>
    public Claim? Read(MappingReader reader, Func<string, string> readId)
    {
        var place = reader.Mapping.Place;
        var id = readId($"history-{place.Line}");
        var workloadIndex = ReadWorkload(reader.Require("workload"));
        var checkNode = reader.Require("check");
        string[] unsupportedChecks = ["sequential", "lock-service", "fair", "total-order", "no-lost-writes"];
        // Each of the keys 'check' and 'per' has only one valid word. They are read only to report any other word, so
        // the Boolean values that Word needs are dummies.
        var isCheckRejected = context.Values.RejectUnsupported(checkNode, "a check of histories", unsupportedChecks);
        if (!isCheckRejected) context.Values.Word(checkNode, "'check'", otherwise: true, ("linearizable", true));
        context.Values.Word(reader.Get("per"), "'per'", otherwise: true, ("key", true));
        reader.Finish();
        if (workloadIndex < 0) return null;

        // A history claim is judged from the workload's operations. Of the condition only the text matters, and the
        // claim's times are unused.
        var text = $"what the clients of '{workloads[workloadIndex].Id}' saw is linearizable";
        var condition = new Condition(text, place, new ConstantBoolean(true), context.Names.NodesByNumber);
        return new Claim(
            ClaimKind.History, id, condition, Window.Whole, After: -1, TimeSpan.Zero, TimeSpan.Zero, place.Line)
        {
            Workload = workloadIndex,
        };
    }

    /// <summary>Returns the index of the named workload, or -1 after an error.</summary>
    private int ReadWorkload(YamlNode? node)
    {
        if (context.Values.Scalar(node, "'workload'") is not { } name) return -1;
        for (var i = 0; i < workloads.Count; i++)
            if (workloads[i].Id == name.Value && HasHistory(workloads[i]))
                return i;
        var hint = Suggestion.Hint(name.Value, workloads.Where(HasHistory).Select(each => each.Id), "workloads");
        context.ReportError(name.Place, Codes.UnknownWorkload, $"unknown workload '{name.Value}'.{hint}");
        return -1;
    }

    private static bool HasHistory(Workload workload) => workload.Kind.HasHistory;
}
