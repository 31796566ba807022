using CsCheck;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Tests;

public sealed class OrderCyclesTests
{
    [Fact]
    public void The_first_order_that_leads_back_to_itself_is_found() =>
        Gen.Select(Gen.Int[0, 11].Array[1, 2], Gen.Int[0, 11], Order).List[0, 12].Sample(orders => Assert.Equal(
            orders.FindIndex(order => Reached(order.Then, orders).Overlaps(order.Firsts)),
            OrderCycles.FindFirst(orders)));

    [Fact]
    public void A_long_chain_is_a_cycle_only_once_it_is_closed()
    {
        var chain = Enumerable.Range(0, 50_000).Select(i => Order([i], i + 1)).ToList();
        Assert.Equal(-1, OrderCycles.FindFirst(chain));
        Assert.Equal(7, OrderCycles.FindFirst([.. chain, Order([chain.Count], 7)]));
    }

    private static OrderConstraint Order(int[] firsts, int then) =>
        OrderConstraint.AfterAny([.. firsts.Select(first => $"r{first}")], "start", $"r{then}", "start", true);

    private static HashSet<string> Reached(string from, List<OrderConstraint> orders)
    {
        var reached = new HashSet<string> { from };
        foreach (var _ in orders)
        foreach (var order in orders.Where(order => reached.Overlaps(order.Firsts)))
            reached.Add(order.Then);
        return reached;
    }
}
