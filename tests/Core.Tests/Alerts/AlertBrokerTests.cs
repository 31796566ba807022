using Ocf.Alerts;
using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;

namespace Ocf.Tests;

public sealed class AlertBrokerTests
{
    private static readonly AlertOptions Plain = AlertOptions.Default;

    private static readonly Alert Mail = new(
        "mail", "/bin/mail", Alert.DefaultKinds, [], Plain with { Parameters = [new("a", "1"), new("b", "2")] },
        [new("off", Plain with { IsEnabled = false }), new("root", Plain with { Parameters = [new("b@file", "/b")] })]);

    private readonly ComponentContext _node = new(default, TestConfiguration.Of(1, new()) with { Alerts = [Mail] });
    private readonly AlertBroker _broker;
    private readonly ComponentBench _bench;

    public AlertBrokerTests() => _bench = new ComponentBench(_broker = new AlertBroker(_node), default);

    [Fact]
    public void One_monitor_at_a_time_gets_the_enabled_recipients()
    {
        Assert.Contains("no monitor is connected", Assert.Single(_broker.GetFindingTexts()));
        var target = Assert.Single(Ask<AlertsAssigned>(1, new DeliverAlerts()).Targets);
        Assert.Equal(["mail#2", "b@file=/b", "a=1"], target.Parameters.Prepend(target.Name));
        Assert.Empty(_broker.GetFindingTexts());
        Assert.Contains("another monitor", Ask<AlertsAnswered>(2, new DeliverAlerts()).Refusal);
        _bench.Deliver(new CallEnded(new ClientCall(1, 1)));
        Assert.Single(_broker.GetFindingTexts());
        Ask<AlertsAssigned>(2, new DeliverAlerts());
        _node.Configuration = _node.Configuration with { Alerts = [] };
        Assert.Empty(Answer<AlertsAssigned>(new Reconfigured(_node.Configuration, 0)).Targets);
    }

    [Theory]
    [InlineData(ClientAccess.Read, false, false)]
    [InlineData(ClientAccess.Use, false, false)]
    [InlineData(ClientAccess.Read, true, true)]
    [InlineData(ClientAccess.Administer, false, true)]
    public void Only_administrators_and_the_monitor_get_the_secrets(ClientAccess access, bool isMonitor, bool gets)
    {
        var calls = new ProgramCalls(1, access, Composition.RoutesOf(_node.Configuration)) { IsMonitor = isMonitor };
        var offer = Assert.IsType<DeliverAlerts>(calls.Take(new ClientAsk(1, new DeliverAlerts())));
        Assert.Equal(gets, Answer<ClientAnswer>(offer) is AlertsAssigned);
        var other = Assert.IsType<ReportAlerts>(calls.Take(new ClientAsk(2, new ReportAlerts(0, []))));
        Assert.Equal(access != ClientAccess.Administer, other.IsRestricted);
    }

    [Fact]
    public void The_status_shows_a_silent_monitor_and_the_faults_that_only_it_may_report()
    {
        Ask<AlertsAssigned>(1, new DeliverAlerts());
        Ask<AlertTestOrdered>(2, new TestAlert(""));
        _bench.Now += TimeSpan.FromSeconds(30);
        Assert.Contains("does not respond", Answer<AlertsAnswered>(new AlertReportDue()).Refusal);
        Ask<AlertsAnswered>(2, new ReportAlerts(0, []));
        Assert.Contains("does not respond", Assert.Single(_broker.GetFindingTexts()));
        Ask<AlertsAnswered>(1, new ReportAlerts(0, [new("mail#2", "it failed")]));
        Assert.Equal(["cannot deliver alert mail#2: it failed"], _broker.GetFindingTexts());
    }

    [Fact]
    public void A_test_is_answered_with_the_results_of_the_monitor()
    {
        Assert.Contains("no monitor", Ask<AlertsAnswered>(2, new TestAlert("")).Refusal);
        Ask<AlertsAssigned>(1, new DeliverAlerts());
        Assert.Contains("no enabled alert 'male'", Ask<AlertsAnswered>(2, new TestAlert("male")).Refusal);
        var report = new ReportAlerts(Ask<AlertTestOrdered>(2, new TestAlert("mail")).Test, [new("mail#2", "")]);
        var answers = _bench.Deliver(report with { Call = new ClientCall(1, 2) }).Take<Answered>();
        Assert.Contains(new Answered(new ClientCall(2, 1), new AlertsAnswered("", report.Results), true), answers);
    }

    [Fact]
    public void Alerts_cannot_be_added_while_a_node_may_run_an_earlier_release()
    {
        var before = new ComponentContext(default, _node.Configuration with { Alerts = [] });
        var rules = new ChangeRules(new ChangeContext(before, LifeSettings.FindRestartSettings), _node.Configuration);
        Assert.Equal([new Objection("alerts need protocol level 3; first upgrade all nodes")], rules.FindObjections());
    }

    private T Ask<T>(ulong session, ClientRequest request) =>
        Answer<T>(request with { Call = new ClientCall(session, 1) });

    private T Answer<T>(Event input) =>
        Assert.IsAssignableFrom<T>(Assert.Single(_bench.Deliver(input).Take<Answered>()).Answer);
}
