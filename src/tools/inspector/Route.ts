/** The URL's fragment names what is shown, so that reloading and the back button work. */
import { useSyncExternalStore } from "react"

export type Route = { readonly [Name in "page" | "room" | "recording" | "call"]?: string | undefined }

export const linkTo = (route: Route): string =>
  `#${new URLSearchParams(Object.entries(route).flatMap(([name, value]) => value ? [[name, value]] : []))}`

const subscribe = (onChange: () => void): () => void => {
  addEventListener("hashchange", onChange)
  return () => removeEventListener("hashchange", onChange)
}

export const useRoute = (): Route =>
  Object.fromEntries(new URLSearchParams(useSyncExternalStore(subscribe, () => location.hash.slice(1))))
