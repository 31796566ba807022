"""main.py SCRIPT OCF FOLDER STEPS NODES BINDIR NEWEST TOOL SEED: a DBA who does what a seed draws.

After each step all copies must stream, have exactly the rows of the writer's record, and have kept their own
configuration. OCF_FAULT_KINDS names the steps to draw from.
"""
import dataclasses
import os
import random
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable

from archives import Archive
from ledger import ADDRESS, Contents, Fault, Ledger
from sessions import SqlError, query
from site_control import HOME, Outcome, Site, say, wait_for

REFUSED = 113
KEPT_MARKS = 12


@dataclasses.dataclass
class Mark:
    """A moment to which the DBA may restore, in each form that the command takes."""

    contents: Contents
    version: int
    targets: list[str]


class Dba:
    def __init__(self, site: Site, archive: Archive, newest: str, seed: int) -> None:
        self.site, self.archive, self.newest = site, archive, newest
        self.random = random.Random(seed)
        self.ledger = Ledger()
        self.marks: list[Mark] = []
        self.set_aside: Contents | None = None
        self.old_programs = site.programs
        self.work_mem = 4
        self.primary = site.await_streams()
        # Release 0.4.0 restores only to a time.
        self.has_targets = "undo-restore" in site.finish(site.start(1, "database", "--help"), is_shown=False).text

    def begin(self) -> None:
        self.archive.create(self.primary)
        self.configure()
        self.restart()
        self.settle()
        self.back_up()

    def possible_steps(self) -> list[Callable[[], None]]:
        steps = [self.change_settings, self.mistype_a_certificate, self.restart, self.switch_over, self.fail_over,
                 self.black_out]
        is_old = self.site.version == 15
        steps += [self.upgrade] if is_old else [self.undo_upgrade] * (2 if self.archive.works else 6)
        if self.archive.works:
            steps += [self.back_up, self.restore, self.restore, self.restore, self.restore_latest,
                      self.restore_a_dropped_database, self.restore_while_archiving_fails, self.restore_past_a_gap,
                      self.repeat_an_interrupted_restore, self.cancel_a_restore, self.lose_power_in_a_restore,
                      self.restore_without_a_node]
        if self.set_aside and self.has_targets and self.archive.works:
            steps += [self.undo_restore] * 2
        wanted = os.environ.get("OCF_FAULT_KINDS", "").split()
        return [step for step in steps if step.__name__ in wanted] or steps

    def run(self, count: int) -> None:
        self.begin()
        for number in range(1, count + 1):
            self.mark()
            step = self.random.choice(self.possible_steps())
            say(f"{number}: {step.__name__} (primary n{self.primary}, version {self.site.version})")
            step()
            self.settle()
            self.check_copies()
            self.delete_old_data()
        say(f"{count} steps, and each copy has the right ones of {self.ledger.acknowledged} acknowledged rows")

    # What every step relies on.

    def await_writes(self) -> None:
        goal = self.ledger.acknowledged + 3
        wait_for("the writer is served", lambda: self.ledger.acknowledged >= goal)
        self.ledger.raise_fault()

    def settle(self) -> None:
        self.site.await_streams()
        self.await_writes()
        self.primary = self.site.await_streams()

    def retry(self, action: Callable[[], None]) -> None:
        """The role may move at any time, away from a node that was fenced repeatedly."""
        def has_succeeded() -> bool:
            try:
                action()
            except (SqlError, subprocess.CalledProcessError) as error:
                say(f"  once more, after: {error}")
                self.settle()
                return False
            return True

        wait_for(action.__name__, has_succeeded, 60)

    def check_copies(self) -> None:
        def check(node: int) -> None:
            newest = f"select from numbers where number = {self.ledger.contents.newest}"
            wait_for(f"n{node} has the newest row", lambda: query(node, newest), 60)
            self.ledger.contents.check({int(row[0]) for row in query(node, "table numbers")}, node)
            [found] = query(node, "select current_setting('temp_buffers'), current_setting('ssl'), "
                                  "current_setting('work_mem'), current_setting('data_directory'), "
                                  f"exists (select from pg_hba_file_rules where user_name = '{{node{node}}}')")
            if found != [f"1{node}MB", "on", f"{self.work_mem}MB", self.site.data, "t"]:
                raise Fault(f"n{node} has lost a part of its configuration: {found}")

        def check_all() -> None:
            with self.ledger.pause:
                for node in self.site.present:
                    check(node)

        self.retry(check_all)

    def mark(self) -> Mark:
        def take() -> None:
            with self.ledger.pause:
                [[xid]] = query(ADDRESS, "select pg_current_xact_id()")
                [[name, lsn, now]] = query(ADDRESS, f"select name, pg_create_restore_point(name), clock_timestamp() "
                                                    f"from concat('mark ', {xid}) name")
                targets = [now, f"lsn:{lsn}", f"xid:{xid}", f"name:{name}"]
                self.marks.append(Mark(self.ledger.contents.copy(), self.site.version, targets))

        self.retry(take)
        del self.marks[:-KEPT_MARKS]
        self.await_writes()
        return self.marks[-1]

    def is_in_history(self, mark: Mark) -> bool:
        """The next row shows that the mark's last records, which no row stands for, are in the history too."""
        later = min((row for row in self.ledger.contents.rows if row > mark.contents.newest), default=0)
        return mark.contents.newest in self.ledger.contents.rows and later == mark.contents.newest + 1

    def forget_other_histories(self) -> None:
        self.marks = [mark for mark in self.marks if mark.version != self.site.version or self.is_in_history(mark)]

    def choose_target(self) -> tuple[Mark, str]:
        mark = self.random.choice([mark for mark in self.marks if mark.version == self.site.version])
        has_choice = self.has_targets and self.is_in_history(mark)
        return mark, self.random.choice(mark.targets) if has_choice else mark.targets[0]

    def other_node(self) -> int:
        return self.random.choice([node for node in self.site.present if node != self.primary])

    def delete_old_data(self) -> None:
        for node in self.site.nodes:
            places = sorted(self.site.path_on(node, f"{self.site.data}.ocf/set-aside").glob("data-*"))
            for place in places[:-2]:
                shutil.rmtree(place)

    def going_back_to(self, contents: Contents, command: Callable[[], Outcome], is_restore: bool = True) -> None:
        """The database must have gone back exactly if the command says so."""
        self.ledger.allow_return_to(contents)
        outcome = command()
        self.settle()
        has_returned = self.ledger.has_returned()
        if has_returned != (outcome.code == 0):
            raise Fault(f"exit code {outcome.code}, and the database has {'' if has_returned else 'not '}gone back")
        if has_returned and is_restore:
            self.set_aside = self.ledger.replaced

    def restore_to(self, mark: Mark, *arguments: str) -> None:
        def command() -> Outcome:
            outcome = self.site.ocf(self.random.choice(self.site.present), "database", "restore", "db", *arguments)
            # Only the choice of a node may be refused, as when that was fenced repeatedly.
            if outcome.code != 0 and not (len(arguments) > 1 and "refused" in outcome.text):
                raise Fault(f"a possible restore has failed: {outcome.text}")
            return outcome

        self.going_back_to(mark.contents, command)

    def configure(self) -> None:
        settings = "\n".join([f"work_mem = {self.work_mem}MB", *self.archive.settings])
        self.site.demand(self.primary, "resource", "update", "db", f"settings={settings}", *self.archive.parameters)

    def end_segment(self) -> str:
        return query(ADDRESS, "select pg_walfile_name(pg_switch_wal()) "
                              "where pg_logical_emit_message(false, '', '') is not null")[0][0]

    def start_restore(self, node: int, target: str) -> "subprocess.Popen[str]":
        say(f"  n{node}$ ocf database restore db {target} &")
        return self.site.start(node, "database", "restore", "db", target)

    def await_log(self, words: str, before: int) -> None:
        wait_for(f"the log says '{words}'", lambda: self.site.times_logged(words) > before)

    # The steps.

    def back_up(self) -> None:
        self.retry(lambda: self.archive.back_up(self.primary))

    def change_settings(self) -> None:
        self.work_mem = self.random.randrange(5, 50)
        self.configure()

    def mistype_a_certificate(self) -> None:
        mistake = "ssl_cert_file = 'mistyped.crt'"
        settings = "\n".join([f"work_mem = {self.work_mem}MB", mistake, *self.archive.settings])
        if self.site.ocf(self.primary, "resource", "update", "db", f"settings={settings}").code == 0:
            self.black_out()

    def restart(self) -> None:
        self.site.demand(self.primary, "database", "restart", "db")

    def switch_over(self) -> None:
        self.site.ocf(self.primary, "resource", "switchover", "db")

    def fail_over(self) -> None:
        witness = self.other_node()
        self.site.switch("lose_power", self.primary)
        wait_for("the node is offline", lambda: self.site.states(witness).get(self.primary) == "offline")

    def black_out(self) -> None:
        for node in self.site.nodes:
            self.site.switch("lose_power", node)

    def restore(self) -> None:
        mark, target = self.choose_target()
        self.restore_to(mark, target, *([f"n{self.other_node()}"] if self.random.random() < 0.3 else []))

    def restore_latest(self) -> None:
        self.site.demand(self.primary, "database", "restore", "db", "latest")
        self.set_aside = None

    def restore_a_dropped_database(self) -> None:
        query(ADDRESS, "drop database if exists shop with (force)")
        query(ADDRESS, "create database shop")
        with self.ledger.pause:
            # No commit comes between the time of the restore and the mistake.
            mark = Mark(self.ledger.contents.copy(), self.site.version, query(ADDRESS, "select clock_timestamp()")[0])
            query(ADDRESS, "drop database shop with (force)")
        self.await_writes()
        self.restore_to(mark, mark.targets[0])
        try:
            query(self.primary, "select", database="shop")
        except SqlError as error:
            raise Fault(f"the dropped database is not back: {error}") from None
        query(ADDRESS, "drop database shop with (force)")

    def restore_while_archiving_fails(self) -> None:
        self.archive.set_writable(False)
        self.end_segment()
        self.switch_over()
        self.settle()
        self.restore_latest()
        self.settle()
        self.archive.set_writable(True)

    def restore_past_a_gap(self) -> None:
        segment = self.end_segment()
        wait_for(f"{segment} is archived", lambda: self.archive.files_of(segment))

        def is_removed() -> bool:
            self.end_segment()
            query(ADDRESS, "checkpoint")
            time.sleep(0.7)
            return not self.site.path_on(self.primary, f"{self.site.data}/pg_wal/{segment}").exists()

        wait_for(f"the primary has removed {segment}", is_removed)
        [file] = self.archive.files_of(segment)
        file.chmod(0)
        begun = self.site.times_logged("ocf: begin the restore")
        outcome = self.site.ocf(self.primary, "database", "restore", "db", "latest")
        file.chmod(0o640)
        self.settle()
        if outcome.code == 0:
            self.set_aside = None
        elif outcome.code != REFUSED or segment not in outcome.text:
            raise Fault(f"the failure does not name {segment}: {outcome.text}")
        elif self.site.times_logged("ocf: begin the restore") != begun and not self.fetches_after_stop:
            raise Fault("the database was stopped for a restore that could not finish")

    @property
    def fetches_after_stop(self) -> bool:
        """Plain commands write the tablespace of a pair over the present one."""
        return len(self.site.nodes) == 2 and not self.archive.is_pgbackrest

    def repeat_an_interrupted_restore(self) -> None:
        mark, target = self.choose_target()

        def command() -> Outcome:
            words = self.random.choice(["ocf: check the restore", "ocf: begin the restore"])
            before, taken = self.site.times_logged(words), self.site.times_logged("ocf: take the new data")
            first = self.start_restore(self.primary, target)
            self.await_log(words, before)
            first.send_signal(self.random.choice([signal.SIGTERM, signal.SIGKILL]))
            if (outcome := self.site.finish(first)).code == 0:
                return outcome
            if self.random.random() < 0.6:
                self.await_log("ocf: take the new data", taken)
                self.settle()
                time.sleep(1)
            return self.site.ocf(self.other_node(), "database", "restore", "db", target)

        self.going_back_to(mark.contents, command)

    def cancel_a_restore(self) -> None:
        mark, target = self.choose_target()

        def command() -> Outcome:
            words = self.random.choice(["ocf: check the restore", "ocf: begin the restore", "ocf: take the new data"])
            before = self.site.times_logged(words)
            restore = self.start_restore(self.primary, target)
            self.await_log(words, before)
            cancel = self.site.ocf(self.other_node(), "database", "cancel", "db")
            outcome = self.site.finish(restore)
            if outcome.code == 0 and cancel.text.startswith("cancel db: done"):
                raise Fault("'cancel' says done, and the restore has taken effect")
            return outcome

        self.going_back_to(mark.contents, command)

    def lose_power_in_a_restore(self) -> None:
        mark, target = self.choose_target()

        def command() -> Outcome:
            words = self.random.choice(["ocf: check the restore", "ocf: begin the restore", "ocf: take the new data"])
            before, witness = self.site.times_logged(words), self.other_node()
            restore = self.start_restore(witness, target)
            self.await_log(words, before)
            time.sleep(self.random.random())
            self.site.switch("lose_power", self.primary)
            wait_for("the node is offline", lambda: self.site.states(witness).get(self.primary) == "offline")
            self.site.await_streams()
            return self.site.finish(restore)

        self.going_back_to(mark.contents, command)

    def without_a_node(self, step: Callable[[], None]) -> None:
        node = self.other_node()
        self.site.demand(self.primary, "node", "standby", f"n{node}")
        self.site.absent.add(node)
        wait_for("the copy stops", lambda: self.site.states(self.primary).get(node) == "stopped")
        step()
        self.site.demand(self.site.present[0], "node", "unstandby", f"n{node}")
        self.site.absent.clear()

    def restore_without_a_node(self) -> None:
        self.without_a_node(lambda: self.restore_to(*self.choose_target()))

    def undo_restore(self) -> None:
        def command() -> Outcome:
            self.site.demand(self.other_node(), "database", "undo-restore", "db")
            return self.site.ocf(self.other_node(), "database", "undo-restore", "db")

        assert self.set_aside
        self.going_back_to(self.set_aside, command)
        self.set_aside = None

    def upgrade(self) -> None:
        release = subprocess.check_output([f"{self.newest}/postgres", "--version"], text=True).split()[2]
        version = int(release.split(".")[0])

        def command() -> None:
            self.site.demand(self.primary, "database", "upgrade", "db", str(version), f"bindir={self.newest}",
                             f"pgdata={HOME}/{version}/main")
            self.site.version, self.site.programs, self.set_aside = version, self.newest, None

        self.forget_other_histories()
        if self.random.random() < 0.4:
            self.without_a_node(command)
        else:
            command()
        self.settle()
        self.archive.create(self.primary)
        self.configure()
        if self.archive.works:
            self.back_up()

    def undo_upgrade(self) -> None:
        version = self.site.version

        def command() -> Outcome:
            self.site.demand(self.primary, "database", "undo-upgrade", "db")
            self.site.version, self.site.programs, self.set_aside = 15, self.old_programs, None
            return Outcome(0, "")

        assert self.ledger.before_upgrade
        self.going_back_to(self.ledger.before_upgrade, command, is_restore=False)
        segment = self.end_segment()
        self.configure()
        wait_for(f"{segment} is in the archive of the old version", lambda: self.archive.files_of(segment))
        self.marks = [mark for mark in self.marks if mark.version == 15]
        # As the manual says, the leftovers go before another attempt.
        for node in self.site.nodes:
            for leftover in [self.site.path_on(node, f"{HOME}/{version}"),
                             *self.site.path_on(node, f"{HOME}/space").glob(f"PG_{version}_*")]:
                shutil.rmtree(leftover)


def main(script: str, program: str, folder: str, steps: str, nodes: str, programs: str, newest: str, tool: str,
         seed: str) -> int:
    site = Site(script, program, folder, int(nodes), programs)
    try:
        Dba(site, Archive(site, tool), newest, int(seed)).run(int(steps))
    except Fault as fault:
        say(f"fault: {fault}")
        for node in site.nodes:
            for log in site.path_on(node, HOME).glob("*/main.ocf/server.log"):
                shutil.copy(log, site.folder / f"nodes/server-n{node}-{log.parts[-3]}")
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
