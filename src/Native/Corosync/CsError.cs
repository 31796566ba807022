namespace Ocf.Native;

/// <summary>The values of <c>cs_error_t</c> that the libraries return.</summary>
internal enum CsError
{
    Ok = 1,
    Library = 2,
    TryAgain = 6,
    InvalidParam = 7,
    NoMemory = 8,
    BadHandle = 9,
    Access = 11,
    NotExist = 12,
    NameTooLong = 13,
    Exist = 14,
    NotSupported = 19,
    BadFlags = 25,
    TooBig = 26,
    NoSections = 27,
}

/// <summary>Ends a call of a Corosync library with this error.</summary>
internal sealed class CsException(CsError error, string message) : Exception(message)
{
    public CsError Error => error;
}
