"""Starts a database server on a Unix socket, and sends requests to it with the usual Python driver.

Usage: drivers.py postgres|mysql|redis. It prints the path of the socket, answers each line of JSON on stdin with one,
and removes the server when stdin ends. Values are printed as the manual says that Glomers shows them.
"""
import datetime
import decimal
import glob
import json
import math
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor

HOME = tempfile.mkdtemp(prefix="drivers-", dir="/tmp")
# PostgreSQL refuses to run as root.
ACCOUNT = {"user": "nobody"} if os.getuid() == 0 else {}
QUIET = {"stdin": subprocess.DEVNULL, "stdout": sys.stderr, "cwd": HOME, **ACCOUNT}


def of_bytes(value):
    try:
        return value.decode()
    except UnicodeDecodeError:
        return {"hex-bytes": value.hex()}


def dumps(value):
    if isinstance(value, bytes):
        return dumps(of_bytes(value))
    if isinstance(value, memoryview):
        return dumps("\\x" + value.hex())
    if isinstance(value, (float, decimal.Decimal)):
        return str(value) if math.isfinite(value) else '"%s"' % json.dumps(float(value))
    if isinstance(value, (datetime.datetime, datetime.time)):
        return dumps(str(value).removesuffix(":00") if value.tzinfo else str(value))
    if isinstance(value, datetime.date):
        return dumps(str(value))
    if isinstance(value, (list, tuple)):
        return "[%s]" % ",".join(map(dumps, value))
    if isinstance(value, dict):
        return "{%s}" % ",".join(dumps(key) + ":" + dumps(each) for key, each in value.items())
    return json.dumps(value)


class Sql:
    def run(self, connection, request):
        """One statement is sent with autocommit, and several in a transaction."""
        statements = request["statements"]
        cursor, rows = connection.cursor(), None
        try:
            if len(statements) > 1:
                cursor.execute("START TRANSACTION")
            for statement in statements:
                cursor.execute(statement.replace("?", "%s"), request["values"] if "?" in statement else None)
                rows = self.last_rows(cursor, rows)
            if len(statements) > 1 or self.is_in_transaction(connection):
                cursor.execute("COMMIT" + self.ending)
            return {"value": rows}
        except self.driver.Error as error:
            try:
                connection.cursor().execute("ROLLBACK" + self.ending)
            except self.driver.Error:
                pass
            return {"error": repr(error)}


class Postgres(Sql):
    socket = HOME + "/.s.PGSQL.5432"
    ending = ""

    def start(self):
        import psycopg2.extras
        self.driver = psycopg2
        # A timedelta has no months, and a range is no JSON. Glomers shows both as the server prints them.
        psycopg2.extensions.register_type(psycopg2.extensions.new_type((1186, 3904), "TEXT", lambda text, _: text))
        for register in psycopg2.extras.register_default_json, psycopg2.extras.register_default_jsonb:
            register(globally=True, loads=lambda text: json.loads(text, parse_float=decimal.Decimal))
        programs = os.path.dirname(max(glob.glob("/usr/lib/postgresql/*/bin/initdb")))
        subprocess.run([programs + "/initdb", "-D", "data", "-U", "admin", "-A", "trust", "--no-sync", "--locale=C", "-E", "UTF8"],
                       check=True, **QUIET)
        return subprocess.Popen([programs + "/postgres", "-D", "data", "-h", "", "-p", "5432", "-k", HOME, "-F",
                                 "-c", "deadlock_timeout=20ms", "-c", "log_min_messages=fatal"], **QUIET)

    def connect(self, user):
        connection = self.driver.connect(host=HOME, port=5432, user=user, dbname="postgres", client_encoding="UTF8")
        connection.autocommit = True
        # PostgreSQL's JDBC driver does this itself.
        connection.cursor().execute("SET extra_float_digits = 3")
        return connection

    def is_in_transaction(self, connection):
        return connection.get_transaction_status() != self.driver.extensions.TRANSACTION_STATUS_IDLE

    def last_rows(self, cursor, rows):
        return [dict(zip((column.name for column in cursor.description), row)) for row in cursor] if cursor.description else rows


