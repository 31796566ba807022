using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Reassembles long messages as a client does, and checks that each is received completely or not at all (invariant
/// S5). Each part contains the number of its message and its own position in that message.
/// </summary>
/// <param name="blame">Receives a description of each violation.</param>
internal sealed class LongMessageJudge(Action<string> blame)
{
    public const int Parts = 3;

    // By sender: the long message that it has begun, and the index of the part that must come next.
    private readonly SortedDictionary<ProgramCall, (int Message, int Next)> _begun = [];

    /// <summary>Encodes a part: four bytes with the message's number, then one byte with the part's index.</summary>
    public static Payload PartOf(int message, int place) =>
        new((byte[])[.. BitConverter.GetBytes(message), (byte)place]);

    /// <summary>
    /// Returns the answer with only complete messages. A long message is represented by its last part.
    /// </summary>
    public ClientAnswer Receive(ClientAnswer answer)
    {
        if (answer is MessageAbandoned abandoned) _begun.Remove(abandoned.From);
        if (answer is GroupChanged changed && changed.Gone.Any(gone => _begun.ContainsKey(gone.Id)))
            blame("a client keeps the parts of a message whose sender is gone");
        if (answer is not GroupSaid { Messages: var messages }) return answer;
        var whole = new List<MessageTold>(messages.Count);
        for (var i = 0; i < messages.Count; i++)
            if (IsWhole(messages[i]))
                whole.Add(messages[i]);
        return new GroupSaid(whole);
    }

    /// <summary>
    /// Returns whether this delivery completes a message. <c>IsPart</c> means that more parts follow, and <c>IsRest</c>
    /// that earlier parts came before.
    /// </summary>
    private bool IsWhole(MessageTold delivered)
    {
        var isKnown = _begun.Remove(delivered.From, out var begun);
        if (isKnown && !delivered.IsRest) blame("a long message has neither ended nor been abandoned");
        if (!delivered.IsPart && !delivered.IsRest) return true;
        if (delivered.IsRest && !isKnown) return false;
        var message = BitConverter.ToInt32(delivered.Content.Bytes.Span);
        var place = delivered.Content.Bytes.Span[^1];
        var expected = isKnown ? begun : (message, 0);
        if (expected != (message, place)) blame("a client hears a long message with a gap");
        if (delivered.IsPart) _begun.Add(delivered.From, (message, place + 1));
        return !delivered.IsPart;
    }
}
