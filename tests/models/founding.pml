/* The founders decide the genesis map (docs/protocol/founding.md; H21).
 *
 * Three founders; founder f may bid once, at number f+1, with a map of its own, f+1. It needs all
 * founders for both phases. A founder may lose its disk at any moment, and then promises and accepts
 * as one that never did. What was said before stays said: an answer to a bid is counted by the id
 * of the founder that gave it, whichever of its lives that was, and a bidder that asks again may hear
 * one of them, or all.
 *
 * Settings: WIPES, how many disks are lost in all (2). ON_COMMAND: a bid needs a command, and there is
 * one command. Safe with WIPES=3.
 *
 * Ways to break it:
 *   MAJORITY          two founders are enough for both phases (found_by_quorum). Safe with WIPES=0.
 *   ACCEPTED_IGNORED  a bidder proposes its own map whatever it hears.
 *   WIPES=3           no founder needs to have its memory.
 *   COMMAND_LINGERS   with ON_COMMAND, a founder that has voted may bid as if it had the command.
 *
 * Checked: there is only one map. MAJORITY shows why a majority does not found a cluster by default:
 * one lost disk is enough for two clusters. WIPES=3 is the limit of any rule by which nodes found a
 * cluster by themselves.
 *
 * Shortened without loss: what promises report is kept only until the bidder proposes; no founder is
 * told of a map that is complete. A founder that knows it promises nothing more, so this leaves out
 * orders that do no harm, and adds some that could. */

#ifndef WIPES
#define WIPES 2
#endif
#ifdef MAJORITY
#define QUORUM 2
#else
#define QUORUM 3
#endif

#define UNUSED_COMMAND (began[0] + began[1] + began[2] == 0)
#if defined(COMMAND_LINGERS)
#define MAY_BID(f) (UNUSED_COMMAND || promised[f] != 0)
#elif defined(ON_COMMAND)
#define MAY_BID(f) UNUSED_COMMAND
#else
#define MAY_BID(f) true
#endif

#define BIT(a) (1 << (a))
#define HAS(mask, a) (((mask) >> (a)) & 1)
#define COUNT(mask) (HAS(mask, 0) + HAS(mask, 1) + HAS(mask, 2))

/* What a founder's disk holds, and how often it was lost. */
byte promised[3];
byte accepted_at[3];
byte accepted[3];
byte life[3];
byte lost;

/* The bids: in which life (from 1 on) it began, what was reported, the map, its acceptors. */
byte began[3];
byte reports[9];  /* By bid and founder: a set of the four below. */
byte map[3];
byte votes[3];

byte chosen;
bool agreement = true;
bool met = false;

/* What can be reported, by rank: nothing; map 1 at number 1; map 1 at 2; map 2 at 2. */
#define REPORT(f)                                                                           \
  (accepted_at[f] == 0 -> 0 : (accepted_at[f] == 1 -> 1 : (accepted[f] == 1 -> 2 : 3)))
#define REPORTED(b, f) reports[(b) * 3 + (f)]
/* Whether a bidder can have heard of nothing higher than `r` from a quorum, and of `r`. */
#define UP_TO(b, f, r) ((REPORTED(b, f) & (2 * BIT(r) - 1)) != 0)
#define HEARD(b, r)                                                                         \
  ((HAS(REPORTED(b, 0), r) || HAS(REPORTED(b, 1), r) || HAS(REPORTED(b, 2), r)) &&          \
   UP_TO(b, 0, r) + UP_TO(b, 1, r) + UP_TO(b, 2, r) >= QUORUM)
#ifdef ACCEPTED_IGNORED
#define BOUND(b, r) ((b) + 1)
#else
#define BOUND(b, r) ((r) == 0 -> (b) + 1 : ((r) == 3 -> 2 : 1))
#endif

#define PROMISES(b)                                                                         \
  :: d_step {                                                                               \
       began[b] != 0 && map[b] == 0 && b + 1 > promised[f] ->                               \
       promised[f] = b + 1;                                                                 \
       REPORTED(b, f) = REPORTED(b, f) | BIT(REPORT(f));                                    \
       printf("founder %d promises to %d\n", f, b)                                          \
     }

#define ACCEPTS(b)                                                                          \
  :: d_step {                                                                               \
       map[b] != 0 && b + 1 >= promised[f] && !(HAS(votes[b], f) && accepted_at[f] == b + 1) -> \
       promised[f] = b + 1;                                                                 \
       accepted_at[f] = b + 1;                                                              \
       accepted[f] = map[b];                                                                \
       votes[b] = votes[b] | BIT(f);                                                        \
       printf("founder %d accepts map %d of %d\n", f, map[b], b);                           \
       count(b)                                                                             \
     }

#define PROPOSES(r)                                                                         \
  :: d_step {                                                                               \
       began[f] == life[f] + 1 && map[f] == 0 && HEARD(f, r) ->                             \
       map[f] = BOUND(f, r);                                                                \
       REPORTED(f, 0) = 0; REPORTED(f, 1) = 0; REPORTED(f, 2) = 0;                          \
       printf("founder %d proposes map %d\n", f, map[f])                                    \
     }

inline count(b) {
  if
  :: COUNT(votes[b]) < QUORUM || chosen == map[b]
  :: else ->
     printf("*** map %d is complete\n", map[b]);
     agreement = chosen == 0;
     chosen = map[b];
#ifdef REACH_VOTE_OF_A_NEW_MEMORY
     met = life[0] + life[1] + life[2] == 2;
     assert(!met);
#endif
     assert(agreement)
  fi
}

active [3] proctype founder() {
#define f _pid
end:
  do
  :: d_step {
       lost < WIPES && promised[f] != 0 ->
       promised[f] = 0; accepted_at[f] = 0; accepted[f] = 0;
       life[f] = life[f] + 1;
       lost = lost + 1;
       printf("founder %d loses its disk\n", f)
     }
  :: d_step {
       MAY_BID(f) && began[f] == 0 && promised[f] < f + 1 -> began[f] = life[f] + 1;
       printf("founder %d bids\n", f)
     }
  PROMISES(0)
  PROMISES(1)
  PROMISES(2)
  ACCEPTS(0)
  ACCEPTS(1)
  ACCEPTS(2)
  PROPOSES(0)
  PROPOSES(1)
  PROPOSES(2)
  PROPOSES(3)
  od
}
