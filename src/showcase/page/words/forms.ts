/** Picks the form of a verb phrase: one follows a player's name, the other follows "You". */
export const forms = (other: string, own: string) => (isOwn: boolean): string => isOwn ? own : other