class Mysql(Sql):
    socket = HOME + "/socket"
    ending = " AND NO CHAIN NO RELEASE"

    def start(self):
        import pymysql
        self.driver = pymysql
        with open(HOME + "/init.sql", "w") as file:
            file.write("CREATE DATABASE test;\nCREATE USER admin;\nGRANT ALL ON *.* TO admin WITH GRANT OPTION;\n")
        options = ["--no-defaults", "--datadir=" + HOME + "/data", "--innodb-use-native-aio=0", "--innodb-flush-log-at-trx-commit=0"]
        # Oracle's MySQL is used if it is on the PATH. MariaDB also installs a mysqld, but has no ibd2sdi.
        if shutil.which("ibd2sdi"):
            server = [os.path.dirname(shutil.which("ibd2sdi")) + "/mysqld", *options, "--mysqlx=off", "--skip-log-bin"]
            subprocess.run([*server, "--initialize-insecure"], check=True, **QUIET)
        else:
            options.append("--innodb-log-file-size=32M")
            server = ["/usr/sbin/mariadbd", *options]
            subprocess.run(["mariadb-install-db", *options, "--skip-test-db"], check=True, **QUIET)
        return subprocess.Popen([*server, "--skip-networking", "--socket=" + self.socket, "--max-allowed-packet=128M",
                                 "--init-file=" + HOME + "/init.sql"], **QUIET)

    def connect(self, user):
        conversions = {**self.driver.converters.conversions, self.driver.FIELD_TYPE.TIME: str,
                       self.driver.FIELD_TYPE.BIT: lambda bits: int.from_bytes(bits, "big"),
                       self.driver.FIELD_TYPE.JSON: lambda text: json.loads(text, parse_float=decimal.Decimal)}
        connection = self.driver.connect(unix_socket=self.socket, user=user, database="test", charset="utf8mb4", conv=conversions,
                                         autocommit=True, max_allowed_packet=1 << 27)
        # The JDBC drivers do this themselves. PyMySQL trusts the login, after which init_connect can still change both.
        connection.cursor().execute("SET NAMES utf8mb4, autocommit = 1")
        return connection

    def is_in_transaction(self, connection):
        return connection.server_status & 1

    def last_rows(self, cursor, rows):
        while True:
            if cursor.description:
                rows = [dict(zip((column[0] for column in cursor.description), row)) for row in cursor.fetchall()]
            if not cursor.nextset():
                return rows


class Redis:
    socket = HOME + "/socket"

    def start(self):
        import redis
        self.driver = redis
        return subprocess.Popen(["redis-server", "--port", "0", "--unixsocket", self.socket, "--save", "", "--loglevel", "warning"],
                                **QUIET)

    def connect(self, user):
        connection = self.driver.Redis(unix_socket_path=self.socket)
        # Replies keep their structure, and only scores are converted.
        connection.response_callbacks = {"ZSCORE": connection.response_callbacks["ZSCORE"]}
        connection.execute_command("CLIENT", "ID")
        return connection

    def run(self, connection, request):
        commands = [[bytes.fromhex(word["hex-bytes"]) if isinstance(word, dict) else word for word in command]
                    for command in request["values"]]
        try:
            if len(commands) == 1:
                return {"value": connection.execute_command(*commands[0])}
            transaction = connection.pipeline()
            for command in commands:
                transaction.execute_command(*command)
            return {"value": transaction.execute()}
        except self.driver.RedisError as error:
            return {"error": repr(error)}


def wait_for(database, server):
    while True:
        try:
            return database.connect("admin")
        except Exception:
            if server.poll() is not None:
                raise
            time.sleep(0.05)


def serve(database, admin):
    def run_session(requests):
        connection = database.connect("app")
        try:
            return [database.run(connection, request) for request in requests]
        finally:
            connection.close()

    print(database.socket, flush=True)
    for line in sys.stdin:
        message = json.loads(line)
        if "sessions" in message:
            with ThreadPoolExecutor(len(message["sessions"])) as threads:
                print(dumps(list(threads.map(run_session, message["sessions"]))), flush=True)
        else:
            print(dumps(database.run(admin, message)), flush=True)


def main():
    database = {"postgres": Postgres, "mysql": Mysql, "redis": Redis}[sys.argv[1]]()
    if ACCOUNT:
        shutil.chown(HOME, **ACCOUNT)
    server = database.start()
    try:
        serve(database, wait_for(database, server))
    finally:
        # On SIGQUIT, PostgreSQL ends its child processes.
        server.send_signal(signal.SIGQUIT if isinstance(database, Postgres) else signal.SIGKILL)
        server.wait()


try:
    main()
finally:
    shutil.rmtree(HOME)
