/* The store sets an element aside for a waiter (ADR 62).
 *
 * There is one log. An entry that was sent enters it at any later time, or never. Two elements are
 * pushed to one list, and each of two nodes has one client in BLPOP. At any moment a client may leave,
 * a node may die, and the leader may forget a node, even one that is alive. Any client may use LPOP.
 *
 * once   No element reaches two clients, or reaches one and is still in the list.
 * kept   No element vanishes, unless its node is forgotten between the claim and the reply.
 * live   No client is queued while the list has an element, so none can be overtaken.
 *
 * Ways to break it:
 *   NO_CLAIM          a node replies as soon as it sees that its waiter is served.
 *   NO_RETURN         what a forgotten node has not claimed stays popped.
 *   CLAIMED_RETURNS   what a forgotten node has claimed returns too.
 *   LEFT_TOO_LATE     what is claimed stays popped although the client has left.
 *   REPLIES_ANYWAY    a node replies after it has reported that the client has left.
 *   RETURN_UNSERVED   an element that returns is not offered to the next waiter.
 *
 * Shortened without loss: the order of the list is left out. BLMOVE is not covered. */

#define NONE 0
#define QUEUED 1
#define SERVED 2
#define CLAIMED 3

/* The state. Elements are 1 and 2. */
byte listed[3];
byte phase[2];
byte aside[2];
byte first;       /* The earlier of two queued waiters. */
byte pushed;

/* The nodes. */
bool waits[2] = true;  /* The client is there, and has no reply. */
bool dead[2];
bool is_sent[2];       /* Its BLPOP has been sent, and no claim has found it lost. */
bool blpop[2], claim[2], left[2];  /* Entries on their way. */
byte answer[2];        /* The element that a claim has fetched. */

byte got[3];
bool excused[3];
bool once = true, kept = true, live = true, met = false;

#define HAS_ELEMENT (listed[1] + listed[2] > 0)
#define NEXT (listed[1] > 0 -> 1 : 2)
#define HELD(e, w) (aside[w] == e && phase[w] == SERVED)
#define COPIES(e) (listed[e] + got[e] + HELD(e, 0) + HELD(e, 1))
#define EXISTS(e) (e > pushed || COPIES(e) > 0 || aside[0] == e || aside[1] == e || excused[e])

inline serve_one(w) {
  if
  :: phase[w] == QUEUED && HAS_ELEMENT -> aside[w] = NEXT; listed[aside[w]]--; phase[w] = SERVED
  :: else
  fi
}
inline serve() { serve_one(first); serve_one(1 - first) }

inline drop(w) { phase[w] = NONE; aside[w] = 0 }
inline put_back(w) {
  if
  :: aside[w] != 0 -> listed[aside[w]]++
  :: else
  fi;
#ifdef REACH_RETURN
  met = aside[w] != 0 && dead[w] && phase[1 - w] == QUEUED; assert(!met);
#endif
  drop(w);
#ifndef RETURN_UNSERVED
  serve();
#endif
  skip
}

inline check() {
  once = COPIES(1) <= 1 && COPIES(2) <= 1;
  kept = EXISTS(1) && EXISTS(2);
  live = !(HAS_ELEMENT && (phase[0] == QUEUED || phase[1] == QUEUED));
  assert(once); assert(kept); assert(live)
}

active [2] proctype node() {
end:
  do
  /* What the node does. */
  :: d_step { !dead[_pid] && waits[_pid] && !is_sent[_pid] -> is_sent[_pid] = true; blpop[_pid] = true }
  :: d_step { !dead[_pid] && waits[_pid] && is_sent[_pid] && !blpop[_pid] && answer[_pid] == 0 -> claim[_pid] = true }
  :: d_step {
#ifdef REPLIES_ANYWAY
       !dead[_pid] && answer[_pid] != 0 ->
#else
       !dead[_pid] && answer[_pid] != 0 && waits[_pid] ->
#endif
       got[answer[_pid]]++; answer[_pid] = 0; waits[_pid] = false; check()
     }
#ifdef NO_CLAIM
  :: d_step { !dead[_pid] && waits[_pid] && phase[_pid] == SERVED && answer[_pid] == 0 -> answer[_pid] = aside[_pid] }
#endif
  :: d_step { !dead[_pid] && waits[_pid] -> waits[_pid] = false; left[_pid] = true }
  :: dead[_pid] = true

  /* What the log does. */
  :: d_step {
       blpop[_pid] ->
       blpop[_pid] = false;
       if
       :: HAS_ELEMENT -> aside[_pid] = NEXT; listed[NEXT]--; phase[_pid] = CLAIMED; answer[_pid] = aside[_pid]
       :: else -> first = (phase[1 - _pid] == QUEUED -> 1 - _pid : _pid); phase[_pid] = QUEUED
       fi;
       check()
     }
  :: d_step {
       claim[_pid] ->
       claim[_pid] = false;
       if
       :: phase[_pid] == SERVED -> phase[_pid] = CLAIMED; answer[_pid] = aside[_pid]
       :: phase[_pid] == NONE -> is_sent[_pid] = false
       :: else
       fi;
       check()
     }
  /* A report may be repeated. */
  :: d_step {
       left[_pid] && phase[_pid] != NONE ->
#ifdef LEFT_TOO_LATE
       if
       :: phase[_pid] == CLAIMED -> drop(_pid)
       :: else -> put_back(_pid)
       fi;
#else
       put_back(_pid);
#endif
       check()
     }
  /* Forget, or a report that calls the ticket ended. */
  :: d_step {
       phase[_pid] != NONE ->
       if
#ifndef CLAIMED_RETURNS
       :: phase[_pid] == CLAIMED -> excused[aside[_pid]] = got[aside[_pid]] == 0; drop(_pid)
#endif
#ifdef NO_RETURN
       :: phase[_pid] == SERVED -> drop(_pid)
#endif
       :: else -> put_back(_pid)
       fi;
       check()
     }
  od
}

active proctype others() {
end:
  do
  :: d_step { pushed < 2 -> pushed++; listed[pushed]++; serve(); check() }
  :: d_step { HAS_ELEMENT -> got[NEXT]++; listed[NEXT]--; check() }
  od
}
