"""database-clients.py FOLDER HOST...: writes rows to each 10.78.0.HOST, and notes those that were acknowledged."""
import ctypes
import itertools
import sys
import threading
import time

COMMAND_OK = 1
libpq = ctypes.CDLL("libpq.so.5")
libpq.PQconnectdb.restype = libpq.PQexec.restype = ctypes.c_void_p


def write(folder: str, host: int) -> None:
    target = (f"host=10.78.0.{host} user=writer password=secret dbname=postgres sslmode=disable gssencmode=disable "
              "connect_timeout=2 tcp_user_timeout=2000 keepalives_idle=1 keepalives_interval=1").encode()
    connection = ctypes.c_void_p(libpq.PQconnectdb(target))
    with open(f"{folder}/acknowledged-{host}", "a", buffering=1) as acknowledged:
        for number in itertools.count(host, 1000):
            if libpq.PQstatus(connection) != 0:
                libpq.PQreset(connection)
            result = ctypes.c_void_p(libpq.PQexec(connection, f"insert into numbers values ({number})".encode()))
            is_done = libpq.PQresultStatus(result) == COMMAND_OK
            libpq.PQclear(result)
            if is_done:
                print(number, time.time(), file=acknowledged)
            time.sleep(0.03 if is_done else 0.2)


for each in sys.argv[2:]:
    threading.Thread(target=write, args=(sys.argv[1], int(each))).start()
