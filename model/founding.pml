/*
 * How servers that list each other found a cluster, and what happens when two groups meet. Raft is taken as given: a
 * group takes a step whenever a majority of its voters still belongs to it. No step is ever forced, which covers every
 * cut, crash and delay.
 *
 * Here e numbers the groups, and EPOCHS is how many can be created. FAULTS limits the wiped disks.
 */
#define UNIT "group"
#include "common.pml"

/* Whether an operator may found a cluster without a majority. */
#ifndef OPERATOR
#define OPERATOR 0
#endif

#define FOUND_BY_MAJORITY 1 /* A group becomes a cluster only once its voters are a majority of the listed servers. */
#define PLAY_NEVER_YIELDS 2 /* Only a group without play dissolves. */
#define YIELD_AFTER_PAUSE 3 /* Its leader stops hosting before it checks that. */

mtype = { founding, cluster, dissolved }

typedef Group {
  mtype stage;
  byte present; /* The voters that still belong to it... */
  byte gone;    /* ...and the number of those that have left or were wiped. */
  bit hasPlay;
  bit isPaused;
  bit isYielding; /* The leader has appended the entry that dissolves it. */
}

Group group[EPOCHS];
byte created, faults;
byte busy;     /* The servers that are in a group. */
byte informed; /* Those that have seen their group become a cluster. */
byte clusters; /* The groups that are clusters. */

hidden int twoClusters, discardedPlay;

#define own         group[e]
#define isVoter     has(own.present, n)
#define isOpen      (own.stage == founding || own.stage == cluster)
#define commits     (isOpen && count(own.present) > own.gone)
#define leads       (isVoter && commits)
#define seesCluster (clusters & ~only(e))

inline enter() {
  own.present = own.present | only(n);
  busy = busy | only(n)
}

inline leave() {
  own.present = own.present & ~only(n);
  own.gone = (isOpen -> own.gone + 1 : 0);
  busy = busy & ~only(n);
  informed = informed & ~only(n)
}

#define mayBegin (leads && own.stage == founding \
  && (2 * (count(own.present) + own.gone) > NODES || OPERATOR || !rule(FOUND_BY_MAJORITY)))
inline begin() {
  say("founds a cluster");
  own.stage = cluster;
  twoClusters = clusters && !OPERATOR;
  assert(!twoClusters);
  clusters = clusters | only(e)
}

/* A leader's news of other groups may be out of date, so any founding group may yield. */
#define mayYield (leads && (own.stage == founding || seesCluster) \
  && (own.isPaused || !rule(YIELD_AFTER_PAUSE)) && (!own.hasPlay || !rule(PLAY_NEVER_YIELDS)))
inline dissolve() {
  say("dissolves its group");
  discardedPlay = own.hasPlay;
  assert(!discardedPlay);
  own.stage = dissolved; own.gone = 0; own.isPaused = 0; own.isYielding = 0;
  clusters = clusters & ~only(e)
}

/* Every server that is not a voter of the cluster counts as damaged, and those must remain a minority. */
#define mayWipe (isVoter && own.stage == cluster && faults < FAULTS && 2 * (count(own.present) - 1) > NODES)

proctype node() {
  do
  :: d_step { e == created && !has(busy, n) -> say("creates a group"); created++; own.stage = founding; enter() }
  :: d_step { commits && !has(busy, n) -> say("becomes a voter"); enter() }
  :: d_step { leads && own.gone -> say("removes an absent voter"); own.gone-- }
  :: d_step { mayBegin -> begin() }
  :: d_step { isVoter && own.stage == cluster -> say("learns of the founding"); informed = informed | only(n) }
  :: d_step { leads && own.stage == cluster && !own.isPaused -> say("acknowledges a move"); own.hasPlay = 1 }
  :: d_step { leads && !own.isYielding -> say("pauses or resumes"); own.isPaused = !own.isPaused }
  :: d_step { mayYield -> say("decides to yield"); own.isYielding = 1 }
  :: d_step { leads && own.isYielding -> dissolve() }
  :: d_step { isVoter && (own.stage == dissolved || !has(informed, n) && seesCluster) -> say("leaves"); leave() }
  :: d_step { mayWipe -> say("is wiped"); faults++; leave() }
  od
}

init {
  atomic { startNodes() }
}
