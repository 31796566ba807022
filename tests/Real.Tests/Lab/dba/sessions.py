"""Sessions with PostgreSQL, through libpq."""
import ctypes

CONNECTION_OK, COMMAND_OK, TUPLES_OK = 0, 1, 2
libpq = ctypes.CDLL("libpq.so.5")
libpq.PQconnectdb.restype = libpq.PQexec.restype = ctypes.c_void_p
libpq.PQgetvalue.restype = libpq.PQerrorMessage.restype = ctypes.c_char_p


class SqlError(Exception):
    """A statement has failed, or its outcome is unknown."""


class Session:
    """Connects to 10.78.0.HOST, and again whenever the connection has broken."""

    def __init__(self, host: int, database: str = "postgres") -> None:
        target = (f"host=10.78.0.{host} user=dba password=secret dbname={database} sslmode=disable gssencmode=disable "
                  "connect_timeout=2 tcp_user_timeout=3000 keepalives_idle=1 keepalives_interval=1")
        self._connection = ctypes.c_void_p(libpq.PQconnectdb(target.encode()))

    def query(self, statement: str) -> list[list[str]]:
        if libpq.PQstatus(self._connection) != CONNECTION_OK:
            libpq.PQreset(self._connection)
        result = ctypes.c_void_p(libpq.PQexec(self._connection, statement.encode()))
        try:
            if libpq.PQresultStatus(result) not in (COMMAND_OK, TUPLES_OK):
                raise SqlError(libpq.PQerrorMessage(self._connection).decode().strip())
            columns = range(libpq.PQnfields(result))
            return [[libpq.PQgetvalue(result, row, column).decode() for column in columns]
                    for row in range(libpq.PQntuples(result))]
        finally:
            libpq.PQclear(result)

    def close(self) -> None:
        libpq.PQfinish(self._connection)


def query(host: int, statement: str, database: str = "postgres") -> list[list[str]]:
    session = Session(host, database)
    try:
        return session.query(statement)
    finally:
        session.close()
