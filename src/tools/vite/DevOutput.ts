/** Shows the logs and errors of a dev server's nodes in the terminal and on the page. */
import { readFileSync } from "node:fs"
import { isAbsolute } from "node:path"
import { fileURLToPath } from "node:url"
import { stripVTControlCharacters } from "node:util"
import type { ErrorPayload, ViteDevServer } from "vite"
import { setBounded } from "../../core/data/BoundedMap.ts"
import { escapeControls } from "../../core/data/text/Escapes.ts"
import type { Problem, ReportOf } from "../../protocol/DevChannel.ts"

type Place = Required<NonNullable<ErrorPayload["err"]["loc"]>>

/** A linked copy of hostless is not in node_modules. */
const library = fileURLToPath(new URL("../..", import.meta.url))
const linesAround = 2
const widthMax = 200

const placeOf = (frame: string): Place | null => {
  const [, name = "", line, column] = /^at .*? \((.+):(\d+):(\d+)\)$/.exec(frame)
    ?? /^at (?:async )?(.+):(\d+):(\d+)$/.exec(frame) ?? []
  const file = name.startsWith("file:///") ? fileURLToPath(name) : name
  const isOwn = isAbsolute(file) && !/[\\/]node_modules[\\/]/.test(file) && !file.startsWith(library)
  return isOwn ? { file, line: Number(line), column: Number(column) } : null
}

const excerptOf = ({ column, file, line }: Place): string => {
  try {
    const width = String(line + linesAround).length
    return readFileSync(file, "utf8").split(/\r?\n/).flatMap((text, index) => {
      if (Math.abs(index + 1 - line) > linesAround) return []
      const row = `${String(index + 1).padStart(width)} | ${text.slice(0, widthMax)}`
      const indent = text.slice(0, Math.min(column - 1, widthMax)).replace(/\S/g, " ")
      return index + 1 === line ? [row, `${" ".repeat(width)} | ${indent}^`] : row
    }).join("\n")
  } catch (error) {
    return `Cannot read the source: ${(error as Error).message}`
  }
}

/** The problem's place, the lines around it and the developer's part of the stack, as Vite's overlay takes them. */
const located = ({ definition, frames }: Problem): Pick<ErrorPayload["err"], "frame" | "loc" | "stack"> => {
  const own = frames.filter((frame) => placeOf(frame) !== null)
  const loc = placeOf(own[0] ?? definition ?? "")
  return { stack: own.map((frame) => `    ${frame}`).join("\n"), ...loc && { loc, frame: excerptOf(loc) } }
}

type Shown = ErrorPayload["err"]

const rememberedMax = 10_000

const consequences: Readonly<Record<ReportOf<"failure">["result"], string>> = {
  refused: "It was refused, and the room is unchanged.",
  suspended: "The room waits until you save a fix.",
  ended: "The room has ended.",
  ignored: "Play continues without its result."
}

/** A node could not import the rules. */
export class LoadError extends Error {
  constructor(readonly problem: Problem) {
    super(problem.message)
  }
}

export class DevOutput {
  isClosed = false
  /** The error that keeps the code from running. */
  private broken: Shown | null = null
  /** A failure that pages get when they open, until the rules change or until its suspended room continues. */
  private lasting: { readonly error: Shown; readonly room: string; wasSuspended?: true } | null = null
  /** For output that several nodes have, the node whose copy is shown. */
  private readonly senders = new Map<string, string>()
  private readonly views = new Map<string, { readonly seq: number; readonly hash: number }>()

  constructor(private readonly server: ViteDevServer) {
    server.ws.on("connection", (socket) => {
      const err = this.broken ?? this.lasting?.error
      if (err !== undefined) socket.send(JSON.stringify({ type: "error", err }))
    })
  }

  info(text: string): void {
    this.print(text, false)
  }

  print(text: string, isError: boolean): void {
    if (!this.isClosed) this.server.config.logger[isError ? "warn" : "info"](escapeControls(`[hostless] ${text}`))
  }

  /** Forgets the output of the previous code. */
  reset(): void {
    this.lasting = null
    this.senders.clear()
    this.views.clear()
  }

  report(node: string, report: ReportOf<"failure" | "heartbeat" | "log" | "notice" | "shared">): void {
    switch (report._tag) {
      case "log":
        return this.log(report)
      case "shared":
        if (!this.senders.has(report.text)) setBounded(this.senders, report.text, node, rememberedMax)
        return this.senders.get(report.text) === node ? this.print(report.text, report.isError) : undefined
      case "notice":
        return this.info(report.text)
      case "failure":
        return this.failure(node, report)
      case "heartbeat":
        return this.closeIfResumed(report)
    }
  }

  /** Shows an error that keeps the code from running. Those of the compiler have their own location. */
  fail(thrown: unknown): void {
    const { frame, id, loc, message = String(thrown) }: Partial<Shown> = Object(thrown)
    const place = thrown instanceof LoadError
      ? located(thrown.problem)
      : { stack: "", ...id && { id }, ...loc && { loc }, ...frame && { frame: stripVTControlCharacters(frame) } }
    const error = { ...place, plugin: "hostless", message: stripVTControlCharacters(message) }
    if (JSON.stringify(error) !== JSON.stringify(this.broken)) this.show(error)
    this.broken = error
  }

  mended(): void {
    this.broken = null
  }

  /** The inspector, a player or the backend may continue a suspended room without a save. */
  private closeIfResumed({ rooms }: ReportOf<"heartbeat">): void {
    const { broken, lasting } = this
    const found = rooms.find(({ room }) => room === lasting?.room)
    if (lasting === null || found === undefined || broken !== null) return
    if (found.isSuspended) lasting.wasSuspended = true
    else if (lasting.wasSuspended) {
      this.reset()
      // Any update closes the overlay.
      this.server.ws.send({ type: "update", updates: [] })
    }
  }

  private log({ at, isError, rule, text, view }: ReportOf<"log">): void {
    if (view !== undefined) {
      const last = this.views.get(view.key)
      if (last !== undefined && view.seq <= last.seq) return
      setBounded(this.views, view.key, view, rememberedMax)
      if (last?.hash === view.hash) return
    }
    this.print(`${at === null ? "" : `room ${at.room}, tick ${at.tick}, `}${rule}: ${text}`, isError)
  }

  private failure(node: string, failure: ReportOf<"failure">): void {
    const { isLasting, move, result, room, rule, tick } = failure
    const message = [
      failure.message,
      `${rule} failed in room ${room} at tick ${tick}.`,
      ...move === null ? [] : [`Move: ${move}`],
      consequences[result]
    ].join("\n")
    const error = { ...located(failure), plugin: "hostless", message }
    if (isLasting) {
      // A view fails on every node, again and again, and a refused player retries.
      const key = JSON.stringify([room, rule, failure.message])
      if (this.senders.has(key)) return
      setBounded(this.senders, key, node, rememberedMax)
      this.lasting = { error, room }
    }
    this.show(error)
  }

  private show(error: Shown): void {
    if (this.isClosed) return
    const { config, ws } = this.server
    const { frame, id, loc, message, stack } = error
    const place = loc ? `${loc.file ?? id}:${loc.line}:${loc.column}` : id
    const details = [frame, stack || place].filter((part) => part && !message.includes(part.trim()))
    config.logger.error([`[hostless] ${message}`, ...details].join("\n"))
    // Vite would keep the error for the next page, which may open after the fix.
    if (ws.clients.size > 0) ws.send({ type: "error", err: error })
  }
}
