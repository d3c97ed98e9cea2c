/* Replicated time, and a session that it ends.
 *
 * The state holds a duration that grows in steps. Each of three nodes measures by its own clock
 * how long ago it applied the last step. The leader asks the nodes, and takes the longest time that
 * a majority measured. Once that is a quarter of the time-out, the leader proposes a step. The step
 * names the one before it, and has no effect if another one came first. No step adds more than that
 * quarter. The session ends in the step that comes 5/4 of its time-out after its last renewal.
 *
 * A tick is a twelfth of the time-out. One clock runs as it likes: it stands, or leaps. Two nodes
 * lead, or think so. A restarted node measures from its start on. In an outage, however long, no
 * step and no renewal gets through. While the cluster works, what is due gets through before the
 * next tick; after an outage it may take a tick longer.
 *
 * The client renews its session after a third of the time-out. While the client lives, the session
 * must not end. Once it is dead, the session must end within 24 ticks in which the cluster works.
 * With ANY_CLIENT the client renews when it likes, or never, and the session must not end before
 * the time-out has passed since the last renewal.
 *
 * Ways to break it:
 *   LEADERS_CLOCK      a step is as long as the leader's own clock says.
 *   WHILE_LEADING      the leader counts only the time since it leads.
 *   SHORT_STEPS        the leader does not wait for a quarter of the time-out.
 *   LONG_STEPS         a step adds a quarter of another session's time-out, which is longer.
 *   UNBOUNDED          a step adds whatever was measured.
 *   NO_PREDECESSOR     a step does not name the one before it.
 *   NO_RESERVE         the session ends after its time-out, not after 5/4 of it.
 *   ENDED_BY_ENTRY     an entry ends the session, and may come after a renewal.
 * What these rules cannot do:
 *   WRONG=2            two of three clocks run as they like.
 *   NO_RENEWAL_PASSES  outage follows outage, and no renewal gets through between them. Each outage
 *                      adds a step.
 *   ONE_DOWN           one node is down, and the clock of another one stands. Time then stands
 *                      too, and sessions end late, but never early.
 *
 * Shortened without loss: all nodes apply a step at once, because a node that applies it later
 * measures less. Clocks stop at the longest step. */

#define TIMEOUT 12
#define RENEWS_AFTER 4
#define GONE_WITHIN 24
#ifdef NO_RESERVE
#define ENDS_AFTER 12
#else
#define ENDS_AFTER 15
#endif

#ifdef LONG_STEPS
#define QUARTER 8
#else
#define QUARTER 3
#endif
#ifdef UNBOUNDED
#define LONGEST 20
#else
#define LONGEST QUARTER
#endif
#ifdef SHORT_STEPS
#define SHORTEST 1
#else
#define SHORTEST QUARTER
#endif
#ifndef WRONG
#define WRONG 1
#endif
#define LOWER(x, y) ((x) < (y) -> (x) : (y))
#define HIGHER(x, y) ((x) < (y) -> (y) : (x))

byte measured[3] = LONGEST;   /* The cluster was quiet for long. */
byte idle;                    /* Replicated time since the last renewal. */
byte step[2];                 /* What each leader proposed; 0: nothing. */
bool is_next[2];              /* It names the last step. */
bool ended;                   /* The session. */

byte since;                   /* Ticks since the last renewal, as far as they matter. */
bool dead;                    /* The client, */
byte dead_for;                /* for so many ticks in which the cluster worked. */
bool works = true;            /* There is no outage, */
bool worked;                  /* and has not been for a tick. */

bool is_to_end;               /* With ENDED_BY_ENTRY: that entry was sent. */
byte leader;                  /* With LEADERS_CLOCK and WHILE_LEADING. */
byte led;

bool kept = true;             /* The session, as long as it had to be. */
bool over = true;             /* The session of a dead client, in time. */
bool met = false;

/* --- The leaders ------------------------------------------------------------------------------ */

/* Of three nodes a majority measured as long as the second one. */
#if defined(LEADERS_CLOCK)
#define ELAPSED measured[leader]
#elif defined(WHILE_LEADING)
#define ELAPSED LOWER(measured[leader], led)
#elif defined(ONE_DOWN)
#define ELAPSED LOWER(measured[0], measured[1])
#else
#define ELAPSED                                                                             \
  HIGHER(LOWER(measured[0], measured[1]), LOWER(HIGHER(measured[0], measured[1]), measured[2]))
#endif
#ifdef NO_PREDECESSOR
#define HAS_EFFECT true
#else
#define HAS_EFFECT is_next[l]
#endif

