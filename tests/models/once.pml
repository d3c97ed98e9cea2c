/* An entry takes effect once, and what its caller is told stays true (docs/hazards.md, H13;
 * docs/protocol/deduplication.md).
 *
 * Consensus is taken for granted: there is one log, and all nodes apply it in order. One origin
 * has some entries to append. It opens a row, numbers its entries in it, and says with each entry
 * below which number all are settled. What the origin sent once may be in any later round, in
 * several rounds, or in none. Retries, forwarding, lost messages and new leaders can do no more
 * than that.
 *
 * The origin is a process of a node. At any moment the process may restart, or give an entry up;
 * its row may go, because other origins open theirs; its node may fall behind and get a snapshot.
 * Then the node sees what the rounds left in the table, but not the rounds. Here a round is chosen
 * when the origin's node applies it: had it been chosen earlier, the origin would have sent the
 * same.
 *
 * Settings: ENTRIES (2 or 3); ROWS, how many rows are opened in all; SESSION: the origin is a
 * session of a client. The client asks any node, and a node that is behind may tell what the table
 * has forgotten. When its session is over, the client gives up the entries that it sent, where a
 * node that saw all rounds appends them anew.
 *
 * Ways to break it:
 *   NO_ROW_NEEDED      an entry takes effect though its row is gone.
 *   SETTLED_UNCHECKED  an entry takes effect though its number is settled.
 *   REPEATS_UNCHECKED  an entry takes effect though its number did.
 *   CLOSED_UNCHECKED   an entry takes effect though its number is closed.
 *   NAMED_BY_ORIGIN    a row has the name of its origin, not of the round that opened it.
 *   ROW_KEPT           a restarted process goes on in the row of the process before it.
 *   CHOSEN_IS_KNOWN    the caller hears "it happened" when the entry is chosen, but not applied.
 *   NO_QUESTION        the caller hears "it did not happen" in the end, and the log is not asked.
 *   ALWAYS_ANEW        the node appends its entries anew though it did not see how its row went.
 *   GONE_MEANS_NO      the client takes the end of its session for "it did not happen".
 *
 * The last two show what follows when a row is gone. A node that applied every round until then
 * knows which entries took effect, and that the others never will, so it may append these again. A
 * node that received a snapshot, or a client, does not know this, and must report an unknown fate.
 *
 * The log may have any length. The search still ends, because a row contains only numbers.
 *
 * Shortened without loss: rows do not look at each other, so one origin is enough. The request for
 * a row is no message: it may be chosen at any time. Late copies of earlier requests open rows
 * that no process uses, and are left out. */

#ifndef ENTRIES
#define ENTRIES 2
#endif
#ifndef ROWS
#define ROWS 3
#endif

#define BIT(a) (1 << (a))
#define HAS(mask, a) (((mask) >> (a)) & 1)

/* --- The log ---------------------------------------------------------------------------------- */

/* What was sent, by row: entry e as number n, with all below s settled; questions about numbers. */
#define COPY(e, n, s) ((e) * 6 + (n) * ((n) + 1) / 2 + (s))
int copies[ROWS + 1];
byte questions[ROWS + 1];

/* The table after the last round. A number that its row forgets keeps its bit here, because a node
 * that is behind may still tell of it. */
byte opened;                /* So many rows. */
byte there;                 /* Those that did not go. */
byte low[ROWS + 1];         /* Below it all is settled. */
byte happened[ROWS + 1];    /* Numbers. */
byte closed[ROWS + 1];
byte mine;                  /* The row of the origin's latest request; 0: none. */

#ifdef NO_ROW_NEEDED
#define WITHOUT_ROW true
#else
#define WITHOUT_ROW false
#endif
#ifdef SETTLED_UNCHECKED
#define WHEN_SETTLED true
#else
#define WHEN_SETTLED false
#endif
#define IS_KNOWN(n) (HAS(happened[r], n) || HAS(closed[r], n))
#if defined(REPEATS_UNCHECKED)
#define IS_REFUSED(n) HAS(closed[r], n)
#elif defined(CLOSED_UNCHECKED)
#define IS_REFUSED(n) HAS(happened[r], n)
#else
#define IS_REFUSED(n) IS_KNOWN(n)
#endif
#define TAKES_EFFECT(n)                                                                     \
  (!HAS(there, r) -> WITHOUT_ROW : ((n) < low[r] -> WHEN_SETTLED : !IS_REFUSED(n)))

/* --- The origin ------------------------------------------------------------------------------- */

#define TO_DO 0
#define SENT 1
#define DONE 2       /* The caller was told that it happened, */
#define NOT_DONE 3   /* that it did not and will not, */
#define UNKNOWN 4    /* that its fate is unknown, */
#define CHOSEN 5     /* that it happened, before it was applied (CHOSEN_IS_KNOWN). */
byte state[ENTRIES];
byte number[ENTRIES];
byte row;            /* 0: the origin has none, or did not find it yet. */
byte next;           /* Its next number. */
bool is_behind;      /* Rounds pass unseen, until a snapshot comes. */

