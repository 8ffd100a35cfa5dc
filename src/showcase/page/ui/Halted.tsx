/** The card that explains why play is blocked and what to do about it. */
import { useAtomValue } from "@effect-atom/atom-react"
import { type JSX, useState } from "react"
import type { Halt } from "../play/Halt.ts"
import * as state from "../state.ts"
import { listed, words } from "../words/words.ts"
import { useController } from "./context.ts"

/** One marker per member, showing which are online and how many more a majority needs. */
const Majority = ({ majority: { missing, needed, of } }: {
  readonly majority: NonNullable<Halt["majority"]>
}): JSX.Element => (
  <p className="halt-members" role="img" aria-label={words.halt.members(of - missing.length, of, needed)}>
    {Array.from({ length: of }, (_, i) => (
      <i
        key={i}
        className={i < of - missing.length ? "member member-here" : i < needed ? "member member-needed" : "member"}
      />
    ))}
  </p>
)

/** Lets the node's operator continue without a majority that is permanently lost. */
const Recover = ({ ask, isAsked }: {
  readonly isAsked: boolean
  readonly ask: (isAsked: boolean) => void
}): JSX.Element => {
  const controller = useController()
  return isAsked
    ? (
      <div className="card-actions">
        <button type="button" className="primary" onClick={() => controller.recover()}>
          {words.halt.continueWithout}
        </button>
        <button type="button" className="secondary" onClick={() => ask(false)}>{words.halt.wait}</button>
      </div>
    )
    : (
      <div className="card-actions">
        <button type="button" className="secondary" onClick={() => ask(true)}>{words.halt.forGood}</button>
      </div>
    )
}

const FaultActions = ({ canRestart }: NonNullable<Halt["fault"]>): JSX.Element => {
  const controller = useController()
  const [request, setRequest] = useState<"pending" | "failed" | null>(null)
  const restart = (): void => {
    setRequest("pending")
    controller.session.restart().then(() => setRequest(null), () => setRequest("failed"))
  }
  return (
    <>
      {request === "failed" && <p className="halt-seat">{words.fault.notRestarted}</p>}
      <div className="card-actions">
        {canRestart && (
          <button type="button" className="primary" disabled={request === "pending"} onClick={restart}>
            {words.fault.restart}
          </button>
        )}
        <button type="button" className="secondary" onClick={() => controller.leave()}>{words.fault.leave}</button>
      </div>
    </>
  )
}

export const Halted = (
  { halt: { because, fault, majority, seat, title, todo } }: { readonly halt: Halt }
): JSX.Element => {
  const [isAsked, ask] = useState(false)
  const mayDecide = useAtomValue(state.isHere) && majority !== null
  return (
    <section className="card halt" role="alert" aria-labelledby="halt-title">
      <div className="card-head">
        <h1 id="halt-title">{title}</h1>
        <p>{because}</p>
      </div>
      {majority !== null && <Majority majority={majority} />}
      <p>
        {mayDecide && isAsked
          ? words.halt.isItCertain(listed(majority.missing))
          : todo}
      </p>
      {seat !== null && <p className="halt-seat">{seat}</p>}
      {mayDecide && <Recover isAsked={isAsked} ask={ask} />}
      {fault !== undefined && <FaultActions {...fault} />}
    </section>
  )
}
