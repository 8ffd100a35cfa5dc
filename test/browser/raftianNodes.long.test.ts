/** Raftian in the pages of real nodes, with three nodes and with its full number. */
import { raftianOn } from "./raftianNodes.ts"

raftianOn(3)
raftianOn(5)
