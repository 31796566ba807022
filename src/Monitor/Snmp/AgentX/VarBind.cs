namespace Ocf.Monitor;

/// <summary>An SNMP variable binding: an object identifier and its value.</summary>
internal readonly record struct VarBind(uint[] Name, SnmpValue Value);

/// <summary>An SNMP value. Its type determines which of the other fields is used.</summary>
internal readonly record struct SnmpValue(SnmpType Type, uint Number = 0, byte[]? Octets = null, uint[]? Oid = null);

/// <summary>The value types of RFC 2741, 5.4.</summary>
internal enum SnmpType : ushort
{
    Integer = 2,
    OctetString = 4,
    ObjectIdentifier = 6,
    Counter32 = 65,
    Gauge32 = 66,
    NoSuchObject = 128,
    NoSuchInstance = 129,
    EndOfMibView = 130,
}

/// <summary>The variables of a subagent at one moment.</summary>
internal interface IMibView
{
    SnmpValue Get(uint[] name);

    /// <summary>The first variable after that name, or at it if inclusive. Null at the end.</summary>
    VarBind? Next(uint[] name, bool isInclusive);
}
