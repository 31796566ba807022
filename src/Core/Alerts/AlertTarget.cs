using System.Globalization;
using System.Text;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Alerts;

/// <summary>
/// One recipient of one alert, including the settings that it inherits from the alert. <see cref="AlertBroker"/> sends
/// these to the monitor process (<c>ocf-monitor</c>), which runs the alert agent for each.
/// </summary>
/// <param name="Number">The recipient's position in the alert, from 1. Zero for an alert without recipients.</param>
/// <param name="Parameters">Each as <c>NAME=VALUE</c> or <c>NAME@file=PATH</c>.</param>
[Wire]
internal sealed partial record AlertTarget(
    [Max(AlertTarget.MaxName)] string Id,
    [Max(Alert.MaxRecipients)] int Number,
    [Max(Alert.MaxBytes)] string Path,
    [Max(Alert.MaxBytes)] string? Recipient,
    [Max(4)] IReadOnlyList<AlertKind> Kinds,
    [Max(Alert.MaxBytes, Alert.MaxBytes)] IReadOnlyList<string> Attributes,
    TimeSpan Timeout,
    [Max(Alert.MaxBytes)] string TimestampFormat,
    [Max(Alert.MaxBytes, Alert.MaxBytes)] IReadOnlyList<string> Parameters)
{
    public const int MaxName = 100;

    /// <summary>
    /// The name shown in logs and the status. It omits the recipient, which may be a secret such as the URL of a
    /// webhook.
    /// </summary>
    public string Name => Number == 0 ? Id : $"{Id}#{Number.ToString(CultureInfo.InvariantCulture)}";

    /// <summary>Returns the encoded size of the strings, including two bytes for the tag and length of each.</summary>
    public int CountBytes() => Parameters.Concat(Attributes).Concat([Path, Recipient ?? "", TimestampFormat])
        .Sum(text => Encoding.UTF8.GetByteCount(text) + 2);

    /// <summary>
    /// Returns the enabled targets of an alert. An alert without recipients has one target with no recipient.
    /// </summary>
    public static IEnumerable<AlertTarget> ListForAlert(Alert alert) => alert switch
    {
        { Options.IsEnabled: false } => [],
        { Recipients.Count: 0 } => [Create(alert, number: 0, recipient: null, alert.Options)],
        _ => alert.Recipients.Index().Where(each => each.Item.Options.IsEnabled)
            .Select(each => Create(alert, each.Index + 1, each.Item.Value, each.Item.Options)),
    };

    /// <summary>
    /// Creates a target. A parameter of the recipient overrides the alert's parameter of the same name.
    /// </summary>
    private static AlertTarget Create(Alert alert, int number, string? recipient, AlertOptions options) => new(
        alert.Id, number, alert.Path, recipient, alert.Kinds, alert.Attributes, options.Timeout,
        options.TimestampFormat,
        [
            // DistinctBy keeps the first of each name. ForAgent strips "@file", so both forms count as the same name.
            .. options.Parameters.Concat(alert.Options.Parameters).DistinctBy(each => ParameterName.ForAgent(each.Key))
                .Select(each => $"{each.Key}={each.Value}"),
        ]);
}