#ifdef ANY_CLIENT
#define MAY_END (since == TIMEOUT)
#else
#define MAY_END dead
#endif
inline end_session() {
  ended = true;
  printf("*** the session ends\n");
  kept = MAY_END;
  assert(kept);
#ifdef REACH_END
  met = true;
  assert(!met)
#endif
}

#ifdef ENDED_BY_ENTRY
#define TIME_OUT is_to_end = true; printf("leader %d proposes to end the session\n", l)
#else
#define TIME_OUT end_session()
#endif

active [2] proctype leads() {
#define l _pid
end:
  do
  :: d_step {
       !ended && works && step[l] == 0 && ELAPSED >= SHORTEST ->
       step[l] = ELAPSED;
       is_next[l] = true;
       printf("leader %d proposes a step of %d\n", l, step[l])
     }
  :: d_step {
       !ended && works && step[l] != 0 ->
       if
       :: HAS_EFFECT ->
          idle = idle + step[l];
          measured[0] = 0; measured[1] = 0; measured[2] = 0;
          is_next[0] = false; is_next[1] = false;
          printf("the step of leader %d is applied: %d since the last renewal\n", l, idle)
       :: else -> printf("the step of leader %d has no effect\n", l)
       fi;
       step[l] = 0;
       if
       :: idle >= ENDS_AFTER -> TIME_OUT
       :: else
       fi
     }
#ifdef ENDED_BY_ENTRY
  :: d_step { !ended && works && is_to_end -> end_session() }
#endif
  od
#undef l
}

/* --- The client ------------------------------------------------------------------------------- */

#ifdef ANY_CLIENT
#define IS_RENEWAL_DUE false
#define MAY_RENEW (idle != 0 || since != 0)
#define COUNTS_TO TIMEOUT
#define MAY_DIE false
#else
#define IS_RENEWAL_DUE (!dead && since == RENEWS_AFTER)
#define MAY_RENEW IS_RENEWAL_DUE
#define COUNTS_TO RENEWS_AFTER
#define MAY_DIE (!dead)
#endif

active proctype client() {
end:
  do
  :: d_step {
       !ended && works && MAY_RENEW -> idle = 0; since = 0;
       printf("the client renews its session\n")
     }
  :: d_step { !ended && MAY_DIE -> dead = true; since = 0; printf("the client dies\n") }
  od
}

/* --- Time, outages, restarts ------------------------------------------------------------------ */

#define IS_STEP_DUE                                                                         \
  (ELAPSED >= QUARTER || (step[0] != 0 && is_next[0]) || (step[1] != 0 && is_next[1]))
#define MAY_PASS (!works || !worked || (!IS_RENEWAL_DUE && !IS_STEP_DUE))
/* Before the next outage a renewal gets through; of a dead client nothing does, so a step. */
#ifdef NO_RENEWAL_PASSES
#define MAY_FAIL worked
#else
#define MAY_FAIL (worked && !IS_RENEWAL_DUE && !(dead && IS_STEP_DUE))
#endif

#define RUNS(i, wrong) measured[i] = LOWER(LONGEST, measured[i] + (i < WRONG -> wrong : 1))
inline pass(wrong) {
  RUNS(0, wrong); RUNS(1, wrong); RUNS(2, wrong);
#ifdef WHILE_LEADING
  led = LOWER(LONGEST, led + 1);
#endif
  since = (dead -> 0 : LOWER(COUNTS_TO, since + 1));
  if
  :: works ->
     worked = true;
     dead_for = dead_for + dead;
     over = dead_for <= GONE_WITHIN;
     assert(over)
  :: else
  fi
}

/* If nodes restarted for ever, nothing could be said of a dead client. */
#define RESTARTS(i)                                                                         \
  :: d_step {                                                                               \
       !ended && !dead && measured[i] != 0 -> measured[i] = 0;                              \
       printf("node %d restarts\n", i)                                                      \
     }
#if defined(LEADERS_CLOCK) || defined(WHILE_LEADING)
#define LEADS(i)                                                                            \
  :: d_step { !ended && leader != i -> leader = i; led = 0; printf("node %d leads\n", i) }
#else
#define LEADS(i)
#endif

active proctype world() {
end:
  do
  :: d_step { !ended && MAY_PASS -> printf("a tick\n"); pass(0) }
  :: d_step { !ended && MAY_PASS -> printf("a tick; wrong clocks leap\n"); pass(QUARTER) }
  :: d_step {
       !ended && works && MAY_FAIL -> works = false; worked = false;
       printf("an outage begins\n")
     }
  :: d_step { !ended && !works -> works = true; printf("the outage is over\n") }
  RESTARTS(0) RESTARTS(1) RESTARTS(2)
  LEADS(0) LEADS(1) LEADS(2)
  od
}
