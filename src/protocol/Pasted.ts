/** Undoes what messengers, keyboards and word processors do to a code, a key or a link. */

const invisible = /[\p{Cf}\p{Default_Ignorable_Code_Point}]/gu
/** Besides Unicode's dashes, these are the signs that look like one. A Japanese keyboard's hyphen key gives the last two. */
const dashes = /[\p{Dash}\u02d7\u2043\u2500\u2501\u2796\u30fc\uff70]/gu
/** The full stops of Latin, Armenian, Urdu, Indian, Ethiopic and East Asian writing, and an ellipsis. */
const finalStop = /[.\u0589\u06d4\u0964\u1362\u2026\u3002\uff0e\uff61]{1,3}$/

const visible = (text: string): string => text.replace(invisible, "").trim().replace(finalStop, "").trim()

/** For text that should be ASCII. It loses invisible marks and a final full stop, and every dash becomes a hyphen. */
export const plainText = (text: string): string => visible(text).normalize("NFKC").replace(dashes, "-")

/** Like `plainText`, for a URL, whose host and path may be in any script. Its fragment is left to the reader of that. */
export const plainUrl = (text: string): string =>
  visible(text).replace(/^[^#]*/, (address) => address.replace(/\p{Dash}/gu, "-"))
