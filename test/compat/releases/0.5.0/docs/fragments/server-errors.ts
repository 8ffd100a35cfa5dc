import { defineServer } from "hostless/server"

export default defineServer({
  onError: ({ room, rule, event, error, result }) => console.error(room, rule, result, event, error)
})
