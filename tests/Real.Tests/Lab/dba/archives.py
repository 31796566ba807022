"""The archive and the backups, with pgBackRest or with plain commands."""
import pathlib
import shutil
import time

from site_control import Site


class Archive:
    def __init__(self, site: Site, tool: str) -> None:
        self.site, self.is_pgbackrest = site, tool == "pgbackrest"
        self.storage = site.folder / "storage"

    @property
    def works(self) -> bool:
        """Debian's pgBackRest is too old for the newest PostgreSQL."""
        return not self.is_pgbackrest or self.site.version == 15

    @property
    def wal(self) -> pathlib.Path:
        return self.storage / ("repository/archive" if self.is_pgbackrest else f"wal-{self.site.version}")

    @property
    def backups(self) -> pathlib.Path:
        return self.storage / f"backups-{self.site.version}"

    @property
    def settings(self) -> list[str]:
        return [] if self.is_pgbackrest else [
            "archive_mode = on", f"archive_command = '{self.storage}/push {self.wal} %p %f'"]

    @property
    def parameters(self) -> list[str]:
        return ["pgbackrest=main"] if self.is_pgbackrest else [
            f"restore_command=cp {self.wal}/%f %p",
            f"restore_backup_command={self.storage}/unpack {self.backups} %t %d"]

    def create(self, primary: int) -> None:
        if not self.is_pgbackrest:
            for folder in (self.wal, self.backups):
                shutil.rmtree(folder, ignore_errors=True)
                self.site.as_postgres(primary, "mkdir", str(folder))
        elif self.works:
            self.site.as_postgres(primary, "pgbackrest", "--stanza=main", "stanza-create")

    def back_up(self, primary: int) -> None:
        if self.is_pgbackrest:
            self.site.as_postgres(primary, "pgbackrest", "--stanza=main", "--type=full", "--repo1-bundle", "backup")
        else:
            unfinished = self.storage / "unfinished"
            self.site.as_postgres(
                primary, f"{self.site.programs}/pg_basebackup", "-h", "/run/postgresql", "-c", "fast", "-X", "none",
                "-F", "tar", "--no-manifest", "-D", str(unfinished))
            unfinished.rename(self.backups / time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + 1)))
        # Both tools note the end of a backup in whole seconds.
        time.sleep(2)

    def files_of(self, segment: str) -> list[pathlib.Path]:
        return [file for file in self.wal.rglob(f"{segment}*") if file.suffix not in (".backup", ".tmp")]

    def set_writable(self, is_writable: bool) -> None:
        for folder in [self.wal, *filter(pathlib.Path.is_dir, self.wal.rglob("*"))]:
            folder.chmod(0o750 if is_writable else 0o550)
