/* Two clusters of one name, whose lists have a place in common (docs/hazards.md, H21;
 * docs/protocol/founding.md).
 *
 * Two operators start clusters of three nodes, with the ids 1, 2 and 3. List 1 has them at the
 * addresses 0, 1 and 2; list 2 at any three of 0 to 5. At each address runs one node at most, which
 * was started with one of the lists. At any moment it may be started anew, with an empty directory:
 * its disk was replaced, or its machine was given to the other cluster. No node may get into a
 * cluster that was founded with the other list.
 *
 * A node reaches another one if it calls the address in its own list and finds that id there.
 * Founders vote only if they reach each other. An empty node joins a cluster that has more than
 * half of the places in its list. The place of another node counts if this node reaches it, and its
 * own place if a member of that cluster reaches it.
 *
 * Settings: COMMON, how many places the lists may have in common (1). A place is an id at an
 * address: the same address with another id is not in common.
 *
 * Ways to break it:
 *   CALLERS_VOTE      a founder also votes with nodes that call it and that it does not reach.
 *   CALLERS_COUNT     an empty node also counts the places of such nodes.
 *   ONE_PLACE         one place is enough.
 * What these rules cannot do:
 *   COMMON=2          two lists that differ in one place are taken for one.
 *
 * Shortened without loss: a founding is one step, because founding.pml plays the vote. */

#ifndef COMMON
#define COMMON 1
#endif

#define BIT(a) (1 << (a))
#define HAS(mask, a) (((mask) >> (a)) & 1)

/* The id that a list has at an address; 0: none. List 2 gets its ids one by one. */
byte ids[12];
#define ID_IN(l, a) ids[((l) - 1) * 6 + (a)]
byte listed;

/* By address: the list that its node was started with, and whose cluster it is in; 0: none. */
byte list[6];
byte cluster[6];
#define ID(a) ID_IN(list[a], a)
#define IS_EMPTY(a) (list[a] != 0 && cluster[a] == 0)

bool apart = true;
bool met = false;

/* Scratch, 0 between any two steps. */
byte other;
byte voters;
byte places;      /* Ids. */
#define CLEAR other = 0; voters = 0; places = 0

#define REACHES(x, y) (list[x] != 0 && list[y] != 0 && ID_IN(list[x], y) == ID(y))
#ifdef CALLERS_VOTE
#define VOTE_TOGETHER(x, y) (REACHES(x, y) || REACHES(y, x))
#else
#define VOTE_TOGETHER(x, y) (REACHES(x, y) && REACHES(y, x))
#endif
#ifdef CALLERS_COUNT
#define IS_COUNTED(x, y) (REACHES(x, y) || REACHES(y, x))
#else
#define IS_COUNTED(x, y) REACHES(x, y)
#endif
#ifdef ONE_PLACE
#define ENOUGH 1
#else
#define ENOUGH 2
#endif

inline enter(x, l) {
  cluster[x] = l;
  apart = apart && list[x] == l;
  printf("the node at %d, started with list %d, is in cluster %d\n", x, list[x], l)
}

/* Founds a cluster if a founder of each id votes with `a`. */
inline found(a) {
  voters = BIT(a); places = BIT(ID(a));
  do
  :: other < 6 ->
     if
     :: other != a && IS_EMPTY(other) && VOTE_TOGETHER(a, other) ->
        voters = voters | BIT(other); places = places | BIT(ID(other))
     :: else
     fi;
     other++
  :: else -> break
  od;
  other = 0;
  do
  :: other < 6 && places == BIT(1) + BIT(2) + BIT(3) ->
     if
     :: HAS(voters, other) -> enter(other, list[a])
     :: else
     fi;
     other++
  :: else -> break
  od
}

/* The places in the list of `a` that cluster l has. */
inline count_places(a, l) {
  do
  :: other < 6 ->
     if
     :: cluster[other] == l && IS_COUNTED(a, other) -> places = places | BIT(ID(other))
     :: else
     fi;
     if
     :: cluster[other] == l && REACHES(other, a) -> places = places | BIT(ID(a))
     :: else
     fi;
     other++
  :: else -> break
  od
}

#ifdef REACH_JOIN
#define REACHES_JOIN met = true; assert(!met)
#else
#define REACHES_JOIN skip
#endif
#define JOINS(l)                                                                            \
  :: d_step {                                                                               \
       IS_EMPTY(a) ->                                                                       \
       count_places(a, l);                                                                  \
       if                                                                                   \
       :: HAS(places, 1) + HAS(places, 2) + HAS(places, 3) >= ENOUGH ->                     \
          enter(a, l);                                                                      \
          REACHES_JOIN                                                                      \
       :: else                                                                              \
       fi;                                                                                  \
       CLEAR;                                                                               \
       assert(apart)                                                                        \
     }
#define STARTS(l)                                                                           \
  :: d_step {                                                                               \
       listed == 3 && ID_IN(l, a) != 0 ->                                                   \
       list[a] = l; cluster[a] = 0;                                                         \
       printf("a node is started at %d with list %d and an empty directory\n", a, l)        \
     }

active [6] proctype node() {
#define a _pid
end:
  do
  STARTS(1)
  STARTS(2)
  :: d_step { IS_EMPTY(a) -> found(a); CLEAR; assert(apart) }
  JOINS(1)
  JOINS(2)
  od
#undef a
}

/* The next id of list 2 gets an address: one of list 1, or a new one. */
#define IN_COMMON ((ID_IN(2, 0) == 1) + (ID_IN(2, 1) == 2) + (ID_IN(2, 2) == 3))
#define LISTS(a)                                                                            \
  :: d_step {                                                                               \
       listed < 3 && ID_IN(2, a) == 0 && (a != listed || IN_COMMON < COMMON) ->             \
       printf("list 2 has node %d at %d\n", listed + 1, a);                                 \
       ID_IN(2, a) = listed + 1;                                                            \
       listed++                                                                             \
     }

active proctype operators() {
  d_step { ID_IN(1, 0) = 1; ID_IN(1, 1) = 2; ID_IN(1, 2) = 3 };
end:
  do
  LISTS(0)
  LISTS(1)
  LISTS(2)
  LISTS(3 + listed)
  od
}
