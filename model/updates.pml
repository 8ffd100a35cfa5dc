/*
 * How servers with a majority change their rules, for one room. Any server may restart with either version at any time,
 * and no step is forced, which covers crashes and cuts. The election and the sync are one step here; majority.pml has
 * their details. A log is its epoch, its length and its state, and a state is a version and a set of moves.
 */
#include "common.pml"

#define RECORD_WITH_MOVE 1 /* A move is stored together with the resulting state. */
#define OWN_RULES_ONLY   2 /* A node with other rules gets states instead of events. */
#define RULES_IN_FORCE   3 /* The rules stay while a reachable voter has them and no majority has others. */
#define UNDO_ON_REQUEST  4 /* Only the operator can ask for an undo. Otherwise the room stays closed. */

typedef Log {
  byte epoch;
  byte seq;
  bit version;
  byte moves;
  byte recorded;  /* The moves in the last state record. */
  byte undoPoint; /* The moves at the last migration. */
}

Log logs[NODES];
byte accepted[NODES];
byte updated; /* The nodes that run the new version. */
byte hosts;
bit wantsUndo; /* The operator has given --undo-version. */
byte begun, made, acknowledged;

hidden int foreignEvent, canaryDecides;

#define all          below(NODES)
#define own          logs[n]
#define runs(x)      has(updated, x)
#define alike        (runs(n) -> updated : all & ~updated)
#define isHost       (has(hosts, n) && accepted[n] == e + 1)
#define isAhead(x)   (logs[x].epoch > own.epoch || logs[x].epoch == own.epoch && logs[x].seq > own.seq)
#define holdsAll(x)  (logs[x].epoch == own.epoch && logs[x].seq == own.seq)
#define next         ((n + 1) % NODES)
#define previous     ((n + 2) % NODES)

inline copy(from, to) {
  logs[to].epoch = logs[from].epoch; logs[to].seq = logs[from].seq; logs[to].version = logs[from].version;
  logs[to].moves = logs[from].moves; logs[to].recorded = logs[from].recorded; logs[to].undoPoint = logs[from].undoPoint
}

inline restart() {
  say("restarts with the other version");
  updated = updated ^ only(n);
  hosts = hosts & ~only(n);
  own.moves = own.recorded
}

/* The node has reached `other`, and perhaps the third node too. */
inline elect(other, reachable) {
  say("is elected");
  begun++;
  accepted[n] = begun; accepted[other] = begun;
  hosts = hosts & ~only(n) & ~only(other);
  if :: isAhead(other) -> copy(other, n) :: else fi;
  if
  :: own.version == runs(n) -> hosts = hosts | only(n)
  :: own.version < runs(n) && (isMajority(reachable & alike, all) || !rule(RULES_IN_FORCE)) ->
    say("migrates the room");
    canaryDecides = count(updated) == 1;
    assert(!canaryDecides);
    own.undoPoint = own.moves;
    hosts = hosts | only(n)
  :: own.version > runs(n) && (reachable & updated) == 0 && (wantsUndo || !rule(UNDO_ON_REQUEST)) ->
    say("undoes the update");
    own.moves = own.undoPoint; own.undoPoint = 0;
    if :: wantsUndo -> acknowledged = acknowledged & own.moves :: else fi;
    hosts = hosts | only(n)
  :: else
  fi;
  if
  :: has(hosts, n) ->
    own.epoch = begun; own.seq = 0; own.version = runs(n); own.recorded = own.moves;
    lostEvent = acknowledged & ~own.moves;
    assert(!lostEvent)
  :: else
  fi
}

inline move() {
  say("orders a move");
  own.moves = own.moves | only(made);
  made++; own.seq++;
  if :: rule(RECORD_WITH_MOVE) -> own.recorded = own.moves :: else fi
}

inline replicate(to) {
  say("replicates its log");
  foreignEvent = !rule(OWN_RULES_ONLY) && runs(to) != own.version && own.seq > 0;
  assert(!foreignEvent);
  accepted[to] = own.epoch;
  hosts = hosts & ~only(to);
  copy(n, to);
  acknowledged = acknowledged | own.moves
}

proctype node() {
  do
  :: d_step { e == 0 -> restart() }
  :: d_step { e == begun -> elect(next, (only(n) | only(next))) }
  :: d_step { e == begun -> elect(previous, (only(n) | only(previous))) }
  :: d_step { e == begun -> elect(next, all) }
  :: d_step { e == begun -> elect(previous, all) }
  :: d_step { isHost && made < MOVES -> move() }
  :: d_step { isHost && accepted[next] <= own.epoch && !holdsAll(next) -> replicate(next) }
  :: d_step { isHost && accepted[previous] <= own.epoch && !holdsAll(previous) -> replicate(previous) }
  od
}

init {
  atomic { if :: wantsUndo = 1 :: skip fi; startNodes() }
}
