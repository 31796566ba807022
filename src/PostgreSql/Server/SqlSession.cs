using System.Buffers.Binary;
using System.Net.Sockets;
using System.Text;

namespace Ocf.PostgreSql;

/// <summary>An error that the server has reported.</summary>
/// <param name="state">Its SQLSTATE.</param>
internal sealed class SqlFault(string state, string message) : IOException(message)
{
    /// <summary>Whether this is the error <c>too_many_connections</c>.</summary>
    public bool IsTooManyConnections => state == "53300";
}

/// <summary>
/// A minimal PostgreSQL client for the server on this machine, using the simple query protocol and peer authentication.
/// Starting <c>psql</c> for each query would cost more than everything else that the agent does.
/// </summary>
internal sealed class SqlSession : IDisposable
{
    private const int MaxMessageBytes = 1 << 20;

    /// <summary>A message header is a type byte and a four-byte length that includes itself.</summary>
    private const int LengthSize = 4, HeaderSize = 1 + LengthSize;

    // The defaults of the role or database must not change what the agent's statements mean, or make them wait.
    private const string SessionOptions =
        "-c search_path=pg_catalog -c synchronous_commit=local -c statement_timeout=0 "
            + "-c default_transaction_read_only=off -c default_transaction_isolation=read\\ committed "
            + "-c lock_timeout=1s -c idle_session_timeout=0 -c log_statement=none -c log_min_error_statement=panic "
            + "-c log_min_duration_statement=-1 -c log_min_duration_sample=-1 -c log_transaction_sample_rate=0";

    private readonly Socket _socket = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);

    /// <summary>Whether the last response was received completely, even if it was an error.</summary>
    public bool IsReady { get; private set; }

    /// <summary>The timeout for each response.</summary>
    public TimeSpan Timeout
    {
        get => TimeSpan.FromMilliseconds(_socket.ReceiveTimeout);
        set
        {
            var milliseconds = (int)value.TotalMilliseconds;
            _socket.SendTimeout = milliseconds;
            _socket.ReceiveTimeout = milliseconds;
        }
    }

    /// <summary>
    /// Checks that the postmaster responds. It sends a TLS request, which a new child of the postmaster declines before
    /// it reads any catalog.
    /// </summary>
    public static void Ping(string socket, TimeSpan timeout)
    {
        using var session = new SqlSession { Timeout = timeout };
        session.Connect(socket);
        // The SSLRequest message: its length of 8, and the request code 80877103.
        session._socket.Send([0, 0, 0, 8, 0x04, 0xd2, 0x16, 0x2f], SocketFlags.None, out _);
        if (session.Read(1) is null) throw new IOException("the server does not answer");
    }

    /// <summary>Connects to the server's Unix socket, and logs in to the database <c>postgres</c>.</summary>
    /// <param name="isForReplication">Whether to connect as a WAL sender.</param>
    public static SqlSession Open(string socket, string user, TimeSpan timeout, bool isForReplication = false)
    {
        var session = new SqlSession { Timeout = timeout };
        try
        {
            session.Connect(socket);
            // The startup message has no type byte. It holds the protocol version, 3.0, and pairs of names and values.
            session.Send(
                kind: "", $"\0\u0003\0\0user\0{user}\0database\0postgres\0"
                + (isForReplication ? "replication\0database\0" : "")
                + $"application_name\0ocf agent\0options\0{SessionOptions}\0\0");
            session.ReadRows();
            return session;
        }
        catch (IOException)
        {
            session.Dispose();
            throw;
        }
    }

    /// <summary>Runs one or more SQL statements.</summary>
    /// <returns>The rows of all statements. NULL is returned as an empty string.</returns>
    public List<string[]> Query(string statements)
    {
        IsReady = false;
        // Q is the Query message.
        Send("Q", statements + "\0");
        return ReadRows();
    }

    public void Dispose()
    {
        // X is the Terminate message.
        if (IsReady && _socket.Connected) Send("X", body: "");
        _socket.Dispose();
    }

    private void Connect(string socket)
    {
        try
        {
            _socket.Connect(new UnixDomainSocketEndPoint(socket));
        }
        catch (SocketException fault)
        {
            throw new IOException($"{socket}: {fault.Message}");
        }
    }

    /// <summary>
    /// Sends a message and ignores errors. The next read reports a broken connection, together with the server's last
    /// message.
    /// </summary>
    private void Send(string kind, string body)
    {
        // The four zero bytes are a placeholder for the length.
        var message = Encoding.UTF8.GetBytes($"{kind}\0\0\0\0{body}");
        BinaryPrimitives.WriteInt32BigEndian(message.AsSpan(kind.Length), message.Length - kind.Length);
        _socket.Send(message, SocketFlags.None, out _);
    }

    /// <summary>
    /// Reads messages until the server is ready for the next query. The message types used here are ReadyForQuery (Z),
    /// DataRow (D), ErrorResponse (E) and Authentication (R), whose code zero means success.
    /// </summary>
    private List<string[]> ReadRows()
    {
        var rows = new List<string[]>();
        SqlFault? fault = null;
        while (Read(HeaderSize) is { } header)
        {
            var bodyLength = BinaryPrimitives.ReadInt32BigEndian(header.AsSpan(1)) - LengthSize;
            if (Read(bodyLength) is not { } body) break;
            var messageType = (char)header[0];
            IsReady = messageType == 'Z';
            if (IsReady) return fault is null ? rows : throw fault;
            if (messageType == 'D') rows.Add(ParseRow(body));
            if (messageType == 'E') fault = ParseError(Encoding.UTF8.GetString(body).Split('\0'));
            if (messageType == 'R' && body is not [0, 0, 0, 0])
                throw new IOException("the server asks the agent for a password: keep Ocf's lines in pg_hba.conf");
        }

        throw fault ?? new IOException("the server does not answer");
    }

    /// <summary>
    /// Reads exactly that many bytes. Returns null if the count is invalid, or the connection ends or times out.
    /// </summary>
    private byte[]? Read(int count)
    {
        if (count is < 0 or > MaxMessageBytes) return null;
        var bytes = new byte[count];
        var offset = 0;
        while (offset < count)
        {
            var received = _socket.Receive(bytes.AsSpan(offset), SocketFlags.None, out _);
            if (received <= 0) return null;
            offset += received;
        }
        return bytes;
    }

    /// <summary>
    /// Parses a two-byte column count, and then each column's four-byte length and text. NULL has the length -1.
    /// </summary>
    private static string[] ParseRow(ReadOnlySpan<byte> body)
    {
        var row = new string[BinaryPrimitives.ReadUInt16BigEndian(body)];
        for (int i = 0, offset = 2; i < row.Length; i++)
        {
            var length = Math.Max(0, BinaryPrimitives.ReadInt32BigEndian(body[offset..]));
            row[i] = Encoding.UTF8.GetString(body.Slice(offset + 4, length));
            offset += 4 + length;
        }

        return row;
    }

    /// <summary>Parses an ErrorResponse. Each field starts with a code: C for the SQLSTATE, M for the text.</summary>
    private static SqlFault ParseError(string[] fields)
    {
        return new SqlFault(Field('C'), Field('M'));

        string Field(char code) => Array.Find(fields, each => each.StartsWith(code))?[1..] ?? "";
    }
}
