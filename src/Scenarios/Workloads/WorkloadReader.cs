using System.Globalization;

namespace Ocf.Scenarios;

/// <summary>Reads <c>workload</c>: clients that use what the cluster runs.</summary>
internal sealed class WorkloadReader(ScenarioReadContext context, Testbed testbed)
{
    private const int MaxClients = 64;
    private const int MaxKeys = 1024;

    /// <summary>
    /// The highest rate per second, which is more than a client with one request at a time could reach.
    /// </summary>
    private const int MaxRate = 100_000;

    private static readonly TimeSpan DefaultThinkTime = TimeSpan.FromMilliseconds(100);

    private readonly List<Workload> _workloads = [];

    public IReadOnlyList<Workload> Read(YamlNode? node)
    {
        foreach (var item in context.Values.List(node, "'workload'"))
            if (context.Values.MappingWithId(item, "workload") is { } reader)
                _workloads.Add(ReadWorkload(reader));
        return _workloads;
    }

    // Return a workload even after an error, so that references to it do not cause further errors.
    private Workload ReadWorkload(MappingReader reader)
    {
        var id = ReadId(reader.Require("id"));
        var kindNode = reader.Require("kind");
        var kind = WorkloadKind.KvRegister;
        // These three kinds are known by name but not supported, and get an error that says so.
        if (!context.Values.RejectUnsupported(kindNode, "a workload", "cpg-messages", "http", "agent-ops"))
            kind = context.Values.Word(
                kindNode, "'kind' of a workload", kind, [.. testbed.Workloads.Select(each => (each.Name, each))]);
        // The clients of a kind with a command only send that command, so they have neither keys nor a timeout.
        var hasKeys = kind.Command is null;
        var target = kind.UsesResource ? ReadTargetResources(reader.Require("via")) : ("", []);
        var clients = context.Values.Number(reader.Get("clients"), "'clients'", otherwise: 4, min: 1, MaxClients);
        var keys = hasKeys ? context.Values.Number(reader.Get("keys"), "'keys'", otherwise: 4, min: 1, MaxKeys) : 0;
        var thinkTime = ReadThinkTime(reader, clients);
        var from = context.Values.Time(reader.Get("from"), "'from'", TimeSpan.Zero, zeroAllowed: true);
        var untilNode = reader.Get("until");
        TimeSpan? until = untilNode is null ? null : context.Values.Time(untilNode, "'until'", TimeSpan.MaxValue);
        if (untilNode is not null && until <= from)
            context.ReportError(untilNode.Place, Codes.Contradiction, $"{reader.Where} ends before it begins");
        var timeoutNode = hasKeys ? reader.Get("timeout") : null;
        var timeout = context.Values.Time(timeoutNode, "'timeout'", TimeSpan.FromSeconds(1));
        if (timeoutNode is not null && timeout < TimeSpan.FromMilliseconds(100))
            context.ReportError(timeoutNode.Place, Codes.OutOfBounds, "'timeout' must be 100ms or more");
        reader.MarkUnsupported("on");
        reader.Finish();
        return new Workload(
            id, kind, target.Id, target.Resources, clients, keys, thinkTime, from, until, timeout,
            reader.Mapping.Place.Line);
    }

    private string ReadId(YamlNode? node)
    {
        if (context.Values.Scalar(node, "'id'") is not { } id) return "";
        if (Names.Check(id.Value, "workload's id") is { } problem)
            context.ReportError(id.Place, Codes.BadName, problem);
        if (_workloads.Any(each => each.Id == id.Value))
            context.ReportError(id.Place, Codes.DuplicateName, $"another workload has the id '{id.Value}' already");
        return id.Value;
    }

    /// <summary>
    /// Reads <c>via</c>, the resource or group that the clients use. Returns its id and the indexes of its resources,
    /// of which there are none after an error.
    /// </summary>
    private (string Id, int[] Resources) ReadTargetResources(YamlNode? node)
    {
        if (context.Values.Scalar(node, "'via'") is not { } via) return ("", []);
        if (context.Names.FindResources(via.Value) is { } resources) return (via.Value, resources);
        var hint = Suggestion.Hint(via.Value, context.Names.Resources, "resources");
        context.ReportError(via.Place, Codes.UnknownResource, $"unknown resource or group '{via.Value}'.{hint}");
        return (via.Value, []);
    }

    private static SpanDistribution ExponentialWithMean(TimeSpan mean) =>
        new(DistributionKind.Exponential, mean, TimeSpan.Zero);

    /// <summary>
    /// Reads the think time from <c>think</c> or <c>rate</c>. A rate applies to all clients together, and gives
    /// exponentially distributed waits.
    /// </summary>
    private SpanDistribution ReadThinkTime(MappingReader reader, int clients)
    {
        var thinkNode = reader.Get("think");
        var rateNode = reader.Get("rate");
        if (thinkNode is not null && rateNode is not null)
            context.ReportError(
                rateNode.Place,
                Codes.Contradiction,
                $"{reader.Where} has 'think' and 'rate'; one says how often it asks");
        var thinkTime = context.Values.Span(thinkNode, "'think'") ?? ExponentialWithMean(DefaultThinkTime);
        if (context.Values.Scalar(rateNode, "'rate'") is not { } rate) return thinkTime;
        // A rate is written as COUNT/s or COUNT/m, such as 50/s.
        var parts = rate.Value.Split('/');
        if (parts.Length == 2 && parts[1] is "s" or "m"
            && int.TryParse(parts[0], NumberStyles.None, CultureInfo.InvariantCulture, out var count)
            && count is > 0 and <= MaxRate)
        {
            // Each client sends its share of the requests. For example, 4 clients at 50/s each wait 4/50 s on average.
            var ticksPerUnit = parts[1] == "s" ? TimeSpan.TicksPerSecond : TimeSpan.TicksPerMinute;
            return ExponentialWithMean(new TimeSpan(ticksPerUnit * clients / count));
        }

        context.ReportError(
            rate.Place,
            Codes.BadNumber,
            $"'{rate.Value}' is not a rate; write it as 50/s or 200/m, at most {MaxRate}/s");
        return thinkTime;
    }
}
