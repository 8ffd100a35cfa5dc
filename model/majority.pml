/*
 * The majority protocol of one room: elections, the sync, replication, changes of members, handovers, clean stops,
 * crashes, power cuts and lost logs. docs/architecture/promises.md explains the abstractions and maps each rule to
 * its function.
 *
 * A log is a bit mask of events. An epoch has up to two: the first, which its host orders when the sync ends, and a move.
 * Later events have higher bits, so the newer of two logs is the larger number.
 *
 * A message is a step that its receiver may take at any later time, or never. Messages are therefore late and lost in
 * every possible way, and may outlive their sender.
 */
#include "common.pml"

/* The number of moves in one run, and the number of faults: crashes, lost logs and handovers. */
#ifndef MOVES
#define MOVES 1
#endif
#ifndef FAULTS
#define FAULTS 1
#endif
/* Whether nodes lose power, which they then do any number of times. */
#ifndef POWER_CUTS
#define POWER_CUTS 0
#endif
/* Whether the nodes are durable servers, whose voters no operator changes. */
#ifndef SERVERS
#define SERVERS 0
#endif

/* The safety rules. -DWITHOUT=NAME removes one. */
#define FENCING             1  /* A node applies no event of an epoch below the one that it has accepted. */
#define SYNC_MAJORITY       2  /* A host orders nothing until a majority of the members has answered its sync... */
#define SYNC_AFTER_HANDOVER 3  /* ...after a handover too. */
#define NEWEST_LOG          4  /* It continues the newest of their logs. */
#define INTACT_LOGS         5  /* A member that lost its log does not count in the sync until it has caught up. */
#define STORED_BY_MAJORITY  6  /* An event is acknowledged once a majority of the members has stored it... */
#define FIRST_EVENT         7  /* ...together with the first event of the host's own epoch. */
#define ONE_AT_A_TIME       8  /* The voters differ from the epoch's members by at most one node. */
#define PREVIOUS_CHANGE     9  /* They change only once a majority of the members holds the epoch's first event. */
#define VOTER_HOLDS_LOG     10 /* A node becomes a voter only once it holds that event. */
#define OFFER_IS_FINAL      11 /* A host never resumes an epoch that it has offered to another node. */
#define REMOVED_MEMBER      12 /* Half of the members suffice in a sync only with the last node that was removed. */
#define MOVES_ON_DISK       13 /* A node flushes a move to its disk before it reports storing it... */
#define SKIPS_ON_DISK       14 /* ...and an epoch's first event too, if its log lacks the epoch before. */
#define KEEPS_VOTE          15 /* A server that stops remains a voter. */
#define THREE_REMAIN        16 /* An absent server is removed only if three voters remain. */

mtype = { syncing, ordering, offered }

typedef Epoch {
  byte members;
  byte removed;      /* The node that the latest change removed, as a set... */
  byte since;        /* ...and the first epoch without it. */
  byte log;          /* The host's log. It outlives the host, in messages that are still on their way. */
  byte acknowledged; /* The events that this host has shown to clients. */
  /* The host's volatile state, which is all 0 once it has stopped. */
  byte host;
  mtype stage;
  byte answered;     /* The nodes that have answered the sync. */
  byte heard;        /* The members among them whose logs are intact. */
  bit caughtUp;      /* Whether one of those holds an event from after the latest change. */
  byte held[3];      /* The nodes that have reported storing upTo(k). */
}

/* The Raft group's committed state. */
Epoch epoch[EPOCHS];
byte latest;
byte voters;

/* Each node's disk. */
byte accepted[NODES];
byte stored[NODES];
byte forgot;

byte offer; /* The log with which the latest epoch was offered, or 0. */
byte resigned; /* The servers that gave up their vote when they stopped. */
byte moves, faults;

#define firstOf(x)  (1 << 2 * (x))
#define moveOf(x)   (2 << 2 * (x))
#define allMoves    170
/* A power cut may cost an epoch's first event, which stands for its ticks too. */
#define promised    (POWER_CUTS -> allMoves : 255)
#define hasBegun(x) (epoch[x].log & firstOf(x))
#define hosts(at)   (epoch[e].host == n && epoch[e].stage == at)
/* The host's log with k events of its own epoch. For k = 0, this is the log that it continues. */
#define upTo(k)     (epoch[e].log & (firstOf(e) << (k)) - 1)

/* ---------------------------------------------------------------- what must hold */

/* Every later host holds every acknowledged event. */
inline checkNothingLost() {
  seen = 0;
  for (i : 0 .. EPOCHS - 1) {
    lostEvent = hasBegun(i) && seen & promised & ~epoch[i].log;
    assert(!lostEvent);
    seen = seen | epoch[i].acknowledged
  }
  skip
}

/* Once a host has begun, no earlier host can find a majority that would store a new event. */
inline checkOneHost() {
  for (i : 0 .. e - 1) {
    unfenced = 0;
    for (j : 0 .. NODES - 1) { unfenced = unfenced | (accepted[j] <= i) << j }
    twoHosts = isMajority(unfenced, epoch[i].members);
    assert(!twoHosts)
  }
}

