"""What is run: each model as it is meant, its broken variants, and states that it must reach.

The states of safe models are pinned: an exact search of the same model finds the same number of
them, so a change of a model shows by how much it grew or shrank. The head of each model
explains its variants.
"""
from typing import NamedTuple, Optional, Tuple

SAFE = "safe"        # The search ended, and nothing was violated.
BROKEN = "broken"    # A promise of the model does not hold; for most models that is agreement.
REACHED = "reached"  # A state was found that a model must have to be worth anything.


class Run(NamedTuple):
    model: str
    variant: str
    expected: str
    settings: Tuple[str, ...]
    states: Optional[int] = None  # Of a safe one.


def _run(model, variant, expected, settings, states=None):
    return Run(model, variant, expected, tuple(settings.split()), states)


_FEW = "NUMBERS=2 NO_TEARS"

# Broken and reached runs search breadth first, so they find a shortest counterexample. With
# DEPTH_FIRST they need less memory.
RUNS = (
    _run("passivity", "a memory is lost", SAFE, "SORTED", 382495),
    _run("passivity", "two memories", SAFE, "SORTED TWO_MEMORIES", 1527240),
    _run("passivity", "acceptances unchecked", SAFE, "SORTED VOTES_UNCHECKED", 382495),
    _run("passivity", "the new memory votes", REACHED, "SIDES REACH_VOTE_OF_THE_NEW_MEMORY"),
    _run("passivity", "seen a commit", BROKEN, "SIDES SEEN_A_COMMIT"),
    _run("passivity", "seen a commit, as in H1", BROKEN, "SIDES SEEN_A_COMMIT ACCEPTED_NOTHING"),
    _run("passivity", "majority acknowledged", BROKEN, "SIDES MAJORITY_ACKNOWLEDGED"),
    _run("passivity", "majority, as in H1", BROKEN, "SIDES MAJORITY_ACKNOWLEDGED ACCEPTED_NOTHING"),
    _run("passivity", "incarnation unchecked", BROKEN, "SIDES INCARNATION_UNCHECKED"),
    _run("passivity", "promises unchecked", BROKEN, "SIDES PROMISES_UNCHECKED"),
    _run("passivity", "two, acceptances unchecked", BROKEN, "SIDES TWO_MEMORIES VOTES_UNCHECKED"),
    _run("passivity", "binds too early", BROKEN, "SIDES BINDS_TOO_EARLY"),

    _run("doubt", "three acceptors", SAFE, "NUMBERS=2", 98720),
    _run("doubt", "three numbers, and a hole", SAFE, "HOLES=2 NO_TEARS", 3117856),
    _run("doubt", "two acceptors", SAFE, "N=2", 131723),
    _run("doubt", "flexible quorums", SAFE, "N=4 Q1=3 Q2=2 " + _FEW, 67721),
    _run("doubt", "weights", SAFE, "N=4 HEAVY=0 Q1=3 Q2=3 " + _FEW, 89441),
    _run("doubt", "reads", SAFE, "READS NUMBERS=2", 216281),
    _run("doubt", "leases", SAFE, "LEASES NUMBERS=2", 95306),
    _run("doubt", "a readmission before", SAFE, "READMITTED NUMBERS=2", 105579),
    _run("doubt", "holes and reads", SAFE, "HOLES=7 READS " + _FEW, 1170116),
    _run("doubt", "a copy beside a forgetful node", REACHED, "HOLES=7 REACH_COPY " + _FEW),
    _run("doubt", "a forgetful vote counts", REACHED, "REACH_CHOICE " + _FEW),
    _run("doubt", "sure promises", BROKEN, "SURE_PROMISES " + _FEW),
    _run("doubt", "sure acceptances", BROKEN, "SURE_ACCEPTANCES " + _FEW),
    _run("doubt", "sure reads", BROKEN, "READS SURE_READS " + _FEW),
    _run("doubt", "leases, sure promises", BROKEN, "LEASES SURE_PROMISES " + _FEW),
    _run("doubt", "the lightest is spared", BROKEN, "N=4 HEAVY=0 Q1=3 Q2=3 LIGHTEST " + _FEW),
    _run("doubt", "an earlier incarnation counts", BROKEN, "READMITTED EARLIER_COUNTS " + _FEW),
    _run("doubt", "a stale loss", BROKEN, "STALE_LOSS " + _FEW),
    # These five show the limits of the rule, not that a part of it is necessary.
    _run("doubt", "forgets in silence", BROKEN, "SILENT " + _FEW),
    _run("doubt", "two forget", BROKEN, "FAULTS=2 " + _FEW),
    _run("doubt", "a quorum of one", BROKEN, "Q1=3 Q2=1 " + _FEW),
    _run("doubt", "unsure votes never count", BROKEN, "NEVER_COUNTS NUMBERS=2"),
    _run("doubt", "one is down", BROKEN, "ONE_DOWN NUMBERS=2"),
    _run("doubt", "votes below its floor", BROKEN, "HOLES=2 HOLE_VOTES DEPTH_FIRST " + _FEW),
    _run("doubt", "a hole takes the promise", BROKEN, "HOLES=2 HOLE_NO_PROMISE DEPTH_FIRST " + _FEW),
    _run("doubt", "a floor counts as a lost disk", BROKEN, "HOLES=2 FLOOR_IS_LOST DEPTH_FIRST " + _FEW),
    _run("doubt", "a hole counts as a lost disk", BROKEN, "HOLES=2 HOLE_IS_LOST DEPTH_FIRST " + _FEW),
    _run("doubt", "a copy below the promise", BROKEN, "HOLES=2 OLD_COPY DEPTH_FIRST NO_TEARS"),

    _run("remember", "peers remember every vote", SAFE, "", 2521618),
    _run("remember", "a rolled-back node votes", REACHED, "REACH_VOTE"),
    _run("remember", "one peer is asked", BROKEN, "ASKS_ONE DEPTH_FIRST"),
    _run("remember", "a peer forgets", BROKEN, "PEER_FORGETS DEPTH_FIRST"),
    _run("remember", "no fence", BROKEN, "NO_FENCE DEPTH_FIRST"),
    _run("remember", "the leader's own vote", BROKEN, "OWN_UNSEEN DEPTH_FIRST"),

    _run("founding", "two of three are wiped", SAFE, "", 796007),
    _run("founding", "new memories vote", REACHED, "REACH_VOTE_OF_A_NEW_MEMORY"),
    _run("founding", "a majority founds", BROKEN, "MAJORITY WIPES=1"),
    _run("founding", "a majority founds, no disk is lost", SAFE, "MAJORITY WIPES=0", 12485),
    _run("founding", "what was accepted is ignored", BROKEN, "ACCEPTED_IGNORED WIPES=0"),
    _run("founding", "all are wiped", BROKEN, "WIPES=3"),
    _run("founding", "all are wiped, one command", SAFE, "ON_COMMAND WIPES=3", 1693),
    _run("founding", "a vote counts as a command", BROKEN, "ON_COMMAND COMMAND_LINGERS WIPES=3"),

    _run("strangers", "one place in common", SAFE, "", 3958),
    _run("strangers", "a node finds its cluster", REACHED, "REACH_JOIN"),
    _run("strangers", "callers vote", BROKEN, "CALLERS_VOTE"),
    _run("strangers", "callers count", BROKEN, "CALLERS_COUNT"),
    _run("strangers", "one place is enough", BROKEN, "ONE_PLACE"),
    _run("strangers", "two places in common", BROKEN, "COMMON=2"),

    _run("once", "a node", SAFE, "", 966302),
    _run("once", "a node, three entries", SAFE, "ENTRIES=3 ROWS=1", 219874),
    _run("once", "a session", SAFE, "SESSION", 50917),
    _run("once", "a closed entry comes late", REACHED, "REACH_CLOSED"),
    _run("once", "appended anew", REACHED, "REACH_SECOND_ROW"),
    _run("once", "no row needed", BROKEN, "NO_ROW_NEEDED"),
    _run("once", "settled unchecked", BROKEN, "SETTLED_UNCHECKED"),
    _run("once", "repeats unchecked", BROKEN, "REPEATS_UNCHECKED"),
    _run("once", "closed unchecked", BROKEN, "CLOSED_UNCHECKED"),
    _run("once", "named by origin", BROKEN, "NAMED_BY_ORIGIN"),
    _run("once", "row kept", BROKEN, "ROW_KEPT"),
    _run("once", "chosen is known", BROKEN, "CHOSEN_IS_KNOWN"),
    _run("once", "no question", BROKEN, "NO_QUESTION"),
    _run("once", "always anew", BROKEN, "ALWAYS_ANEW"),
    _run("once", "gone means no", BROKEN, "SESSION GONE_MEANS_NO"),

    _run("order", "a stream", SAFE, "", 39168),
    _run("order", "an early entry comes again", REACHED, "REACH_SECOND_TRY"),
    _run("order", "early unchecked", BROKEN, "EARLY_UNCHECKED"),
    _run("order", "release unchecked", BROKEN, "RELEASE_UNCHECKED"),
    _run("order", "goes on anew", BROKEN, "GOES_ON_ANEW"),

    _run("time", "a client that renews or dies", SAFE, "", 12412),
    _run("time", "any client", SAFE, "ANY_CLIENT", 27408),
    _run("time", "a dead session ends", REACHED, "REACH_END"),
    _run("time", "the leader's clock", BROKEN, "LEADERS_CLOCK"),
    _run("time", "while leading", BROKEN, "WHILE_LEADING WRONG=0"),
    _run("time", "short steps", BROKEN, "SHORT_STEPS WRONG=0"),
    _run("time", "long steps", BROKEN, "ANY_CLIENT LONG_STEPS WRONG=0"),
    _run("time", "unbounded", BROKEN, "UNBOUNDED WRONG=0"),
    _run("time", "no predecessor", BROKEN, "NO_PREDECESSOR WRONG=0"),
    _run("time", "no reserve", BROKEN, "ANY_CLIENT NO_RESERVE WRONG=0"),
    _run("time", "ended by an entry", BROKEN, "ANY_CLIENT ENDED_BY_ENTRY WRONG=0"),
    _run("time", "two wrong clocks", BROKEN, "WRONG=2"),
    _run("time", "no renewal passes", BROKEN, "NO_RENEWAL_PASSES WRONG=0"),
    _run("time", "one down, one clock stands", BROKEN, "ONE_DOWN"),

    _run("aside", "two waiters, two elements", SAFE, "", 18896),
    _run("aside", "a dead node's element goes to the next", REACHED, "REACH_RETURN"),
    _run("aside", "no claim", BROKEN, "NO_CLAIM"),
    _run("aside", "no return", BROKEN, "NO_RETURN"),
    _run("aside", "claimed returns", BROKEN, "CLAIMED_RETURNS"),
    _run("aside", "left too late", BROKEN, "LEFT_TOO_LATE"),
    _run("aside", "replies anyway", BROKEN, "REPLIES_ANYWAY"),
    _run("aside", "return unserved", BROKEN, "RETURN_UNSERVED"),
)
