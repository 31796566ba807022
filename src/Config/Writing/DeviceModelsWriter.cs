namespace Ocf.Scenarios;

/// <summary>
/// Writes the models of fence devices (how long they take and how often they fail) in the YAML syntax that
/// <see cref="DeviceModels"/> reads.
/// </summary>
public static class DeviceModelsWriter
{
    public static string Write(DeviceModels models)
    {
        var devices = models.All.Select(each =>
        {
            var device = new MappingBuilder().Add("agent", each.Key);
            return AddModel(device, each.Value).Mapping;
        });
        var root = new MappingBuilder().Add("devices", new YamlSequence(Place: default, [.. devices]));
        return YamlWriter.Write(root.Mapping);
    }

    /// <summary>Adds the keys that <see cref="FencingReader.ReadModel"/> reads.</summary>
    internal static MappingBuilder AddModel(MappingBuilder device, DeviceModel model) => device
        .AddSpan("off-takes", model.OffTakes == FencingReader.DefaultModel.OffTakes ? null : model.OffTakes)
        .AddSpan("status-takes", model.StatusTakes)
        .AddPercent("fails", model.Fails == Probability.Never ? null : model.Fails);
}
