"""The ways to run the service: each kind of state, with the defaults and with the settings for production."""
import dataclasses


@dataclasses.dataclass(frozen=True)
class Setup:
    state: str  # The first argument of the service.
    is_production: bool
    heals: bool = False  # Whether it has six machines, whose faults last until Synod has repaired what it can.

    @property
    def name(self) -> str:
        if self.heals:
            return f"{self.state}-outages"
        return f"{self.state}-{'production' if self.is_production else 'defaults'}"

    @property
    def has_groups(self) -> bool:
        return self.state == "groups"

    @property
    def has_database(self) -> bool:
        return self.state == "sqlite"

    @property
    def flags(self) -> list[str]:
        """For production, those of the checklist in docs/how-to/deploy.md. The network is private."""
        checklist = ["--found", "on-command", "--doubt", "every-start", "--backups", "regular-backups",
                     "--backup-interval", "30s", "--backup-keep", "2"]
        # On a busy machine, the default limit would turn some clean stops into crashes.
        return ["--set", "shutdown_max=100s", *(checklist if self.is_production else []),
                *(["--set", "placement.replace_after=10s"] if self.heals else [])]


SETUPS = {setup.name: setup for setup in (Setup(state, is_production) for state in ("memory", "sqlite", "groups")
                                          for is_production in (False, True))}
SETUPS["groups-outages"] = Setup("groups", is_production=False, heals=True)
OVER_HTTP = Setup("jobs", is_production=False)  # It runs examples/jobs, and over_http.py plays it.
