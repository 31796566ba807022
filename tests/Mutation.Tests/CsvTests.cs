namespace Ocf.Tests;

public sealed class CsvTests
{
    [Fact]
    public void A_line_reads_as_it_was_written()
    {
        string[] fields = ["a", "b, c", "say \"d\"", "", "\"", ","];
        Assert.Equal(fields, Csv.Fields(Csv.Line(fields)));
    }
}
