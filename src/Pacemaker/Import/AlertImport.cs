using Ocf.Configuration;
using Ocf.Scenarios;
using static Ocf.Pacemaker.ImportImpact;

namespace Ocf.Pacemaker;

/// <summary>Translates the <c>&lt;alerts&gt;</c> of a CIB into Ocf's alerts, and reports what it leaves out.</summary>
/// <param name="ledger">
/// Collects the remarks of the import. Each has an impact: <c>Operation</c>, <c>Setup</c> or <c>Cosmetic</c>.
/// </param>
internal sealed class AlertImport(ImportLedger ledger)
{
    /// <summary>Patterns of the node attributes that Pacemaker sets and Ocf does not.</summary>
    private const string PacemakerOnlyAttributes = "shutdown terminate fail-count-* last-failure-*";

    private readonly List<Alert> _alerts = [];

    public IReadOnlyList<Alert> ImportAll(IReadOnlyList<CibAlert> cibAlerts)
    {
        foreach (var cibAlert in cibAlerts)
        {
            var element = cibAlert.Settings.Element;
            var alert = Translate(cibAlert);
            var obstacle = FindObstacle(alert);
            if (obstacle is not null)
            {
                ledger.ReportOmitted(element, Operation, $"the alert {element.Id} is left out: {obstacle}");
                continue;
            }

            _alerts.Add(alert);
            if (alert.Id != element.Id)
                ledger.AddRemark(element, Cosmetic, $"the alert {element.Id} became {alert.Id}");
            if (alert.Attributes.Any(name => Leftovers.Matches(PacemakerOnlyAttributes, name)))
                ledger.AddRemark(
                    element, Operation,
                    $"the alert {element.Id} selects attributes that only Pacemaker sets; select nodes or resources");
        }

        if (_alerts.Count > 0)
            ledger.AddRemark(
                cibAlerts[0].Settings.Element.Parent, Setup,
                "alert agents run as the user ocf-monitor, not hacluster: enable the service ocf-monitor on each node, "
                + "and check with 'ocf alert test'");
        return _alerts;
    }

    /// <summary>Returns the reason why an alert cannot be imported, or null if it can.</summary>
    private string? FindObstacle(Alert alert)
    {
        if (alert.Path is not ['/', ..]) return "its path is not absolute";
        if (_alerts.Exists(other => other.Id == alert.Id)) return "another alert has that name";
        return AlertsText.CheckLimits(alert, _alerts);
    }

    private Alert Translate(CibAlert alert)
    {
        var options = TranslateOptions(alert.Settings, AlertOptions.Default);
        var id = NameSanitizer.Sanitize(alert.Settings.Element.Id);
        var agentPath = alert.Settings.Value;
        return new Alert(
            id, agentPath, alert.Kinds.Count == 0 ? Alert.DefaultKinds : alert.Kinds, alert.Attributes, options,
            [.. alert.Recipients.Select(each => new AlertRecipient(each.Value, TranslateOptions(each, options)))]);
    }

    private AlertOptions TranslateOptions(CibAlertSettings settings, AlertOptions inherited)
    {
        var meta = new Attributes(ledger, settings.Meta) { Impact = Operation };
        var timeout = meta.Consume("timeout", CibValue.ParseTimeout) ?? inherited.Timeout;
        if (timeout > Alert.MaxTimeout)
        {
            timeout = Alert.MaxTimeout;
            meta.AddRemark("timeout", Operation, $"became {TimeText.Write(timeout)}, which is the most");
        }

        // The ledger reports any parameter that is not imported here.
        var parameters = new Attributes(ledger, settings.Parameters);
        return new AlertOptions(
            meta.ConsumeBoolean("enabled", defaultValue: true),
            timeout,
            meta.Consume("timestamp-format") ?? inherited.TimestampFormat,
            parameters.ConsumeAll(
                parameters.Names.Where(name => ParameterText.IsValidName(name) && !Alert.IsReservedParameter(name))));
    }
}
