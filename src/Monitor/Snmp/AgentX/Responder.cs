namespace Ocf.Monitor;

/// <summary>Answers the master's requests (RFC 2741, 7.2.2 to 7.2.4). Nothing is writable.</summary>
internal static class Responder
{
    /// <summary>
    /// The size at which a response stops growing. It leaves room for one more variable in an SNMP datagram.
    /// </summary>
    private const int MaxResponseBytes = 60_000;

    /// <summary>Returns the payload of the response, or null if the request needs no response.</summary>
    public static PduWriter? Answer(Pdu request, IMibView view)
    {
        try
        {
            return request.Type switch
            {
                PduType.Get or PduType.GetNext or PduType.GetBulk => AnswerRead(request, view),
                PduType.TestSet => BeginResponse(AgentXError.NotWritable, index: 1),
                PduType.CommitSet => BeginResponse(AgentXError.CommitFailed),
                PduType.UndoSet => BeginResponse(AgentXError.UndoFailed),
                PduType.CleanupSet => null,
                _ => BeginResponse(AgentXError.ParseError),
            };
        }
        catch (InvalidDataException)
        {
            return BeginResponse(AgentXError.ParseError);
        }
    }

    private static PduWriter AnswerRead(Pdu request, IMibView view)
    {
        var reader = request.CreateReader();
        if (request.HasContext && !reader.ReadOctets().IsEmpty) return BeginResponse(AgentXError.UnsupportedContext);
        var isBulk = request.Type == PduType.GetBulk;
        // GetNext is treated as a GetBulk in which no range repeats.
        var nonRepeaters = isBulk ? reader.ReadUInt16() : int.MaxValue;
        var repetitions = isBulk ? reader.ReadUInt16() : 0;
        List<SearchRange> ranges = [];
        while (!reader.IsAtEnd)
        {
            var (start, isInclusive) = reader.ReadOid();
            ranges.Add(new(start, isInclusive, reader.ReadOid().Name));
        }

        var variables = request.Type == PduType.Get
            ? ranges.Select(range => new VarBind(range.Start, view.Get(range.Start)))
            : ranges.Take(nonRepeaters).Select(range => FindNext(range, view))
                .Concat(ReadRepetitions([.. ranges.Skip(nonRepeaters)], repetitions, view));
        var response = BeginResponse(AgentXError.None);
        foreach (var variable in variables)
        {
            if (response.Length > MaxResponseBytes) return isBulk ? response : BeginResponse(AgentXError.TooBig);
            response.WriteVarBind(variable);
        }

        return response;
    }

    /// <summary>
    /// Returns the repeated part of a GetBulk response. Each round advances every range by one variable, until all
    /// ranges are at their end.
    /// </summary>
    private static IEnumerable<VarBind> ReadRepetitions(SearchRange[] ranges, int repetitions, IMibView view)
    {
        for (var hasMore = true; hasMore && repetitions > 0; repetitions--)
        {
            hasMore = false;
            for (var i = 0; i < ranges.Length; i++)
            {
                var next = FindNext(ranges[i], view);
                ranges[i] = new(next.Name, IsInclusive: false, ranges[i].End);
                hasMore |= next.Value.Type != SnmpType.EndOfMibView;
                yield return next;
            }
        }
    }

    /// <summary>Returns the first variable in a range, or endOfMibView. An empty end means no upper bound.</summary>
    private static VarBind FindNext(SearchRange range, IMibView view)
    {
        if (view.Next(range.Start, range.IsInclusive) is { } next)
        {
            var isInRange = range.End.Length == 0 || next.Name.AsSpan().SequenceCompareTo(range.End) < 0;
            if (isInRange) return next;
        }

        return new(range.Start, new(SnmpType.EndOfMibView));
    }

    /// <summary>Starts a response with its fixed fields: sysUpTime (zero), the error and the error index.</summary>
    private static PduWriter BeginResponse(AgentXError error, ushort index = 0) =>
        new PduWriter().WriteUInt32(0).WriteUInt16((ushort)error).WriteUInt16(index);

    private readonly record struct SearchRange(uint[] Start, bool IsInclusive, uint[] End);
}
