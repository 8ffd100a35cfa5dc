#!/usr/bin/env node
/** The `hostless` command, in a checkout and in the `hostless` package. */
import "../program/hostless.js"
