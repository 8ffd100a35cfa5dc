#!/usr/bin/env node
/** `npm create hostless` runs `hostless new`. */
process.argv.splice(2, 0, "new")
await import("hostless-cli/hostless.js")
