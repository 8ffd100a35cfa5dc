/** The client, the API for games and Effect's schemas, for a page without a bundler. They are built into one file. */
export {
  ClientError,
  connect,
  getRecording,
  host,
  listOwnRooms,
  listRecordings,
  listSavedMatches,
  openSession,
  reloadForUpdate,
  showNetworkSliders,
  simulateNetwork
} from "../src/browser/client/index.ts"
export * from "../src/entries/games.ts"
export * from "../src/games/RulesEffect.ts"
