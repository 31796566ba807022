namespace Ocf.Scenarios;

/// <summary>
/// Simulation models of fence devices, by agent name, as in a file that <c>ocf fence device measure</c> writes.
/// </summary>
public sealed class DeviceModels
{
    private const string MeasuredFile = "measured-devices.yaml";

    private static readonly Lazy<DeviceModels> LazyMeasured = new(() => EmbeddedFile.Read(MeasuredFile, Read));

    private readonly SortedDictionary<string, DeviceModel> _models = new(StringComparer.Ordinal);

    /// <summary>The models that were measured for Debian's agents with simulated devices.</summary>
    public static DeviceModels Measured => LazyMeasured.Value;

    public IReadOnlyCollection<KeyValuePair<string, DeviceModel>> All => _models;

    /// <summary>Returns the agent's model, or the default model if the agent is unknown.</summary>
    public DeviceModel Of(string agent) => _models.GetValueOrDefault(agent, FencingReader.DefaultModel);

    public void Set(string agent, DeviceModel model) => _models[agent] = model;

    public static ReadResult<DeviceModels> Read(string text, string fileName) => FileReader.Read(
        text, fileName, static (root, reader) =>
        {
            if (reader.Mapping(root, "the file") is not { } file) return null;
            var models = new DeviceModels();
            foreach (var item in reader.List(file.Require("devices"), "'devices'"))
            {
                if (reader.Mapping(item, "a device") is not { } device) continue;
                if (reader.Scalar(device.Require("agent"), "'agent'") is not { } agent) continue;
                if (!models._models.TryAdd(agent.Value, FencingReader.ReadModel(reader, device)))
                    reader.Diagnostics.Error(agent.Place, Codes.DuplicateName, $"'{agent.Value}' is listed twice");
                // Finish reports the keys that nobody has read.
                device.Finish();
            }

            file.Finish();
            return models;
        });
}
