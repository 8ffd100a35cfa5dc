/** A server file's routes are served below this path, so they cannot shadow those of hostless or an app's files. */
export const routesPath = "/api/game"

/** The header in which a dev server tells its node where the browser has reached it. */
export const devOriginHeader = "hostless-dev-origin"
