/** The fault controls and the scenario editor. Each button adds a line to the scenario. */
import { type JSX, useState } from "react"
import { clientLane, elections, lanes, withLine } from "../Scenario.ts"
import { Button, Checkboxes, Choice } from "./controls.tsx"
import type { WithPlayer } from "./Player.ts"

const conditions = [
  { verb: "loss", unit: "%", options: [0, 1, 5, 10, 30] },
  { verb: "delay", unit: "ms", options: [2, 10, 30, 60, 150] },
  { verb: "jitter", unit: "ms", options: [0, 5, 20, 50, 150] }
]

export const FaultPanel = ({ player }: WithPlayer): JSX.Element => {
  const { chosen, outlook: { nowMs }, scenario, tape: { recording } } = player
  const [other, setOther] = useState("A")
  const names = recording.lanesAt(nowMs).map((lane) => lanes[lane]!)
  const roleOf = (name: string) => recording.roleAt(lanes.indexOf(name), nowMs)?.role
  /** The selected node if it has this role, otherwise the last node that does. */
  const who = (role: string) => [...names, chosen].findLast((name) => name !== "host" && roleOf(name) === role)
  const dead = who("dead")
  const stopped = who("stopped")
  const fresh = lanes.slice(0, clientLane).find((name) => !names.includes(name))
  const act = (line: string) => () => player.act(line)
  const past = scenario.actions.filter(({ atMs }) => atMs <= nowMs).sort((a, b) => a.atMs - b.atMs)
  return (
    <section className="hands">
      <header className="row">
        <h2>Break it</h2>
        <Choice
          label="Target"
          options={["host", ...names]}
          value={chosen}
          choose={(name) => player.set({ chosen: name })}
        />
      </header>
      <div className="deeds">
        <Button className="danger" shortcut="K" hint="Crash the node, like kill -9." onPress={act(`kill ${chosen}`)}>
          Kill
        </Button>
        <Button shortcut="S" hint="Freeze the node. Its links stay open." onPress={act(`stop ${chosen}`)}>Stop</Button>
        <Button shortcut="C" hint="Cut the node off from all others." onPress={act(`split ${chosen}`)}>Cut off</Button>
        <Button shortcut="U" isDisabled={!dead} onPress={act(`start ${dead}`)}>Start {dead}</Button>
        <Button shortcut="R" isDisabled={!stopped} onPress={act(`resume ${stopped}`)}>Resume {stopped}</Button>
        <Button shortcut="H" hint="Repair all network cuts." onPress={act("heal")}>Heal</Button>
        {scenario.game === "raftian" && (
          <Button
            shortcut="A"
            hint="Make the node's player attack, which adds an entry to the log."
            onPress={act(`attack ${chosen}`)}
          >
            Attack
          </Button>
        )}
      </div>
      <details>
        <summary>More faults, more nodes</summary>
        <div className="deeds">
          <Button hint="Make the node's clock run 10% fast." onPress={act(`drift ${chosen} 10%`)}>Fast clock</Button>
          <Button hint="Make the node's disk hang for 2 s." onPress={act(`disk ${chosen} 2s`)}>Slow disk</Button>
          <Button hint="Make the node send impossible numbers for 2 s." onPress={act(`lie ${chosen} 2s`)}>
            Bad node
          </Button>
          <Button shortcut="N" isDisabled={!fresh} onPress={act(`start ${fresh}`)}>Add node</Button>
          <Button shortcut="Q" hint="Shut the node down cleanly, like Ctrl+C." onPress={act(`quit ${chosen}`)}>
            Remove
          </Button>
          <Button hint="Add P, a player who does not run a node." onPress={act("start P")}>Add client</Button>
          <Button hint="Block traffic in both directions." onPress={act(`cut ${chosen} ${other}`)}>
            Cut ↔ {other}
          </Button>
          <Button hint="Block traffic in one direction." onPress={act(`mute ${chosen} ${other}`)}>Cut → {other}</Button>
          <Choice label="Other" options={names} value={other} choose={setOther} />
        </div>
        <div className="deeds conditions">
          {conditions.map(({ options, unit, verb }) => (
            <Choice
              key={verb}
              label={verb}
              unit={` ${unit}`}
              options={options}
              value={past.findLast((action) => action.verb === verb)?.amount ?? options[0]!}
              choose={(amount) => player.act(`${verb} ${amount}${unit}`)}
            />
          ))}
        </div>
      </details>
    </section>
  )
}

interface FormProps extends WithPlayer {
  readonly onRun: (text: string) => void
}

export const ScenarioForm = ({ onRun, player }: FormProps): JSX.Element => (
  <form
    className="scenario"
    onSubmit={(event) => [event.preventDefault(), onRun(new FormData(event.currentTarget).get("text") as string)]}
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
      <Checkboxes
        label="Elections to compare"
        options={player.scenario.game === "raftian" ? player.scenario.elections : elections}
        values={player.scenario.elections}
        choose={(some) => player.open(withLine(player.text, "election", some.join(" ")), player.outlook.nowMs)}
      />
      <button type="submit">Run</button>
    </footer>
  </form>
)
