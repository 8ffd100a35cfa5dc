import type { ButtonHTMLAttributes } from "react"
import { rankOf, suitOf } from "../cards.ts"

/** A card's face, or its back if there is no `card`. With `onClick`, it is a button. */
export const Card = (
  { card, children, className = "", ...props }: ButtonHTMLAttributes<HTMLElement> & { card?: string }
) => {
  const Tag = props.onClick === undefined ? "div" : "button"
  return card === undefined
    ? <Tag className={`card back ${className}`} {...props}>{children}</Tag>
    : (
      <Tag
        className={`card ${className}`}
        data-suit={suitOf(card)}
        aria-label={card}
        role={Tag === "div" ? "img" : undefined}
        {...props}
      >
        <b>
          {rankOf(card)}
          <br />
          {suitOf(card)}
        </b>
        <i>{suitOf(card)}</i>
      </Tag>
    )
}
