namespace Ocf.PostgreSql;

/// <summary>
/// Finds out whether a user has created anything in a cleanly stopped server, by reading its system catalog files as
/// "Database Page Layout" in PostgreSQL's manual describes. The next OID in the control file cannot tell this, because
/// the first autovacuum uses up OIDs too.
/// </summary>
internal sealed class CatalogFiles(ServerPaths paths, int pageSize)
{
    /// <summary>Each table, role and database that a user creates has this OID or a higher one.</summary>
    private const uint FirstUserOid = 16384;

    /// <summary>
    /// The tables of <c>information_schema</c> have OIDs from this one on. Their rows begin with text instead of an
    /// OID.
    /// </summary>
    private const uint FirstUnpinnedOid = 12000;

    /// <summary>The TOAST table of <c>pg_statistic</c>, in which autovacuum numbers long values by OIDs.</summary>
    private const uint StatisticsToastOid = 2840;

    /// <summary>
    /// The catalog of large objects. A user can choose the OID of a large object, so any row in it counts as user data.
    /// </summary>
    private const uint LargeObjectCatalogOid = 2995;

    /// <summary>
    /// Byte offsets in a page of <c>pd_lower</c>, <c>pd_special</c> and the item pointers, and in a row of
    /// <c>t_hoff</c>.
    /// </summary>
    private const int LowerOffset = 12, SpecialOffset = 16, FirstItemOffset = 24, HeaderSizeOffset = 22;

    /// <summary>
    /// Whether the catalogs hold no user objects. A dropped object counts as one until it is vacuumed, and so does
    /// anything that cannot be parsed as a catalog.
    /// </summary>
    public bool HaveOnlyBuiltInObjects
    {
        get
        {
            // A new server has exactly three databases: template0, template1 and postgres.
            var databases = ListNumberedEntries(paths.InData("base"));
            if (databases is not [var first, _, _]) return false;
            // An object created in single-user mode gets a low OID, so only its additional files reveal it.
            return databases.All(each => ListNumberedEntries(each).Length == ListNumberedEntries(first).Length)
                && databases.All(each => OidOf(each) < FirstUserOid)
                && databases.Append(paths.InData("global")).SelectMany(ListNumberedEntries).All(IsBuiltIn);
        }
    }

    private static string[] ListNumberedEntries(string folder) =>
        Array.FindAll(ServerFiles.ListEntries(folder), each => Path.GetFileName(each).All(char.IsAsciiDigit));

    private static uint OidOf(string path) =>
        uint.TryParse(Path.GetFileName(path), out var number) ? number : uint.MaxValue;

    private bool IsBuiltIn(string file)
    {
        var relation = OidOf(file);
        if (relation >= FirstUserOid) return false;
        // The rows of these tables do not begin with the OID of an object, so they cannot be checked.
        if (relation is StatisticsToastOid or >= FirstUnpinnedOid) return true;
        using var stream = File.OpenRead(file);
        var page = new byte[pageSize];
        while (stream.ReadAtLeast(page, pageSize, throwOnEndOfStream: false) == pageSize)
        {
            // Only an index has a "special space" at the end of its pages. It has no rows of its own to check.
            var specialStart = BitConverter.ToUInt16(page, SpecialOffset);
            var isIndex = specialStart > 0 && specialStart < pageSize;
            if (isIndex) return true;

            // No OID is below zero, so any large object fails the check.
            var oidLimit = relation == LargeObjectCatalogOid ? 0 : FirstUserOid;
            if (!HasOnlyOidsBelow(oidLimit, page)) return false;
        }

        return true;
    }

    /// <summary>
    /// Whether every row on the page begins with an OID below the limit. A catalog's first column is the OID of the
    /// row, or of the object that the row describes.
    /// </summary>
    private static bool HasOnlyOidsBelow(uint limit, byte[] page)
    {
        var end = Math.Min(BitConverter.ToUInt16(page, LowerOffset), page.Length);
        for (var offset = FirstItemOffset; offset + sizeof(uint) <= end; offset += sizeof(uint))
        {
            // An item pointer has the row's offset in its low 15 bits, and the row's length in its high 15 bits.
            var item = BitConverter.ToInt32(page, offset);
            var start = item & 0x7fff;
            var length = item >>> 17;
            if (length == 0) continue;
            if (length <= HeaderSizeOffset || start + length > page.Length) return false;
            var headerSize = page[start + HeaderSizeOffset];
            if (headerSize + sizeof(uint) > length || BitConverter.ToUInt32(page, start + headerSize) >= limit)
                return false;
        }

        return true;
    }
}
