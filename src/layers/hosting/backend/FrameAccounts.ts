/** Lets the inspector's frames play as any account on a dev node. One browser can usually sign in as only one. */
import { Effect, Layer, type Schema } from "effect"
import { createHmac } from "node:crypto"
import { dataOf } from "../../../core/host/SignIn.ts"
import { Accounts, type AccountsService } from "../../../services/clients/Accounts.ts"
import { isSecret } from "../../network/sockets/RequestChecks.ts"

/** A frame puts this before the app's own token. */
export const passFor = (account: string, backendToken: string): string => {
  const proof = createHmac("sha256", backendToken).update(`frame ${account}`).digest("hex")
  return `hostless-frame.${Buffer.from(account).toString("base64url")}.${proof}.`
}

/** `onAuth` still gets the app's token. It supplies the account's data, and its refusal counts only if data is required. */
export const admitting = (
  { authenticate }: AccountsService,
  backendToken: string,
  AccountData: Schema.Schema.AnyNoContext | undefined
): AccountsService => ({
  authenticate: ({ room, token }) => {
    const [pass = "", encoded = ""] = /^hostless-frame\.([\w-]+)\.\w+\./.exec(token ?? "") ?? []
    const id = Buffer.from(encoded, "base64url").toString()
    if (!isSecret(pass, passFor(id, backendToken))) return authenticate({ room, token })
    return authenticate({ room, token: token!.slice(pass.length) || null }).pipe(
      Effect.map((own) => ({ id, data: Object(own).data })),
      Effect.catchIf(() => typeof dataOf(undefined, AccountData) !== "string", () => Effect.succeed({ id }))
    )
  }
})

/** Replaces the `Accounts` of a server file, if it has them. */
export const layer = (backendToken: string, AccountData: Schema.Schema.AnyNoContext | undefined): Layer.Layer<never> =>
  Layer.effect(Accounts, Effect.map(Accounts, (own) => own && admitting(own, backendToken, AccountData)))
