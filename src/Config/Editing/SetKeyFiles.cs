namespace Ocf.Scenarios;

/// <summary>Names the files with the keys of the cluster.</summary>
/// <param name="FormerKeyFile">Empty for none.</param>
public sealed record SetKeyFiles(string KeyFile, string FormerKeyFile) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file)
    {
        file = file.Put("key-file", MappingBuilder.Word(KeyFile))
            .Put("former-key-file", FormerKeyFile == "" ? null : MappingBuilder.Word(FormerKeyFile));
        return null;
    }
}
