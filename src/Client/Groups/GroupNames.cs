using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Client;

/// <summary>Validates the name of a process group before it is sent to the node.</summary>
internal static class GroupNames
{
    /// <exception cref="ArgumentException">The name is empty or too long.</exception>
    public static void Validate(string name)
    {
        if (string.IsNullOrEmpty(name)) throw new ArgumentException("a group needs a name", nameof(name));
        TextLimit.Check(name, GroupName.MaxText, "the name of a group");
    }
}