byte effects[ENTRIES];
bool once = true;
bool truth = true;
bool met = false;

#define LETTER(e) (97 + (e))
#define UNSETTLED(e) (state[e] == SENT -> number[e] : next)
#define LOWER(x, y) ((x) < (y) -> (x) : (y))
#if ENTRIES == 3
#define SETTLED_BELOW LOWER(UNSETTLED(0), LOWER(UNSETTLED(1), UNSETTLED(2)))
#define EACH(what) what(0); what(1); what(2)
#else
#define SETTLED_BELOW LOWER(UNSETTLED(0), UNSETTLED(1))
#define EACH(what) what(0); what(1)
#endif

/* What was told has to stay true. */
#define IS_TRUE(e)                                                                          \
  ((state[e] != DONE || effects[e] != 0) && (state[e] != NOT_DONE || effects[e] == 0))
inline check() {
  truth = IS_TRUE(0) && IS_TRUE(1) && IS_TRUE(ENTRIES - 1);
  assert(once);
  assert(truth)
}

#define TELL(e, what, text) state[e] = what; number[e] = 0; printf(text, LETTER(e))
#define TELL_DONE(e) TELL(e, DONE, "  the caller of %c is told that it happened\n")
#define TELL_NOT_DONE(e) TELL(e, NOT_DONE, "  the caller of %c is told that it did not happen\n")
#define TELL_UNKNOWN(e) TELL(e, UNKNOWN, "  the caller of %c is told that its fate is unknown\n")

#define IF_SENT(e, what)                                                                    \
  if                                                                                        \
  :: state[e] == SENT -> what                                                               \
  :: else                                                                                   \
  fi
#define GIVE_UP(e) IF_SENT(e, TELL_UNKNOWN(e))
#define DENY(e) IF_SENT(e, TELL_NOT_DONE(e))
#define APPEND_ANEW(e) IF_SENT(e, state[e] = TO_DO; number[e] = 0)
/* The table tells what became of an entry. */
#define LOOK_UP(e)                                                                          \
  if                                                                                        \
  :: state[e] == SENT && HAS(happened[row], number[e]) -> TELL_DONE(e)                      \
  :: state[e] == SENT && HAS(closed[row], number[e]) -> TELL_NOT_DONE(e)                    \
  :: else                                                                                   \
  fi

#define LEAVE_ROW row = 0; next = 0; mine = 0

/* --- Rounds ----------------------------------------------------------------------------------- */

#define r (_pid + 1)

/* The origin's node sees the rounds of its row, unless a snapshot passes over them. */
#ifdef SESSION
#define IS_SEEN false
#else
#define IS_SEEN (r == row && !is_behind)
#endif
inline look() {
  if
  :: IS_SEEN -> EACH(LOOK_UP)
  :: else
  fi;
  check()
}

#define BRINGS(e, n, s)                                                                     \
  :: d_step {                                                                               \
       HAS(copies[r], COPY(e, n, s)) ->                                                     \
       if                                                                                   \
       :: TAKES_EFFECT(n) ->                                                                \
          printf("a round brings %c, number %d of row %d: it takes effect\n", LETTER(e),    \
                 n, r);                                                                     \
          happened[r] = happened[r] | BIT(n);                                               \
          once = effects[e] == 0;                                                           \
          effects[e] = 1                                                                    \
       :: else ->                                                                           \
          printf("a round brings %c, number %d of row %d: no effect\n", LETTER(e), n, r)    \
       fi;                                                                                  \
       REACHES(e);                                                                          \
       if                                                                                   \
       :: state[e] == CHOSEN -> state[e] = DONE                                             \
       :: else                                                                              \
       fi;                                                                                  \
       if                                                                                   \
       :: HAS(there, r) && low[r] < s -> low[r] = s                                         \
       :: else                                                                              \
       fi;                                                                                  \
       look()                                                                               \
     }
#define BRINGS_ANY(e)                                                                       \
  BRINGS(e, 0, 0) BRINGS(e, 1, 0) BRINGS(e, 1, 1)                                           \
  BRINGS_THIRD(e)
#if ENTRIES == 3
#define BRINGS_THIRD(e) BRINGS(e, 2, 0) BRINGS(e, 2, 1) BRINGS(e, 2, 2)
#else
#define BRINGS_THIRD(e)
#endif

#define CLOSES(n)                                                                           \
  :: d_step {                                                                               \
       HAS(questions[r], n) && HAS(there, r) && n >= low[r] && !IS_KNOWN(n) ->              \
       closed[r] = closed[r] | BIT(n);                                                      \
       printf("a round closes number %d of row %d\n", n, r);                                \
       look()                                                                               \
     }

#if defined(REACH_CLOSED)
/* A copy of an entry comes after the log closed its number. */
#define REACHES(e) met = state[e] == NOT_DONE; assert(!met)
#elif defined(REACH_SECOND_ROW)
/* An entry takes effect that was appended anew, and a copy of the first attempt is still there. */
#define REACHES(e)                                                                          \
  met = HAS(happened[2], 0) && effects[e] == 1 && (copies[1] >> COPY(e, 0, 0)) % 64 != 0;    \
  assert(!met)
