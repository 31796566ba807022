using Ocf.Resources;
using static Ocf.Monitor.Wording;

namespace Ocf.Monitor;

/// <summary>Renders the fence devices, worst first, and the latest fencing attempts.</summary>
internal sealed class FencingSection(Assessment cluster)
{
    private const int ShownDevices = 4, MaxAttempts = 5;

    public Html Render()
    {
        var details = cluster.Status.Details;
        DeviceSummary[] devices = [.. details.Devices.OrderByDescending(Assessment.LevelOf)];
        Html collapsedDevices = $"""
            <details><summary>{Count(devices.Length - ShownDevices, "more device")}</summary>
            <ul>{Html.Each(devices.Skip(ShownDevices), RenderDevice)}</ul></details>
            """;
        var firstDevices = Html.Each(devices.Take(ShownDevices), RenderDevice);
        return $"""
            <section id="fencing"><h2>Fencing</h2>
            {Html.If(devices.Length == 0, $"<p class=\"quiet\">The node reports no fence device.</p>")}
            <ul>{firstDevices}</ul>{Html.If(devices.Length > ShownDevices, collapsedDevices)}
            <ul class="log">{Html.Each(details.Fencing.Take(MaxAttempts), RenderAttempt)}</ul></section>
            """;
    }

    private static Html RenderDevice(DeviceSummary device)
    {
        var level = Assessment.LevelOf(device);
        var isUsable = device.IsUsable;
        var answered = device.AnsweredSecondsAgo is { } ago
            ? $"answered {Duration(TimeSpan.FromSeconds(ago))} ago" : "has not answered yet";
        return $"""
            <li data-device="{device.Id}" data-usable="{isUsable}" data-key="{device.Id}" class="sign {level}">
            <b>{device.Id}</b> <span>for {ListFirst(device.Targets)}</span>
            <span class="quiet" title="{device.Agent}">{answered}</span><p>{device.Problem}</p></li>
            """;
    }

    private Html RenderAttempt(FenceLine line)
    {
        var outcome = line.Outcome == FenceLine.Confirmed
            ? $"{line.Target} was fenced" : $"fencing {line.Target}: {line.Outcome}";
        string[] notes = [line.Why, line.Text];
        return $"""
            <li data-key="{line.Target} {line.At}">{Time(line.At, cluster.Now)}
            <span>{outcome}{(line.Device == "" ? "" : $" ({line.Device})")}
            <span class="quiet">{string.Join("; ", notes.Where(note => note != ""))}</span></span></li>
            """;
    }
}
