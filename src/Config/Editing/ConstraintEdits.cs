namespace Ocf.Scenarios;

/// <summary>Adds a constraint to a cluster file.</summary>
/// <param name="Words">The constraint, as <see cref="ClusterList"/> lists it.</param>
public sealed record AddConstraint(IReadOnlyList<string> Words) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file) =>
        ConstraintTree.Add(ref file, ResourceTree.ResolveCloneNames(file, Words));
}

/// <summary>Removes a constraint from a cluster file.</summary>
/// <param name="Words">The constraint, as <see cref="ClusterList"/> lists it. Its options may be omitted.</param>
public sealed record RemoveConstraint(IReadOnlyList<string> Words) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file) =>
        ConstraintTree.Remove(ref file, ResourceTree.ResolveCloneNames(file, Words));
}

/// <summary>Sets properties of the cluster. An empty value resets a property to its default.</summary>
/// <param name="Words">Settings such as <c>no-quorum-policy=freeze</c>.</param>
public sealed record SetProperties(IReadOnlyList<string> Words) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file)
    {
        foreach (var word in Words)
        {
            if (word.Split('=', 2) is not [{ Length: > 0 } name, var value])
                return EditFault.Misread(
                    $"'{word}' is no property; write NAME=VALUE, such as no-quorum-policy=freeze");
            // The environment is a nested mapping, whose variables are set one by one as KEY.VARIABLE=VALUE.
            if (name.Split('.', 2) is [EnvironmentText.Key, var variable])
            {
                var before = file.Find("properties") as YamlMapping ?? new YamlMapping(Place: default, Entries: []);
                var after = before.Put(EnvironmentText.Key, variable, value);
                file = file.Put("properties", after.Entries.Count > 0 ? after : null);
                continue;
            }

            file = file.Put("properties", name, value);
            // 'routers' is a list, which the command separates by commas.
            if (name == "routers" && value != "" && file.Find("properties") is YamlMapping properties)
                file = file.Put("properties", properties.Put(name, MappingBuilder.CreateSequence(value.Split(','))));
        }

        return null;
    }
}
