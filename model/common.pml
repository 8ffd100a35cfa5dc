/* Bounds, sets of nodes and the switch that removes a rule. test/core/model/instances.ts sets the bounds with -D. */
#ifndef NODES
#define NODES 3
#endif
#ifndef EPOCHS
#define EPOCHS 3
#endif
/* The first epoch's members are the nodes below this number. The others can join. */
#ifndef FOUNDERS
#define FOUNDERS 3
#endif
#ifndef WITHOUT
#define WITHOUT 0
#endif

#define rule(name) (WITHOUT != name)

/* A set of up to five nodes is a bit mask. */
#define only(x)             (1 << (x))
#define below(x)            (only(x) - 1)
#define has(set, x)         ((set) >> (x) & 1)
#define count(set)          (has(set, 0) + has(set, 1) + has(set, 2) + has(set, 3) + has(set, 4))
#define isMajority(set, of) (2 * count((set) & (of)) > count(of))

/* There is one process for each node n and epoch e. */
#define n ((_pid - 1) % NODES)
#define e ((_pid - 1) / NODES)
inline startNodes() {
  do
  :: _nr_pr <= NODES * EPOCHS -> run node()
  :: else -> break
  od
}

/* Describes a step in a counterexample. */
#ifndef UNIT
#define UNIT "epoch"
#endif
#define say(step) printf(UNIT); printf(" %d: node %d ", e, n); printf(step); printf("\n")

/* Scratch variables, which are not part of the state. A counterexample is named after one of the second line. */
hidden int i, j, seen, unfenced;
hidden int twoHosts, lostEvent, emptyVoter, successorBehind, onlyCopy;