/* A new voter holds everything that earlier hosts acknowledged, unless its disk has lost it again. */
inline checkNewVoter() {
  for (i : 0 .. e - 1) {
    emptyVoter = has(voters & ~forgot, n) && epoch[i].acknowledged & promised & ~stored[n];
    assert(!emptyVoter)
  }
  skip
}

/* Servers never acknowledge a move that only one disk holds. */
inline checkCopies() {
  onlyCopy = SERVERS && epoch[e].acknowledged & moveOf(e) && count(epoch[e].held[2]) < 2;
  assert(!onlyCopy)
}

/* A handover drops no event, whether or not it was acknowledged. */
inline checkSuccessor() {
  successorBehind = stored[n] != epoch[latest].log;
  assert(!successorBehind)
}

/* ---------------------------------------------------------------- elections and the sync */

inline stopHosting() {
  i = accepted[n];
  if
  :: epoch[i].host == n ->
    epoch[i].host = 0; epoch[i].stage = 0;
    epoch[i].answered = 0; epoch[i].heard = 0; epoch[i].caughtUp = 0;
    epoch[i].held[0] = 0; epoch[i].held[1] = 0; epoch[i].held[2] = 0;
    epoch[i].log = (hasBegun(i) -> epoch[i].log : 0)
  :: else
  fi
}

/* Nodes learn of epochs late, and may skip some. */
inline accept() {
  if
  :: accepted[n] < e -> stopHosting(); accepted[n] = e
  :: else
  fi
}

inline begin() {
  say("completes the sync, and its host orders the first event");
  epoch[e].stage = ordering;
  epoch[e].answered = 0; epoch[e].heard = 0; epoch[e].caughtUp = 0;
  epoch[e].log = epoch[e].log | firstOf(e);
  checkOneHost();
  checkNothingLost()
}

/* The removed node is asked only if a member has lost its log. */
#define asked (epoch[e].members | (epoch[e].answered != epoch[e].heard -> epoch[e].removed : 0))
#define isIntact (has(epoch[e].members, n) && (!has(forgot, n) || !rule(INTACT_LOGS)))
#define needed (epoch[e].members | (epoch[e].caughtUp || !rule(REMOVED_MEMBER) -> 0 : epoch[e].removed))
#define halfSuffices (2 * count(epoch[e].heard) == count(epoch[e].members) && !(needed & ~epoch[e].answered))

#define mayAnswer (epoch[e].stage == syncing && accepted[n] <= e && has(asked & ~epoch[e].answered, n))
inline answer() {
  say("answers the sync");
  accept();
  epoch[e].log = (stored[n] > epoch[e].log && rule(NEWEST_LOG) -> stored[n] : epoch[e].log);
  epoch[e].answered = epoch[e].answered | only(n);
  epoch[e].heard = epoch[e].heard | (isIntact -> only(n) : 0);
  epoch[e].caughtUp = epoch[e].caughtUp || isIntact && stored[n] >= firstOf(epoch[e].since);
  if
  :: isMajority(epoch[e].heard, epoch[e].members) || halfSuffices || !rule(SYNC_MAJORITY) -> begin()
  :: else
  fi
}

/* Raft elects any voter at any time. That includes the current host, which declares an epoch after each change. */
#define mayDeclare (e == latest + 1 && has(voters, n))
inline declare() {
  say("is elected");
  epoch[e].removed = (voters == epoch[latest].members -> epoch[latest].removed : epoch[latest].members & ~voters);
  epoch[e].since = (!epoch[e].removed -> 0 : (voters == epoch[latest].members -> epoch[latest].since : e));
  latest = e;
  offer = 0;
  epoch[e].members = voters;
  epoch[e].log = stored[n];
  epoch[e].host = n;
  epoch[e].stage = syncing;
  answer()
}

/* ---------------------------------------------------------------- replication */

#define mayOrder (hosts(ordering) && moves < MOVES && !(epoch[e].log & moveOf(e)))
inline order() {
  say("orders a move");
  moves++;
  epoch[e].log = epoch[e].log | moveOf(e)
}

/* A node stores events or a snapshot, and reports that. So does the host. Links are ordered within an epoch. */
#define mayStore(k) (hasBegun(e) && (k < 2 || epoch[e].log & moveOf(e)) && (accepted[n] <= e || !rule(FENCING)) \
  && (stored[n] >> 2 * e & 3) <= upTo(k) >> 2 * e && (stored[n] != upTo(k) || !rule(FIRST_EVENT)))
#define isSafe(k) (rule(STORED_BY_MAJORITY) -> isMajority(epoch[e].held[k], epoch[e].members) : 1)
inline store(k) {
  printf("epoch %d: node %d stores the log with %d events of this epoch\n", e, n, k);
  accept();
  stored[n] = upTo(k);
  /* Links end with their process, so a restarted node gets no message from before its crash. */
  forgot = (k > 0 && stored[n] == epoch[e].log -> forgot & ~only(n) : forgot);
  if
  :: epoch[e].stage ->
    for (i : rule(FIRST_EVENT) .. k) {
      epoch[e].held[i] = epoch[e].held[i] | only(n);
      epoch[e].acknowledged = epoch[e].acknowledged | (isSafe(i) -> upTo(i) : 0)
    }
    checkCopies();
    checkNothingLost()
  :: else
  fi
}

