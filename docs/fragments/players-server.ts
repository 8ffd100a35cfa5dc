import { defineServer } from "hostless/server"

export default defineServer({ guests: true })