#else
#define REACHES(e) skip
#endif

active [ROWS] proctype rounds() {
end:
  do
  BRINGS_ANY(0)
  BRINGS_ANY(1)
#if ENTRIES == 3
  BRINGS_ANY(2)
#endif
  CLOSES(0)
  CLOSES(1)
#if ENTRIES == 3
  CLOSES(2)
#endif
  :: d_step {
       HAS(there, r) ->
       there = there ^ BIT(r);
       printf("a round opens the row of another origin, and row %d goes\n", r);
       if
       :: IS_SEEN -> EACH(APPEND_ANEW); LEAVE_ROW
       :: r == mine && !IS_SEEN -> mine = 0
       :: else
       fi
     }
  od
}

#undef r

/* --- What the origin does --------------------------------------------------------------------- */

#ifdef NAMED_BY_ORIGIN
#define NAME 1
#else
#define NAME opened
#endif
#ifdef ROW_KEPT
#define START_ANEW next = 0; row = mine
#else
#define START_ANEW LEAVE_ROW
#endif
#ifdef NO_QUESTION
#define WHEN_LATE DENY
#else
#define WHEN_LATE GIVE_UP
#endif
#ifdef ALWAYS_ANEW
#define WHEN_LOST_UNSEEN APPEND_ANEW
#else
#define WHEN_LOST_UNSEEN GIVE_UP
#endif
#ifdef GONE_MEANS_NO
#define WHEN_OVER DENY
#else
#define WHEN_OVER GIVE_UP
#endif

#define APPENDS(e)                                                                          \
  :: d_step {                                                                               \
       state[e] == TO_DO && row != 0 ->                                                     \
       copies[row] = copies[row] | BIT(COPY(e, next, SETTLED_BELOW));                       \
       printf("the origin appends %c, number %d of row %d, settled below %d\n", LETTER(e),  \
              next, row, SETTLED_BELOW);                                                    \
       state[e] = SENT; number[e] = next; next++                                            \
     }                                                                                      \
  :: d_step {                                                                               \
       state[e] == SENT && !HAS(questions[row], number[e]) ->                               \
       questions[row] = questions[row] | BIT(number[e]);                                    \
       printf("the origin asks the log what became of %c\n", LETTER(e))                     \
     }                                                                                      \
  :: d_step {                                                                               \
       state[e] == SENT ->                                                                  \
       printf("the time of %c is over\n", LETTER(e));                                       \
       WHEN_LATE(e);                                                                        \
       check()                                                                              \
     }                                                                                      \
  ASKS_A_NODE(e)
#ifdef SESSION
/* With every attempt the client says what is settled by now. */
#define ASKS_A_NODE(e)                                                                      \
  :: d_step {                                                                               \
       state[e] == SENT && !HAS(copies[row], COPY(e, number[e], SETTLED_BELOW)) ->          \
       copies[row] = copies[row] | BIT(COPY(e, number[e], SETTLED_BELOW));                  \
       printf("the client repeats %c, settled below %d\n", LETTER(e), SETTLED_BELOW)        \
     }                                                                                      \
  :: d_step {                                                                               \
       state[e] == SENT && (HAS(happened[row], number[e]) || HAS(closed[row], number[e])) -> \
       printf("a node answers the client\n");                                               \
       LOOK_UP(e);                                                                          \
       check()                                                                              \
     }
#else
#define ASKS_A_NODE(e)
#endif

active proctype origin() {
end:
  do
  :: d_step {
       mine == 0 && (row == 0 || is_behind) && opened < ROWS ->
       opened++;
       mine = NAME;
       there = there | BIT(mine);
       low[mine] = 0; happened[mine] = 0; closed[mine] = 0;
       printf("a round opens row %d for the origin\n", mine);
       if
       :: !is_behind -> row = mine
       :: else
       fi
     }
  APPENDS(0)
  APPENDS(1)
#if ENTRIES == 3
  APPENDS(2)
#endif
  :: d_step {
       row != 0 ->
       printf("the origin restarts\n");
       EACH(GIVE_UP);
       START_ANEW;
       is_behind = false
     }
#ifdef CHOSEN_IS_KNOWN
  :: d_step {
       state[0] == SENT -> state[0] = CHOSEN; number[0] = 0;
       printf("a is chosen, in a round above one that is open\n")
     }
#endif
#ifdef SESSION
  :: d_step {
       row != 0 && !HAS(there, row) ->
       printf("a node tells the client that its session is over\n");
       EACH(WHEN_OVER); LEAVE_ROW; check()
     }
#else
  :: d_step {
       !is_behind -> is_behind = true; printf("the node falls behind\n")
     }
  :: d_step {
       is_behind ->
       is_behind = false;
       printf("the node gets a snapshot\n");
       if
       :: row != 0 && row != mine -> EACH(WHEN_LOST_UNSEEN); LEAVE_ROW
       :: else -> row = mine; EACH(LOOK_UP)
       fi;
       check()
     }
#endif
  od
}