/* ---------------------------------------------------------------- joining and leaving */

/* The leader adds or removes node n. The next epoch has the new voters as its members. */
#define mayChange (e == latest && e < EPOCHS - 1 && epoch[e].stage && epoch[e].stage != offered && epoch[e].host != n \
  && (count(voters ^ only(n) ^ epoch[e].members) == 1 || !rule(ONE_AT_A_TIME)) \
  && (isMajority(epoch[e].held[1], epoch[e].members) || !rule(PREVIOUS_CHANGE)) \
  && (!SERVERS || !has(voters & ~resigned, n) || count(voters) > 3 || !rule(THREE_REMAIN)) \
  && (has(voters | epoch[e].held[1], n) || !rule(VOTER_HOLDS_LOG)))
inline change() {
  say("is added or removed");
  voters = voters ^ only(n);
  checkNewVoter()
}

/* ---------------------------------------------------------------- handovers */

#define mayOffer (hosts(ordering) && e == latest && e < EPOCHS - 1 && faults < FAULTS)
inline makeOffer() {
  say("offers to hand over");
  faults++;
  epoch[e].stage = offered;
  offer = epoch[e].log
}

/* A successor that holds the offered log can take over at any time, even after the offer has expired. */
#define mayTakeOver (mayDeclare && offer && stored[n] == offer)
inline takeOver() {
  say("takes the offer");
  checkSuccessor();
  declare();
  if
  :: !rule(SYNC_AFTER_HANDOVER) && epoch[e].stage == syncing -> begin()
  :: else
  fi
}

/* A host that stops offers its role first. The server may start again at any time. */
inline stop() {
  say("stops cleanly");
  offer = (hosts(ordering) && e == latest && e < EPOCHS - 1 -> epoch[e].log : offer);
  stopHosting();
  resigned = (rule(KEEPS_VOTE) -> resigned : resigned | only(n))
}

/* ---------------------------------------------------------------- crashes */

/* A power cut removes any tail of a log in which no event had to be flushed. The node cannot tell. */
#define tail(k) (stored[n] & ~((firstOf(e) << (k)) - 1))
#define mayLoseTail(k) (POWER_CUTS && e + k > 0 && stored[n] & firstOf(e) << (k) \
  && (!(tail(k) & allMoves) || !rule(MOVES_ON_DISK)) \
  && (!((tail(k) & ~allMoves) >> 2 & ~stored[n]) || !rule(SKIPS_ON_DISK)))
inline loseTail(k) {
  printf("epoch %d: node %d loses power, and keeps %d events of this epoch\n", e, n, k);
  stopHosting();
  stored[n] = stored[n] & ~tail(k)
}

/* A crash costs a follower nothing. A node that never returns simply takes no more steps. */
inline crash() {
  say("crashes");
  faults++;
  stopHosting()
}

/* Nothing is promised once a majority of an epoch's members has lost its logs. */
inline loseLog() {
  seen = 0;
  for (i : 0 .. latest) { seen = seen | isMajority(forgot | only(n), epoch[i].members) }
  if
  :: !seen ->
    say("restarts without its log");
    faults++;
    stopHosting();
    stored[n] = 0;
    forgot = forgot | only(n)
  :: else
  fi
}

proctype node() {
  do
  :: d_step { mayDeclare -> declare() }
  :: d_step { mayAnswer -> answer() }
  :: d_step { mayOrder -> order() }
  :: d_step { mayStore(0) -> store(0) }
  :: d_step { mayStore(1) -> store(1) }
  :: d_step { mayStore(2) -> store(2) }
  :: d_step { mayChange -> change() }
  :: d_step { mayOffer -> makeOffer() }
  :: d_step { mayTakeOver -> takeOver() }
  :: d_step { hosts(offered) && !rule(OFFER_IS_FINAL) -> say("resumes"); epoch[e].stage = ordering }
  :: d_step { epoch[e].stage && epoch[e].host == n && faults < FAULTS -> crash() }
  :: d_step { accepted[n] == e && stored[n] && faults < FAULTS -> loseLog() }
  :: d_step { mayLoseTail(0) -> loseTail(0) }
  :: d_step { mayLoseTail(1) -> loseTail(1) }
  :: d_step { SERVERS && accepted[n] == e -> stop() }
  od
}

/* Node 0 hosts the first epoch, and the founders hold its first event. */
init {
  atomic {
    d_step {
      for (i : 0 .. FOUNDERS - 1) { stored[i] = firstOf(0) }
      voters = below(FOUNDERS);
      epoch[0].members = voters;
      epoch[0].log = firstOf(0);
      epoch[0].acknowledged = firstOf(0);
      epoch[0].stage = ordering;
      epoch[0].held[1] = voters
    }
    startNodes()
  }
}
