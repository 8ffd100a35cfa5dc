/*
 * Who may continue a match between tabs (src/core/tab/pair). No step is ever forced, which covers every cut, freeze and delay.
 * The witness may forget a pair at any time, as it does when it restarts. A player's choice is left out, because it may lose moves.
 *
 * Here e numbers the pairs, and EPOCHS is how many can be created. FAULTS limits the tabs that close or crash.
 */
#define UNIT "pair"
#include "common.pml"

#define WAITS_FOR_GRANT 1 /* A member continues alone only with the other's consent or goodbye, or with the grant. */
#define GRANTS_ONCE     2 /* The witness grants to only one member of a pair. */
#define PARTNER_HOLDS   3 /* A host shows a move only once its partner holds it. */

mtype = { out, alone, paired }

/* All but the first member are sets of nodes. */
typedef Pair {
  byte inviter;
  byte invited;
  byte joined;
  byte registered; /* These two are what the witness knows. */
  byte granted;
  byte released;   /* The members that have stored their consent. */
}

Pair pair[EPOCHS];
mtype status[NODES];
byte pairOf[NODES];
byte created, faults;
byte hosts;
byte bonded;   /* The members that have not restarted since they joined. */
byte asked;    /* Those that have asked the witness with success... */
byte freed;    /* ...and those to which a grant or a goodbye is on its way. */
byte inviting; /* The sole member, while its invitation is open. */
byte baton;    /* The node to which the sole member has given way. */
byte holders;  /* The nodes that hold everything shown. */

#define own        pair[e]
#define other      (own.invited & ~only(n))
#define isMember   (status[n] == paired && pairOf[n] == e)
#define isBonded   (isMember && has(bonded, n))
#define isInviting (has(inviting, n) && own.inviter == n && e + 1 == created)
#define partner    (has(other, 0) -> 0 : (has(other, 1) -> 1 : 2))
#define follows    (status[partner] == paired && pairOf[partner] == e)

inline unbond() {
  inviting = inviting & ~only(n);
  bonded = bonded & ~only(n);
  asked = asked & ~only(n);
  freed = freed & ~only(n)
}

inline become(next) {
  status[n] = next;
  pairOf[n] = (next == paired -> e : 0);
  unbond();
  bonded = bonded | (next == paired -> only(n) : 0)
}

inline goAlone() {
  for (i : 0 .. NODES - 1) {
    twoHosts = status[i] == alone;
    assert(!twoHosts)
  }
  become(alone)
}

inline showWith(others) {
  say("shows a move");
  lostEvent = !has(holders, n);
  assert(!lostEvent);
  holders = only(n) | others
}

inline invite(guest) {
  say("invites a partner");
  created++;
  own.inviter = n; own.invited = only(n) | only(guest);
  inviting = only(n)
}

inline stop() {
  faults++;
  hosts = hosts & ~only(n);
  unbond()
}

#define leadsAlone (status[n] == alone && has(hosts, n))
#define mayInvite  (leadsAlone && !inviting && e == created)
#define leadsPair  (has(hosts, n) && (isInviting || isBonded && own.inviter == n))
#define mayGrant   (own.registered == own.invited && (!(own.granted & other) || !rule(GRANTS_ONCE)))
#define isLower    (only(n) < other)

proctype node() {
  do
  :: d_step { e == 0 && status[n] == alone && !has(hosts, n) -> say("begins a reign"); hosts = hosts | only(n) }
  :: d_step { e == 0 && leadsAlone -> say("resigns"); hosts = hosts & ~only(n); inviting = 0 }
  :: d_step { e == 0 && !has(holders, n) && status[n] != alone -> say("catches up"); holders = holders | only(n) }
  :: d_step { e == 0 && leadsAlone && !inviting -> showWith(0) }
  :: d_step { leadsPair && follows && (holders & other) -> showWith(other) }
  :: d_step { leadsPair && !rule(PARTNER_HOLDS) -> showWith(0) }

  :: d_step { mayInvite -> invite((n + 1) % NODES) }
  :: d_step { mayInvite && e > 0 -> invite((n + 2) % NODES) }
  :: d_step { isInviting -> say("cancels its invitation"); inviting = 0 }
  :: d_step {
      has(own.invited, n) && own.inviter != n && !own.joined && status[n] != alone ->
      say("joins"); own.joined = only(n); hosts = hosts & ~only(n); become(paired)
    }
  :: d_step { isInviting && own.joined && (holders & other) -> say("completes the pair"); become(paired) }

  :: d_step { isBonded && !has(asked, n) -> say("registers"); own.registered = own.registered | only(n) }
  :: d_step {
      isBonded && mayGrant ->
      say("is granted"); own.granted = own.granted | only(n); asked = asked | only(n); freed = freed | only(n)
    }
  :: d_step { n == 0 && own.registered -> say("is forgotten by the witness"); own.registered = 0; own.granted = 0 }
  :: d_step { isBonded && (has(freed, n) || !rule(WAITS_FOR_GRANT)) -> say("continues alone"); goAlone() }

  :: d_step { isMember -> say("consents"); own.released = own.released | only(n); hosts = hosts & ~only(n); become(out) }
  :: d_step { isMember && (own.released & other) -> say("hears the consent"); goAlone() }
  :: d_step {
      status[n] == out && own.released == own.invited && has(own.released, n) && isLower && e + 1 == created ->
      say("continues after both have consented"); own.released = 0; goAlone()
    }
  :: d_step {
      e == 0 && status[n] == alone && !has(hosts, n) && has(holders, (n + 1) % NODES) ->
      say("gives way to a host that has its log"); baton = only((n + 1) % NODES); status[n] = out
    }
  :: d_step { e == 0 && has(baton, n) -> say("is given way"); baton = 0; goAlone() }

  :: d_step { faults < FAULTS && (isMember || status[n] != paired && e == 0) -> say("crashes, and reopens"); stop() }
  :: d_step {
      faults < FAULTS && isBonded && !has(asked, n) ->
      say("says goodbye, and reopens"); freed = freed | (follows -> other & bonded : 0); stop()
    }
  od
}

init {
  atomic {
    for (i : 0 .. NODES - 1) { status[i] = out }
    status[0] = alone;
    holders = only(0);
    startNodes()
  }
}
