using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Reassembles long messages as a client does, and checks that each is received completely or not at all (invariant
/// S5, group-order). A long message is sent in several parts. Each part contains the number of its message and its own
/// position in that message.
/// </summary>
/// <param name="reportViolation">Receives a description of each violation.</param>
internal sealed class LongMessageChecker(Action<string> reportViolation)
{
    public const int PartsPerMessage = 3;

    // By sender: the long message that it has begun, and the index of the part that must come next.
    private readonly SortedDictionary<ProgramCall, (int Message, int Next)> _incompleteBySender = [];

    /// <summary>Encodes a part: four bytes with the message's number, then one byte with the part's index.</summary>
    public static Payload CreatePart(int message, int partIndex) =>
        new((byte[])[.. BitConverter.GetBytes(message), (byte)partIndex]);

    /// <summary>
    /// Returns the answer with only complete messages. A long message is represented by its last part.
    /// </summary>
    public ClientAnswer Receive(ClientAnswer answer)
    {
        if (answer is MessageAbandoned abandoned) _incompleteBySender.Remove(abandoned.From);
        if (answer is GroupChanged changed && changed.Gone.Any(gone => _incompleteBySender.ContainsKey(gone.Id)))
            reportViolation("a client keeps the parts of a message whose sender is gone");
        if (answer is not GroupSaid { Messages: var messages }) return answer;
        var completeMessages = new List<MessageTold>(messages.Count);
        for (var i = 0; i < messages.Count; i++)
            if (AcceptDelivery(messages[i]))
                completeMessages.Add(messages[i]);
        return new GroupSaid(completeMessages);
    }

    /// <summary>
    /// Returns whether this delivery completes a message. <c>IsPart</c> means that more parts follow, and <c>IsRest</c>
    /// that earlier parts came before.
    /// </summary>
    private bool AcceptDelivery(MessageTold delivered)
    {
        var hasIncomplete = _incompleteBySender.Remove(delivered.From, out var incomplete);
        if (hasIncomplete && !delivered.IsRest) reportViolation("a long message has neither ended nor been abandoned");
        var isShortMessage = !delivered.IsPart && !delivered.IsRest;
        if (isShortMessage) return true;
        // A client that has joined in the middle of a long message skips the remaining parts.
        if (delivered.IsRest && !hasIncomplete) return false;
        var message = BitConverter.ToInt32(delivered.Content.Bytes.Span);
        var partIndex = delivered.Content.Bytes.Span[^1];
        var expected = hasIncomplete ? incomplete : (message, 0);
        if (expected != (message, partIndex)) reportViolation("a client hears a long message with a gap");
        if (delivered.IsPart) _incompleteBySender.Add(delivered.From, (message, partIndex + 1));
        return !delivered.IsPart;
    }
}
