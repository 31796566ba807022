using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>Each order is published with its date, and with the failure that led to it.</summary>
public sealed class ResourceHistoryTests : CoordinatorBench
{
    [Fact]
    public void A_stop_after_a_failure_quotes_the_agent()
    {
        Bench.Deliver(new HistoryWanted());
        Enter(First);
        Bench.Deliver(Off(First));
        Report(First, 1, 2);
        Bench.Deliver(Self, Own(First));
        var failed = Stopped with { State = ResourceState.Failed, FailCount = 1, Reason = "no\ndisk" };
        Bench.Deliver(Self, TestResources.Report(First.Id, 0, failed));
        Bench.Deliver(new HistoryDue { Date = 77 });
        var published = Assert.Single(Assert.Single(Bench.Take<ProgramCommand>()).Command.Actions);
        Assert.Matches(@"^77 r0 stop \w+ r0 failed there \(no disk\)$", published.Value);
    }
}
