using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>An event in the causal past of a failure that may help to explain it.</summary>
/// <param name="Weight">
/// The importance of the clue. If there are too many, the lightest are dropped (see <see cref="ClueWeights"/>).
/// </param>
internal sealed record Clue(long Number, long Time, NodeId? Node, string Text, int Weight)
{
    /// <summary>
    /// The key for removing duplicates: of a node's clues with equal keys, only the last is shown. Successive views,
    /// for example, often have the same members.
    /// </summary>
    public object DeduplicationKey { get; init; } = Text;

    public static Clue FromKeyEvent(KeyEvent keyEvent, int weight) =>
        new(keyEvent.Number, keyEvent.Time, keyEvent.Node, keyEvent.Text, weight)
        {
            DeduplicationKey = keyEvent.What is ViewChanged { View: var view, IsQuorate: var isQuorate }
                ? (view.Nodes, isQuorate)
                : keyEvent.Text,
        };
}

/// <summary>How much each kind of clue helps to explain a failure; higher is more important.</summary>
internal static class ClueWeights
{
    public const int Fault = 90;
    public const int WrongBelief = 85;
    public const int Fencing = 80;
    public const int Action = 70;
    public const int Stuck = 65;
    public const int Decision = 60;
    public const int Silence = 50;
    public const int View = 40;
    public const int Waiting = 30;
    public const int Message = 10;
}
