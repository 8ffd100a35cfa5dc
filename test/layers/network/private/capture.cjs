/** Preloaded into a node: appends everything that it sends over UDP and TCP, except HTTP, to the file CAPTURE. */
const { Socket: Datagrams } = process.getBuiltinModule("node:dgram")
const { openSync, writeSync } = process.getBuiltinModule("node:fs")
const { Socket } = process.getBuiltinModule("node:net")

const file = openSync(process.env.CAPTURE, "a")
const { send } = Datagrams.prototype
const { write } = Socket.prototype

Datagrams.prototype.send = function(datagram, ...rest) {
  for (const part of [datagram].flat()) writeSync(file, part)
  return send.call(this, datagram, ...rest)
}
Socket.prototype.write = function(chunk, ...rest) {
  if (this.remotePort !== undefined && this.parser === undefined) writeSync(file, chunk)
  return write.call(this, chunk, ...rest)
}
