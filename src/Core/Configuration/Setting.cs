using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Configuration;

/// <summary>
/// One setting of a configuration: its path in the cluster file and its value. Vital settings sort first, so that the
/// first difference between two nodes is the most serious.
/// </summary>
/// <param name="IsVital">
/// Nodes that differ in a vital setting must not work together: two coordinators that count votes or resources
/// differently would each believe itself right, and data would be lost. Any other difference merely needs fixing.
/// </param>
/// <param name="Path">Such as <c>nodes.n3.address</c>.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct Setting(
    bool IsVital, [Max(Setting.MaxText)] string Path, [Max(Setting.MaxText)] string Value) : IComparable<Setting>
{
    /// <summary>The maximum length of a path or value, in bytes.</summary>
    public const int MaxText = 800;

    /// <summary>The value for a log or the screen of an administrator, which never show a password.</summary>
    public string Shown => IsAlertSecret || (IsParameter && Secrets.IsSecret(Name, Value)) ? Secrets.MaskText : Value;

    /// <summary>The value for the status, whose readers may not read the configuration.</summary>
    internal string ValueForStatus => IsParameter && !Secrets.IsHarmless(Name, Value) ? Secrets.MaskText : Shown;

    private string Name => Path[(Path.LastIndexOf('.') + 1)..];

    private bool IsParameter =>
        Path.Contains(".params.", StringComparison.Ordinal) || Path.Contains(".exec.", StringComparison.Ordinal)
        || Path.Contains(".agent-environment.", StringComparison.Ordinal);

    /// <summary>
    /// Whether this is an alert's parameter or recipient. These are always masked, because their names do not reveal a
    /// secret: <c>trap_options</c> holds passwords, and a webhook's URL is itself one.
    /// </summary>
    private bool IsAlertSecret =>
        Path.Split('.') is ["alerts", _, .., "params" or "recipients", var name] && !ParameterName.IsFromFile(name);

    public int CompareTo(Setting other)
    {
        if (IsVital != other.IsVital) return IsVital ? -1 : 1;
        return string.CompareOrdinal(Path, other.Path);
    }
}
