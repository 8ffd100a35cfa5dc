/** On a phone held upright, wide fields are drawn turned on their side so that they fill the screen. */

const query = matchMedia("(max-width: 599px) and (orientation: portrait)")

/** The aspect ratio to reserve for a field that is `width` by `height` in the game's own coordinates. */
export const aspectOf = ({ height, width }: { readonly width: number; readonly height: number }): number =>
  query.matches ? height / width : width / height

/** Whether a canvas of this size shows its field turned. The margin keeps square fields from flipping on rounding. */
export const isPortrait = ({ height, width }: { readonly width: number; readonly height: number }): boolean =>
  height > 1.1 * width
