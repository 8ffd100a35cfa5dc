/** The backend token, which opens the routes under `/api/backend`. */
import { optionOf } from "./OperatorToken.ts"

export const ofNode = optionOf(
  "backend",
  "a secret that turns on the backend API, with which your backend and \"hostless rooms\" read and change every room"
)

export const ofCaller = optionOf("backend", "the servers' backend token")
