using Ocf.Real;

namespace Ocf.Tests;

/// <summary>The meta-data of an agent is read and checked.</summary>
public sealed class MetaDataReaderTests
{
    [Fact]
    public void All_that_an_agent_says_is_read()
    {
        var faults = new List<string>();
        var agent = MetaDataReader.Read(ModelAgent.MetaData, faults);
        Assert.Empty(faults);
        Assert.NotNull(agent);
        Assert.Equal(("2.1", "A file as a resource"), (agent.Version, agent.ShortText));
        Assert.Equal("A resource that is a file.\n\nIt does nothing.", agent.LongText);
        Assert.True(agent.IsPromotable);
        Assert.Equal(TimeSpan.FromSeconds(90), agent.TimeoutOf("monitor"));
        Assert.Null(agent.TimeoutOf("recover"));
        var (file, level, color) = (agent.Parameters[0], agent.Parameters[1], agent.Parameters[2]);
        Assert.Equal((true, "file", null), (file.IsRequired, file.UniqueGroup, file.Default));
        Assert.Equal((false, "", "3", "integer"), (level.IsRequired, level.UniqueGroup, level.Default, level.Type));
        Assert.True(level.IsReloadable);
        Assert.Equal(["red", "green"], color.Choices);
    }

    [Theory]
    [InlineData("name=\"start\"", "name=\"begin\"", "the action start is missing")]
    [InlineData("required=\"1\"", "needed=\"1\"", "line 11: <parameter> cannot have needed")]
    [InlineData("name=\"level\"", "", "line 16: <parameter> has no name")]
    [InlineData("name=\"level\"", "name=\"file\"", "line 16: the parameter file is there twice")]
    [InlineData("name=\"level\"", "name=\"a-b\"", "line 16: 'a-b' cannot be the name of a parameter")]
    [InlineData("type=\"integer\"", "type=\"number\"", "line 16: level has the unknown type 'number'")]
    [InlineData("<version>1.1", "<version>2.0", "it follows version 2.0 of the standard, and this program follows 1.1")]
    [InlineData("timeout=\"100s\"", "timeout=\"soon\"", "line 26: timeout=\"soon\" is no length of time")]
    [InlineData("<actions>", "<actions><step/>", "line 25: <step> does not belong into <actions>")]
    public void What_is_wrong_is_told_with_its_line(string right, string wrong, string fault)
    {
        var faults = new List<string>();
        Assert.NotNull(MetaDataReader.Read(ModelAgent.MetaData.Replace(right, wrong), faults));
        Assert.Contains(fault, faults);
    }
}
