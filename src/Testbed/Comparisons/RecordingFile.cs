using System.Text.Json;
using System.Text.Json.Serialization;
using Ocf.Lab;

namespace Ocf.TestbedCli;

/// <summary>Writes a <see cref="Recording"/> to a JSON file, and reads it back.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(Recording))]
internal sealed partial class RecordingFile : JsonSerializerContext
{
    public static void Write(string path, Recording recording) =>
        File.WriteAllBytes(path, JsonSerializer.SerializeToUtf8Bytes(recording, Default.Recording));

    /// <summary>Reads a recording. Returns null if the file is missing or incomplete.</summary>
    public static Recording? Read(string path)
    {
        try
        {
            return File.Exists(path) ? JsonSerializer.Deserialize(File.ReadAllBytes(path), Default.Recording) : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
