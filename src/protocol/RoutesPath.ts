/** A server file's routes are served below this path, so they cannot shadow those of hostless or an app's files. */
export const routesPath = "/api/game"
