using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A delivery order that picks uniformly among the due inputs, using the run's own source of choices.
/// </summary>
internal sealed class RandomDeliveryOrder(IChoices choices) : IDeliveryOrder
{
    /// <summary>The domain of this order's random stream, by which a source of choices can recognize it.</summary>
    public const string Domain = "order";

    private readonly RandomSource _random = new(choices, Domain, owner: "");

    public int Next(IReadOnlyList<DueInput> due, long now, bool shared) =>
        due.Count == 1 ? 0 : (int)_random.Below(due.Count);
}
