/* The entries of an ordered stream take effect in the order of their calls, and none after one that
 * did not happen (ADR 59). What a caller was told remains true.
 *
 * Consensus is taken for granted, as in once.pml: what the origin sent once may be in any later
 * round, in several rounds, or in none. The origin has three entries, and sends them without
 * waiting. It may learn that one was refused, ask the log to close one, or give one up. Its row may
 * go at any moment, and it may then open a second one.
 *
 * Ways to break it:
 *   EARLY_UNCHECKED    an entry takes effect though the one before it has not.
 *   RELEASE_UNCHECKED  the row releases whatever the origin has released.
 *   GOES_ON_ANEW       the origin continues in a new row while an entry is open.
 *
 * REACH_SECOND_TRY: the last entry takes effect after it has come too early.
 */

#define ENTRIES 3
#define ROWS 2
#define BIT(n) (1 << (n))
#define HAS(set, n) ((((set) >> (n)) & 1) != 0)

/* The table. A row counts its numbers from 0. */
bool there[ROWS] = { true, false };
byte turn[ROWS];       /* The number that may take effect next. */
byte happened[ROWS];
byte closed[ROWS];

/* What was sent: entry e has a copy with the released number s if bit 3 e + s is set. */
short copies[ROWS];
byte questions[ROWS];
byte first[ROWS];      /* The entry that has number 0 there. */

/* The origin. */
#define TO_DO 0
#define SENT 1
#define DONE 2         /* The caller was told that it happened, */
#define NOT_DONE 3     /* that it did not and will not, */
#define UNKNOWN 4      /* or that its fate is unknown. */
byte state[ENTRIES];
byte row;
byte calls;            /* The entries that were sent. */
bool has_failed;

byte effects;          /* The entries that took effect. */
bool was_early;
bool prefix = true;
bool truth = true;
bool met = false;

#define NUMBER(e, r) ((e) - first[r])
#define IS_OPEN(e) (state[e] == SENT && (e) >= first[row])
#define OPEN_FROM (IS_OPEN(0) -> 0 : (IS_OPEN(1) -> 1 : (IS_OPEN(2) -> 2 : calls)))
#define IS_TRUE(e) ((state[e] != DONE || HAS(effects, e)) && (state[e] != NOT_DONE || !HAS(effects, e)))
inline check() {
  truth = IS_TRUE(0) && IS_TRUE(1) && IS_TRUE(2);
  assert(prefix);
  assert(truth);
  assert(!met)
}

/* --- Rounds ----------------------------------------------------------------------------------- */

#define r _pid
#define IS_KNOWN(n) (HAS(happened[r], n) || HAS(closed[r], n))
#ifdef EARLY_UNCHECKED
#define IS_DUE(n) true
#else
#define IS_DUE(n) ((n) == turn[r])
#endif
#ifdef RELEASE_UNCHECKED
#define RELEASE(s) turn[r] = (turn[r] < (s) -> (s) : turn[r])
#else
#define RELEASE(s) skip
#endif
#ifdef REACH_SECOND_TRY
#define NOTE_EARLY(e) was_early = was_early || e == 2
#else
#define NOTE_EARLY(e) skip
#endif

#define BRINGS(e, s)                                                                        \
  :: d_step {                                                                               \
       HAS(copies[r], 3 * e + s) && there[r] ->                                             \
       if                                                                                   \
       :: !IS_KNOWN(NUMBER(e, r)) && IS_DUE(NUMBER(e, r)) ->                                \
          printf("a round brings entry %d: it takes effect\n", e);                          \
          prefix = effects == BIT(e) - 1;                                                   \
          effects = effects | BIT(e);                                                       \
          happened[r] = happened[r] | BIT(NUMBER(e, r));                                    \
          turn[r] = NUMBER(e, r) + 1;                                                       \
          met = was_early && e == 2                                                         \
       :: else -> printf("a round brings entry %d: no effect\n", e); NOTE_EARLY(e)          \
       fi;                                                                                  \
       RELEASE(s);                                                                          \
       check()                                                                              \
     }
#define CLOSES(n)                                                                           \
  :: d_step {                                                                               \
       HAS(questions[r], n) && there[r] && !IS_KNOWN(n) ->                                  \
       closed[r] = closed[r] | BIT(n);                                                      \
       printf("a round closes number %d\n", n)                                              \
     }

active [ROWS] proctype rounds() {
end:
  do
  BRINGS(0, 0) BRINGS(1, 0) BRINGS(1, 1) BRINGS(2, 0) BRINGS(2, 1) BRINGS(2, 2)
  CLOSES(0) CLOSES(1) CLOSES(2)
  :: d_step { there[r] -> there[r] = false; printf("row %d goes\n", r) }
  od
}

#undef r

/* --- What the origin does --------------------------------------------------------------------- */

#ifdef GOES_ON_ANEW
#define MAY_GO_ON true
#else
#define MAY_GO_ON (OPEN_FROM == calls)
#endif
#define SEND(e) copies[row] = copies[row] | BIT(3 * (e) + NUMBER(OPEN_FROM, row))
/* The table's answer: this number, or an earlier one, is closed. */
#define IS_CUT_OFF(e) ((closed[row] & (BIT(NUMBER(e, row) + 1) - 1)) != 0)

#define APPENDS(e)                                                                          \
  :: d_step {                                                                               \
       calls == e && !has_failed -> state[e] = SENT; calls++; SEND(e);                      \
       printf("the origin sends entry %d\n", e)                                             \
     }                                                                                      \
  :: d_step {                                                                               \
       calls == e && !has_failed -> state[e] = NOT_DONE; has_failed = true;                 \
       printf("entry %d is refused\n", e)                                                   \
     }                                                                                      \
  :: d_step { IS_OPEN(e) -> SEND(e); printf("the origin repeats entry %d\n", e) }           \
  :: d_step {                                                                               \
       IS_OPEN(e) -> questions[row] = questions[row] | BIT(NUMBER(e, row));                 \
       printf("the origin asks the log what became of entry %d\n", e)                       \
     }                                                                                      \
  :: d_step {                                                                               \
       IS_OPEN(e) && HAS(happened[row], NUMBER(e, row)) -> state[e] = DONE;                 \
       printf("the caller of entry %d is told that it happened\n", e); check()              \
     }                                                                                      \
  :: d_step {                                                                               \
       IS_OPEN(e) && IS_CUT_OFF(e) -> state[e] = NOT_DONE; has_failed = true;               \
       printf("the caller of entry %d is told that it did not happen\n", e); check()        \
     }                                                                                      \
  :: d_step {                                                                               \
       IS_OPEN(e) -> state[e] = UNKNOWN; has_failed = true;                                 \
       printf("the origin gives entry %d up\n", e)                                          \
     }

active proctype origin() {
end:
  do
  APPENDS(0) APPENDS(1) APPENDS(2)
  :: d_step {
       row == 0 && !there[0] && MAY_GO_ON -> row = 1; there[1] = true; first[1] = calls;
       printf("the origin opens a second row\n")
     }
  od
}
