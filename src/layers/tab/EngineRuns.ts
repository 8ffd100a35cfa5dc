/** Implements `TabRole`: loads the engine's code, and runs one engine at a time in a scope of its own. */
import { Context, Effect, Exit, Layer, Scope } from "effect"
import { repeatedly, supervised } from "../../services/node/Supervisor.ts"
import { Subscribers } from "../network/queues/Subscribers.ts"
import type { EngineLinks } from "./EngineLinks.ts"
import type { EngineServices, EngineStart, Phase, TabRole } from "./TabRole.ts"

export class LinksOfRun extends Context.Tag("hostless/tab/LinksOfRun")<LinksOfRun, EngineLinks>() {}

type Failure = { readonly detail: string }
type Task<R> = Effect.Effect<void, Failure, R>

export type EngineCode<R> = (start: EngineStart) => Layer.Layer<EngineServices | LinksOfRun, Failure, R>

const loadAgainMs = 3_000
const changesMax = 1_024

export class EngineRuns<R> {
  private phase: Phase = "light"
  private wanted: EngineStart | null = null
  private code: EngineCode<R> | null = null
  private loadFailure: string | null = null
  private scope: Scope.CloseableScope | null = null
  private services: Context.Context<EngineServices> | null = null
  private readonly phases = new Subscribers<Phase>("tab role", changesMax, "sliding")
  private readonly changed = Effect.unsafeMakeLatch(false)

  /** `join` shows a running engine to the tab's peers, until its scope closes. */
  constructor(
    private readonly load: Effect.Effect<EngineCode<R>, Failure>,
    private readonly join: (links: EngineLinks) => Task<R | Scope.Scope>
  ) {}

  private readonly preload: Effect.Effect<boolean> = Effect.gen(this, function*() {
    this.code ??= yield* this.load
    this.loadFailure = null
  }).pipe(
    Effect.tapError(({ detail }) => {
      const isNew = detail !== this.loadFailure
      this.loadFailure = detail
      return isNew ? Effect.logWarning("cannot load the engine", { detail }) : Effect.void
    }),
    Effect.isSuccess
  )

  readonly service: Context.Tag.Service<TabRole> = {
    phase: () => this.phase,
    watch: (observer) => this.phases.watch(() => [this.phase], observer),
    start: (options = {}) => this.want(options),
    stop: () => this.want(null),
    engine: () => this.services,
    preload: this.preload,
    loadFailure: () => this.loadFailure
  }

  /** Follows `start` and `stop` until the scope closes. An engine that is already wanted is running on return. */
  readonly run: Task<R | Scope.Scope> = Effect.gen(this, function*() {
    yield* Effect.addFinalizer(() => this.stop)
    yield* this.step
    const pause = Effect.suspend(() =>
      this.wanted !== null && this.code === null ? Effect.sleep(loadAgainMs) : this.changed.await
    )
    yield* supervised("the engine", repeatedly(Effect.zipRight(pause, this.step)))
  })

  private readonly step: Task<R> = Effect.suspend(() => {
    this.changed.unsafeClose()
    return this.wanted === null ? this.stop : this.scope === null ? this.start : Effect.void
  })

  private readonly start: Task<R> = Effect.gen(this, function*() {
    this.enter("starting")
    yield* this.preload
    const { code, wanted } = this
    if (code === null || wanted === null) return this.enter("light")
    const scope = yield* Scope.make()
    this.scope = scope
    // Forked first and so closed last: a host needs its peers to hand over.
    const joined = yield* Scope.fork(scope, scope.strategy)
    const services = yield* Layer.buildWithScope(Layer.fresh(code(wanted)), scope)
    yield* Scope.extend(this.join(Context.get(services, LinksOfRun)), joined)
    this.enter("replica", services)
  })

  private readonly stop: Effect.Effect<void> = Effect.uninterruptible(Effect.gen(this, function*() {
    if (this.scope === null) return
    this.enter("stopping")
    yield* Scope.close(this.scope, Exit.void)
    this.scope = null
    this.enter("light")
  }))

  private want(wanted: EngineStart | null): void {
    if ((wanted === null) !== (this.wanted === null)) this.changed.unsafeOpen()
    this.wanted = wanted
  }

  private enter(phase: Phase, services: Context.Context<EngineServices> | null = null): void {
    this.phase = phase
    this.services = services
    this.phases.publish(phase)
  }
}
