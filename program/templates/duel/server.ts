/** Every visitor is a guest whom the servers remember, with a rating. It never runs in a browser. */
import { defineServer } from "hostless/server"

export default defineServer({ guests: true })
