"""The ways to run the service: each kind of state, with the default settings."""
import dataclasses


@dataclasses.dataclass(frozen=True)
class Setup:
    state: str  # The first argument of the service.
    heals: bool = False  # Whether it has six machines, whose faults last until Synod has repaired what it can.
    sizes: tuple[int, ...] = (3, 3, 3, 4, 5)  # A cluster without groups draws one of these.
    own_flags: tuple[str, ...] = ()  # With these, a control switches a guard off, or a trial shrinks a limit.

    @property
    def name(self) -> str:
        return f"{self.state}-outages" if self.heals else self.state

    @property
    def has_groups(self) -> bool:
        return self.state == "groups"

    @property
    def has_database(self) -> bool:
        return self.state.endswith("sqlite")

    @property
    def flags(self) -> list[str]:
        """They only fit the timing to the judge: on a busy machine, the limit would turn clean stops into crashes."""
        return ["--set", "shutdown_max=100s", *(["--set", "placement.replace_after=10s"] if self.heals else [])]


SETUPS = {each.name: each for each in (Setup("memory"), Setup("sqlite"), Setup("groups"), Setup("groups", heals=True))}
SMALL_ORIGINS_MAX = 12  # The least that three members may have. It sets the room for keys.
# They run examples/jobs, and over_http.py plays them. The last one is a control, and must fail.
OVER_HTTP = {"with-keys": Setup("jobs"), "deadlines": Setup("jobs"), "stalled": Setup("jobs"),
             "late-keys": Setup("jobs", sizes=(3,), own_flags=("--set", "limits.members_max=3",
                                                               "--set", f"tuning.origins_max={SMALL_ORIGINS_MAX}")),
             "without-keys": Setup("jobs")}
