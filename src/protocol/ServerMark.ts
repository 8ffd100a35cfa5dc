/** A line at the top of each file into which a server file is compiled. No server sends such a file to a browser. */
export const serverMark = "// A game's server, built by hostless."
