"""The writer, and its record of which rows the database must have."""
import dataclasses
import itertools
import threading
import time

from sessions import Session, SqlError

ADDRESS = 100


class Fault(Exception):
    """The product has done something wrong."""


@dataclasses.dataclass
class Contents:
    """The rows of the database at one moment. A doubtful row is one whose commit was not answered."""

    rows: set[int] = dataclasses.field(default_factory=set)
    doubtful: set[int] = dataclasses.field(default_factory=set)
    newest: int = 0

    def copy(self) -> "Contents":
        return Contents(set(self.rows), set(self.doubtful), self.newest)

    def may_end_with(self, row: int) -> bool:
        return row == self.newest or (row > self.newest and row in self.doubtful)

    def check(self, found: set[int], node: int) -> None:
        if lost := self.rows - found:
            raise Fault(f"n{node} lacks {len(lost)} acknowledged rows, from {min(lost)} on")
        if extra := found - self.rows - self.doubtful:
            raise Fault(f"n{node} has {len(extra)} rows that were given up, from {min(extra)} on")


class Ledger:
    """Each insert returns the newest row before it, so the record shows exactly where the database has gone back."""

    def __init__(self) -> None:
        self.contents = Contents()
        self.replaced: Contents | None = None
        """What the database had when it last went back."""
        self.before_upgrade: Contents | None = None
        self.acknowledged = 0
        self.pause = threading.Lock()
        self._allowed: Contents | None = None
        self._fault: str | None = None
        self._version = ""
        threading.Thread(target=self._write, daemon=True).start()

    def allow_return_to(self, contents: Contents) -> None:
        with self.pause:
            self._allowed = contents

    def has_returned(self) -> bool:
        """Ends the permission. The database must have taken a write since the step."""
        with self.pause:
            self.raise_fault()
            allowed, self._allowed = self._allowed, None
            return allowed is None

    def raise_fault(self) -> None:
        if self._fault:
            raise Fault(self._fault)

    def _write(self) -> None:
        session = Session(ADDRESS)
        for row in itertools.count(1):
            with self.pause:
                try:
                    [[before, version]] = session.query(
                        f"insert into numbers values ({row}) returning (select coalesce(max(number), 0) from numbers), "
                        "current_setting('server_version_num')")
                    self._note(row, int(before), version)
                except SqlError:
                    # The database may have gone back since the last answer.
                    for contents in filter(None, (self.contents, self._allowed)):
                        contents.doubtful.add(row)
            time.sleep(0.08)

    def _note(self, row: int, before: int, version: str) -> None:
        if self._version and version > self._version:
            self.before_upgrade = self.contents.copy()
        self._version = version
        # A doubtful row may be of either history. The earlier contents are checked in full after the step.
        if before != self.contents.newest and not self._continues(before):
            if self._allowed and self._allowed.may_end_with(before):
                self.replaced, self.contents, self._allowed = self.contents, self._allowed.copy(), None
            elif not self._fault:
                self._fault = f"the database has gone from row {self.contents.newest} to row {before}"
        self.contents.rows.add(row)
        self.contents.newest = row
        self.acknowledged += 1

    def _continues(self, before: int) -> bool:
        """Whether a doubtful row, which turns out to be there, follows the present contents."""
        if not self.contents.may_end_with(before):
            return False
        if not self._allowed:
            return True
        session = Session(ADDRESS)
        try:
            return bool(session.query(f"select from numbers where number = {self.contents.newest}"))
        finally:
            session.close()
