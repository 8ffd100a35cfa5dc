/** The files that users keep of `programs/dice`, and how any version reads them. They come from the stories' storage. */
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect } from "vitest"
import type { ContextGame } from "../../src/entries/games.ts"
import type * as Testkit from "../../src/tools/testkit/index.ts"
import { Run, temporaryDirectory } from "../journeys/process/nodes.ts"
import { deploy } from "./deployment.ts"
import { diceStories, playOn, playOnIn, type Recorded } from "./dice.ts"
import { programsFor, restore } from "./golden.ts"
import { importFrom } from "./project.ts"
import { commandOf } from "./releases.ts"

export interface DiceFile {
  /** The story from whose storage the file is made. */
  readonly story: string
  readonly write: (root: string, archive: string, file: string) => Promise<unknown>
  /** Returns what a user gets from the file with the checkout at `root`. */
  readonly read: (root: string, file: string, recorded: Recorded) => Promise<unknown>
}

const serve = async (root: string, storage: string, phase: "record" | "open") => {
  const game = await deploy(root, diceStories["server"]!, storage, phase)
  await game.start(2)
  return game
}

const saving = (...command: ReadonlyArray<string>): DiceFile["write"] => async (root, archive, file) => {
  const game = await serve(root, await restore(archive), "record")
  await game.command(...command, file)
}

const replayOf = (story: string): DiceFile => {
  const replay = async (root: string, ...args: ReadonlyArray<string>): Promise<string> => {
    const project = programsFor(root)
    const games = ["game.js", "updated.js"].flatMap((name) => ["--game", join(project, "dice", name)])
    const run = new Run(["replay", ...args, ...games], { GOLDEN_KIND: diceStories[story]!.dice! }, commandOf(root))
    expect((await run.ended).code, await run.said()).toBe(0)
    return run.stdout
  }
  return {
    story,
    write: async (root, archive, file) =>
      replay(root, "export", "--data-dir", join(await restore(archive), "one"), "main", "--out", file, "--force"),
    read: async (root, file) => JSON.parse(await replay(root, "verify", file, "--json"))
  }
}

export const diceFiles: Readonly<Record<string, DiceFile>> = {
  "rooms.backup": {
    story: "server",
    write: saving("backup"),
    read: async (root, file, recorded) => {
      const game = await serve(root, temporaryDirectory(), "open")
      await game.command("restore", file)
      const { rooms } = await game.backend().list()
      // After a restore, an overdue timer waits for two minutes.
      const ids = Object.keys(recorded.rooms).filter((id) => id !== "due" && id !== "jammed")
      return { ids: rooms.map(({ id }) => id), rooms: await playOn(game, recorded, ids) }
    }
  },
  "exported.room": {
    story: "server",
    write: saving("rooms", "export", "asleep", "--out"),
    read: async (root, file) => {
      const game = await serve(root, temporaryDirectory(), "open")
      const { id } = await game.backend().import(readFileSync(file, "utf8"))
      return playOnIn(game, id)
    }
  },
  "jammed.hostless-recording": {
    story: "server",
    write: saving("rooms", "recording", "jammed", "--out"),
    read: async (root, file) => {
      const { testRoom } = await importFrom<typeof Testkit>(root, "hostless/testkit")
      const { dice } = await import(join(programsFor(root), "dice", "rules.js"))
      const recording = readFileSync(file, "utf8")
      expect(() => testRoom(dice(2, "tick", { hasBug: true }), { recording })).toThrow("A mistake in the rules.")
      const room = testRoom(dice(2, "tick") as ContextGame, { recording })
      room.moves(1).roll!("again")
      return { view: room.view, privateView: room.privateView(1), lobby: room.lobby }
    }
  },
  "migrated.hostless-replay": replayOf("server"),
  "predicted.hostless-replay": replayOf("predicted-server")
}
