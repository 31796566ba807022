using System.Globalization;

namespace Ocf.Resources;

/// <summary>
/// Describes the options that one record type, such as <see cref="Resource"/>, holds: their names, types and accessors.
/// Code that reads or writes configurations loops over these tables, which <see cref="ResourceOptions"/> declares.
/// </summary>
/// <param name="section">The key under which a resource has them in the cluster file; empty for its top level.</param>
/// <param name="defaults">A record with every option at its default.</param>
internal sealed class OptionTable<TOwner>(string section, TOwner defaults)
{
    private readonly List<ResourceOption<TOwner>> _options = [];

    public string Section => section;

    public TOwner Defaults => defaults;

    public IReadOnlyList<ResourceOption<TOwner>> Options => _options;

    /// <summary>Declares an option, and returns this table for chaining.</summary>
    /// <param name="withValue">Returns a copy of the record with the option set.</param>
    /// <param name="isListed">Replaces the rule of <see cref="ResourceOption{TOwner}.IsListed"/>.</param>
    public OptionTable<TOwner> Add<TValue>(
        string name, OptionType<TValue> type, Func<TOwner, TValue> getValue, Func<TOwner, TValue, TOwner> withValue,
        string description, OptionTraits traits = OptionTraits.None, Func<TOwner, bool>? isListed = null)
        where TValue : notnull
    {
        isListed ??= owner => traits.HasFlag(OptionTraits.AlwaysListed)
            || !EqualityComparer<TValue>.Default.Equals(getValue(owner), getValue(defaults));
        _options.Add(new ResourceOption<TOwner>(
            name, type, description, traits, owner => getValue(owner),
            (owner, value) => withValue(owner, (TValue)value),
            isListed));
        return this;
    }

    /// <summary>Returns the options whose values differ between the two records.</summary>
    public IEnumerable<ResourceOption<TOwner>> FindDifferingOptions(TOwner owner, TOwner baseline) =>
        _options.Where(option => !option.GetValue(owner).Equals(option.GetValue(baseline)));

    /// <summary>
    /// Returns the options that are not at their default, as meta attributes of a CIB (Pacemaker's configuration). It
    /// omits the options with the trait <see cref="OptionTraits.Summed"/>, for which a CIB has one value per group.
    /// </summary>
    public IEnumerable<(string Name, string Value)> ToMetaAttributes(TOwner owner) =>
        from option in FindDifferingOptions(owner, defaults)
        where !option.Traits.HasFlag(OptionTraits.Summed)
        select (option.Name, option.FormatValue(owner));
}

/// <summary>One row of an <see cref="OptionTable{TOwner}"/>.</summary>
/// <param name="IsListed">
/// Whether the option appears in the list of settings, which nodes hash to compare their configurations. Usually it
/// does if it is not at its default.
/// </param>
internal sealed record ResourceOption<TOwner>(
    string Name,
    OptionType Type,
    string Description,
    OptionTraits Traits,
    Func<TOwner, object> GetValue,
    Func<TOwner, object, TOwner> WithValue,
    Func<TOwner, bool> IsListed)
{
    public string FormatValue(TOwner owner) => Type.Format(GetValue(owner));
}

/// <summary>Flags that change how an option is compared, listed, imported or exported.</summary>
[Flags]
internal enum OptionTraits
{
    None = 0,

    /// <summary>Nodes that disagree on the option must not work together.</summary>
    Vital = 1,

    /// <summary>
    /// Released nodes hash the option even at its default. A new option must not have this trait, or every upgraded
    /// node would differ from every older one.
    /// </summary>
    AlwaysListed = 2,

    /// <summary>
    /// The values of a group and of its first member are added up. The scheduler and a CIB see only that sum.
    /// </summary>
    Summed = 8,

    /// <summary>The option's default depends on another setting, as its description explains.</summary>
    DerivedDefault = 16,

    /// <summary>The name means something else or nothing to Pacemaker, so an import drops it with a warning.</summary>
    NotImported = 32,
}

/// <summary>The type of an option: which values it accepts, and how they are written as text.</summary>
internal abstract record OptionType
{
    /// <summary>The text of a value in the list of settings and in a CIB. Nodes hash it, so it never changes.</summary>
    public virtual string Format(object value) => value switch
    {
        bool flag => flag ? "true" : "false",
        TimeSpan { Ticks: var ticks } => ticks % TimeSpan.TicksPerSecond == 0
            ? Format(ticks / TimeSpan.TicksPerSecond) + "s"
            : Format(ticks / TimeSpan.TicksPerMicrosecond) + "us",
        _ => string.Create(CultureInfo.InvariantCulture, $"{value}"),
    };
}

/// <summary>An option type with a C# type, so that the compiler checks that a table row fits its property.</summary>
internal abstract record OptionType<TValue> : OptionType;

/// <summary>True or false.</summary>
internal sealed record FlagType : OptionType<bool>;

internal sealed record TextType : OptionType<string>;

/// <summary>A placement score, which may be infinite.</summary>
internal sealed record ScoreType : OptionType<int>;

internal sealed record NumberType(int Min, int Max) : OptionType<int>;

/// <summary>A count for which zero and <c>INFINITY</c> both mean no limit. The model stores that as zero.</summary>
internal sealed record LimitType : OptionType<int>;

/// <summary>A time span.</summary>
/// <param name="TimeoutActions">
/// The agent actions for which this option is the timeout. A timeout cannot be zero; other durations can.
/// </param>
internal sealed record DurationType(params string[] TimeoutActions) : OptionType<TimeSpan>;

/// <summary>Gives access to a <see cref="ChoiceType{TValue}"/> without knowing its value type.</summary>
internal interface IChoiceType
{
    IEnumerable<(string Word, object Value, string Meaning)> Choices { get; }

    /// <summary>Values that Pacemaker has, which are refused by name.</summary>
    string[] Unsupported { get; }
}

/// <summary>An option with a fixed set of keywords, each with its value and a description for users.</summary>
internal sealed record ChoiceType<TValue>(params (string Word, TValue Value, string Meaning)[] Rows)
    : OptionType<TValue>, IChoiceType
    where TValue : notnull
{
    public IEnumerable<(string Word, object Value, string Meaning)> Choices =>
        Rows.Select(row => (row.Word, (object)row.Value, row.Meaning));

    public string[] Unsupported { get; init; } = [];

    public override string Format(object value) => Rows.First(row => row.Value.Equals(value)).Word;
}
