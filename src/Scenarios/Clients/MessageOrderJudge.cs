using Ocf.Groups;
using MessageId = (Ocf.Groups.ProgramCall From, ulong Number);

namespace Ocf.Scenarios;

/// <summary>
/// Judges what clients hear, in all partitions together: a message is heard in one view, and has the same neighbours
/// there for all hearers. <see cref="GroupOrder"/> judges what the nodes deliver, and only in the simulator.
/// </summary>
/// <param name="blame">Is told what is wrong.</param>
internal sealed class MessageOrderJudge(Action<string> blame)
{
    private readonly Dictionary<MessageId, ulong> _views = [];

    // The default stands for the beginning of the view.
    private readonly Dictionary<MessageId, MessageId> _before = [];
    private readonly Dictionary<MessageId, MessageId> _after = [];

    /// <param name="told">A whole message.</param>
    /// <param name="last">The last short message that the client has heard, if there is one.</param>
    public void Receive(MessageTold told, ref MessageTold? last)
    {
        MessageId message = (told.From, told.Number);
        if (!Agrees(_views, message, told.View)) blame("clients hear one message in two views");
        // A client that joins within a long message does not hear that message.
        if (told.IsRest) return;
        if (last is { } previous)
        {
            var isFirst = previous.View != told.View;
            MessageId before = isFirst ? default : (previous.From, previous.Number);
            if (!Agrees(_before, message, before) || (!isFirst && !Agrees(_after, before, message)))
                blame("clients hear the messages of a view in two orders, or with a gap");
        }

        last = told;
    }

    private static bool Agrees<T>(Dictionary<MessageId, T> known, MessageId message, T value) =>
        known.TryAdd(message, value) || EqualityComparer<T>.Default.Equals(known[message], value);
}
