namespace Ocf.Scenarios;

/// <summary>Sets the paths of the cluster's key files.</summary>
/// <param name="FormerKeyFile">The file with the previous key, or empty for none.</param>
public sealed record SetKeyFiles(string KeyFile, string FormerKeyFile) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file)
    {
        file = file.Put("key-file", MappingBuilder.CreateScalar(KeyFile))
            .Put("former-key-file", FormerKeyFile == "" ? null : MappingBuilder.CreateScalar(FormerKeyFile));
        return null;
    }
}
