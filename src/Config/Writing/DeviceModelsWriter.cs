namespace Ocf.Scenarios;

/// <summary>Writes the times of fence devices as <see cref="DeviceModels"/> reads them.</summary>
public static class DeviceModelsWriter
{
    public static string Write(DeviceModels models)
    {
        var devices = models.All.Select(each => Add(new MappingBuilder().Add("agent", each.Key), each.Value).Mapping);
        return YamlWriter.Write(
            new MappingBuilder().Add("devices", new YamlSequence(Place: default, [.. devices])).Mapping);
    }

    /// <summary>Adds the keys that <see cref="FencingReader.ReadModel"/> reads.</summary>
    internal static MappingBuilder Add(MappingBuilder device, DeviceModel model) => device
        .AddSpan("off-takes", model.OffTakes == FencingReader.DefaultModel.OffTakes ? null : model.OffTakes)
        .AddSpan("status-takes", model.StatusTakes)
        .AddPercent("fails", model.Fails == Probability.Never ? null : model.Fails);
}
