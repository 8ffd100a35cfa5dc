/**
 * Identifies the application that a cluster runs, usually a game. Nodes compare it during discovery and in the link
 * handshake, and refuse a peer with a different name or version.
 */
import { Context, Layer } from "effect"
import type { RulesId } from "../../protocol/RulesId.ts"

export interface ApplicationService {
  /** Lower-case letters, digits and `-`. */
  readonly name: string
  /** Increase it with every change that makes nodes incompatible with the previous version. */
  readonly version: number
  /**
   * A hash of the application's data schemas (see `shapeHash`).
   * @default 0
   */
  readonly shape?: number | undefined
  /** The rules of a game, which peers learn in the handshake. @internal */
  readonly rules?: RulesId | undefined
}

export class Application extends Context.Tag("hostless/Application")<Application, ApplicationService>() {
  static readonly layer = (application: ApplicationService): Layer.Layer<Application> => {
    // A parameter's pattern would name the internal field in the published types.
    const { name, rules, shape = 0, version } = application
    return Layer.succeed(Application, { name, shape, version, ...rules && { rules } })
  }
}
