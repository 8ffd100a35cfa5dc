/** In an app, `vite/client` declares this. */
declare module "*?raw" {
  const text: string
  export default text
}
