using Ocf.Configuration;
using Ocf.Scenarios;
using static Ocf.Pacemaker.ImportImpact;

namespace Ocf.Pacemaker;

/// <summary>Translates the <c>&lt;alerts&gt;</c> of a CIB into Ocf's alerts, and reports what it leaves out.</summary>
internal sealed class AlertImport(ImportLedger ledger)
{
    /// <summary>Patterns of the node attributes that Pacemaker sets and Ocf does not.</summary>
    private const string PacemakersOwn = "shutdown terminate fail-count-* last-failure-*";

    private readonly List<Alert> _alerts = [];

    public IReadOnlyList<Alert> Make(IReadOnlyList<CibAlert> given)
    {
        foreach (var each in given)
        {
            var element = each.Settings.Element;
            var alert = Translate(each);
            var obstacle = FindObstacle(alert);
            if (obstacle is not null)
            {
                ledger.Omit(element, Operation, $"the alert {element.Id} is left out: {obstacle}");
                continue;
            }

            _alerts.Add(alert);
            if (alert.Id != element.Id) ledger.Add(element, Cosmetic, $"the alert {element.Id} became {alert.Id}");
            if (alert.Attributes.Any(name => Leftovers.Matches(PacemakersOwn, name)))
                ledger.Add(
                    element, Operation,
                    $"the alert {element.Id} selects attributes that only Pacemaker sets; select nodes or resources");
        }

        if (_alerts.Count > 0)
            ledger.Add(
                given[0].Settings.Element.Parent, Setup,
                "alert agents run as the user ocf-monitor, not hacluster: enable the service ocf-monitor on each node, "
                + "and check with 'ocf alert test'");
        return _alerts;
    }

    /// <summary>Returns the reason why an alert cannot be imported, or null if it can.</summary>
    private string? FindObstacle(Alert alert)
    {
        if (alert.Path is not ['/', ..]) return "its path is not absolute";
        if (_alerts.Exists(other => other.Id == alert.Id)) return "another alert has that name";
        return AlertsText.ExceededLimit(alert, _alerts);
    }

    private Alert Translate(CibAlert alert)
    {
        var options = OptionsOf(alert.Settings, AlertOptions.Default);
        return new Alert(
            PlainName.Of(alert.Settings.Element.Id), alert.Settings.Value,
            alert.Kinds.Count == 0 ? Alert.DefaultKinds : alert.Kinds, alert.Attributes, options,
            [.. alert.Recipients.Select(each => new AlertRecipient(each.Value, OptionsOf(each, options)))]);
    }

    private AlertOptions OptionsOf(CibAlertSettings given, AlertOptions inherited)
    {
        var meta = new Attributes(ledger, given.Meta) { Impact = Operation };
        var timeout = meta.Consume("timeout", CibValue.Timeout) ?? inherited.Timeout;
        if (timeout > Alert.MaxTimeout)
        {
            timeout = Alert.MaxTimeout;
            meta.Remark("timeout", Operation, $"became {TimeText.Write(timeout)}, which is the most");
        }

        // The ledger reports any parameter that is not imported here.
        var parameters = new Attributes(ledger, given.Parameters);
        return new AlertOptions(
            meta.Flag("enabled", otherwise: true),
            timeout,
            meta.Consume("timestamp-format") ?? inherited.TimestampFormat,
            parameters.ConsumeAll(
                parameters.Names.Where(name => ParameterText.IsName(name) && !Alert.IsReserved(name))));
    }
}
