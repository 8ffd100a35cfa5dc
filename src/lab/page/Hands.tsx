/** What can be done to the cluster. Each button adds a line to the scenario, which can be written by hand too. */
import { type JSX, useState } from "react"
import { clientLane, elections, lanes, withLine } from "../Scenario.ts"
import { Button, Choice, Some } from "./controls.tsx"
import type { WithPlayer } from "./Player.ts"

const conditions = [
  { verb: "loss", unit: "%", among: [0, 1, 5, 10, 30] },
  { verb: "delay", unit: "ms", among: [2, 10, 30, 60, 150] },
  { verb: "jitter", unit: "ms", among: [0, 5, 20, 50, 150] }
]

export const Hands = ({ player }: WithPlayer): JSX.Element => {
  const { chosen, outlook: { nowMs }, scenario, tape: { recording } } = player
  const [other, setOther] = useState("A")
  const names = recording.lanesAt(nowMs).map((lane) => lanes[lane]!)
  const roleOf = (name: string) => recording.roleAt(lanes.indexOf(name), nowMs)?.role
  /** The chosen one if it is in that state, else the last that is. */
  const who = (role: string) => [...names, chosen].findLast((name) => name !== "host" && roleOf(name) === role)
  const [dead, stopped, fresh] = [
    who("dead"),
    who("stopped"),
    lanes.slice(0, clientLane).find((name) => !names.includes(name))
  ]
  const act = (line: string) => () => player.act(line)
  const past = scenario.actions.filter(({ atMs }) => atMs <= nowMs).sort((a, b) => a.atMs - b.atMs)
  return (
    <section className="hands">
      <header className="row">
        <h2>Break it</h2>
        <Choice
          label="Whom"
          among={["host", ...names]}
          value={chosen}
          choose={(name) => player.set({ chosen: name })}
        />
      </header>
      <div className="deeds">
        <Button className="danger" shortcut="K" hint="As kill -9: its links end." does={act(`kill ${chosen}`)}>
          Kill
        </Button>
        <Button shortcut="S" hint="It stands still, and its links stay." does={act(`stop ${chosen}`)}>Stop</Button>
        <Button shortcut="C" hint="From all others." does={act(`split ${chosen}`)}>Cut off</Button>
        <Button shortcut="U" isOff={!dead} does={act(`start ${dead}`)}>Start {dead}</Button>
        <Button shortcut="R" isOff={!stopped} does={act(`resume ${stopped}`)}>Resume {stopped}</Button>
        <Button shortcut="H" hint="All cuts." does={act("heal")}>Heal</Button>
      </div>
      <details>
        <summary>More faults, more nodes</summary>
        <div className="deeds">
          <Button hint="By 10 %." does={act(`drift ${chosen} 10%`)}>Fast clock</Button>
          <Button hint="It hangs for 2 s." does={act(`disk ${chosen} 2s`)}>Slow disk</Button>
          <Button hint="It says impossible numbers for 2 s." does={act(`lie ${chosen} 2s`)}>Bad node</Button>
          <Button shortcut="N" isOff={!fresh} does={act(`start ${fresh}`)}>Add node</Button>
          <Button shortcut="Q" hint="As Ctrl+C." does={act(`quit ${chosen}`)}>Remove</Button>
          <Button hint="P, a player who is no node." does={act("start P")}>Add client</Button>
          <Button hint="Both ways." does={act(`cut ${chosen} ${other}`)}>Cut ↔ {other}</Button>
          <Button hint="One way." does={act(`mute ${chosen} ${other}`)}>Cut → {other}</Button>
          <Choice label="Other" among={names} value={other} choose={setOther} />
        </div>
        <div className="deeds conditions">
          {conditions.map(({ among, unit, verb }) => (
            <Choice
              key={verb}
              label={verb}
              unit={` ${unit}`}
              among={among}
              value={past.findLast((action) => action.verb === verb)?.amount ?? among[0]!}
              choose={(amount) => player.act(`${verb} ${amount}${unit}`)}
            />
          ))}
        </div>
      </details>
    </section>
  )
}

export const ScenarioForm = ({ player }: WithPlayer): JSX.Element => (
  <form
    className="scenario"
    onSubmit={(event) => [event.preventDefault(), player.open(new FormData(event.currentTarget).get("text") as string)]}
  >
    <header className="row">
      <h2>Scenario</h2>
      <a href="#chapter=lab">How to write one</a>
    </header>
    <textarea
      key={player.text}
      name="text"
      aria-label="Scenario"
      rows={5}
      spellCheck={false}
      autoCapitalize="off"
      defaultValue={player.text}
    />
    <footer className="row">
      <Some
        label="Elections, side by side"
        among={elections}
        values={player.scenario.elections}
        choose={(some) => player.open(withLine(player.text, "election", some.join(" ")), player.outlook.nowMs)}
      />
      <button type="submit">Run</button>
    </footer>
  </form>
)
