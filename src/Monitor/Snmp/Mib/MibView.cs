namespace Ocf.Monitor;

/// <summary>Looks up OIDs in a fixed set of tables.</summary>
/// <param name="Tables">The tables, in ascending order of their numbers.</param>
internal sealed record MibView(MibTable[] Tables) : IMibView
{
    public SnmpValue Get(uint[] name) =>
        Tables.Select(table => table.Get(name)).FirstOrDefault(value => value.HasValue) ?? new(SnmpType.NoSuchObject);

    public VarBind? Next(uint[] name, bool isInclusive)
    {
        foreach (var table in Tables)
            foreach (var variable in table.GetVariablesAfter(name, isInclusive))
                return variable;
        return null;
    }
}
