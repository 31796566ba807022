namespace Ocf.Scenarios;

/// <summary>The rules of group communication that apply to the delivery of each single message.</summary>
/// <remarks>
/// Each handler returns a description of the violation, or null. It runs before the event is recorded, so the message
/// shows only earlier deliveries. In the descriptions, a process "is told" a message when the message is delivered.
/// </remarks>
internal static class DeliveryRules
{
    public static GroupRule Integrity { get; } = new("integrity", "what is delivered was sent, and is unchanged");

    public static GroupRule NoDuplication { get; } = new("no-duplication", "a process is told a message once")
    {
        OnDelivered = (process, message) =>
            message.WasDeliveredTo(process) ? $"{process} is told {message} again" : null,
    };

    public static GroupRule SameView { get; } = new("same-view", "a message is delivered in one view")
    {
        OnDelivered = (process, message) => message.DeliveredIn is { } view && view != process.View
            ? $"{process} is told {message} in {process.View}, and others in {view}"
            : null,
    };

    public static GroupRule SendingView { get; } = new(
        "sending-view", "a message is delivered in the view in which it was sent")
    {
        OnDelivered = (process, message) => message.SentIn != process.View
            ? $"{process} is told {message} in {process.View}, and it was sent in {message.SentIn}"
            : null,
    };

    public static GroupRule SafeDelivery { get; } = new(
        "safe", "a safe message is delivered only when every member has it, or has crashed")
    {
        OnDelivered = (process, message) =>
        {
            // Once a view is ending, a delivery is guaranteed only among the processes that leave the view together.
            if (message.Level < GroupLevel.Safe || process.IsViewEnding || process.View is not { } view) return null;

            // The members that have already installed a later view must have received the message. The other members
            // are checked by OnViewLeft, when they install theirs.
            foreach (var other in view.DepartedMembers)
                if (!message.WasDeliveredTo(other))
                    return $"{process} is told {message} as safe, and {other} left {view} without it";
            return null;
        },
        OnViewLeft = (process, view) =>
            view.SafeMessages.Find(message => !message.WasDeliveredTo(process)) is { } message
                ? $"{process} leaves {view} without {message}, which others were told as safe"
                : null,
    };
}
