#!/usr/bin/env node
/** `npm create hostless` is `hostless new`. The new game needs the program anyway, so npm fetches nothing twice. */
process.argv.splice(2, 0, "new")
await import("hostless-cli/hostless.js")
