/** Style sheets are imported for their side effect. The build links them into the page. */
declare module "*.css"

/** A `?url` import copies the file into the build and evaluates to its URL. */
declare module "*?url" {
  const address: string
  export default address
}

declare module "*.png?no-inline" {
  const url: string
  export default url
}
