/** Serves a folder on an address, and prints its URL. */
import { readFile } from "node:fs/promises"
import { createServer } from "node:http"
import { extname, join } from "node:path"

const [folder, host] = process.argv.slice(2)
const types = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css" }

const server = createServer(async (request, response) => {
  const path = new URL(request.url, "http://site").pathname.slice(1) || "index.html"
  const body = await readFile(join(folder, path)).catch(() => null)
  response.writeHead(body === null ? 404 : 200, { "content-type": types[extname(path)] ?? "application/octet-stream" })
  response.end(body)
})
server.listen(0, host, () => console.log(`http://${host}:${server.address().port}/`))
