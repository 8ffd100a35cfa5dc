/**
 * The editions of the view encoding. The second sends differences as edits. A node uses it only for clients that
 * announce it, and each message shows its own edition, so a client need not know which release serves it.
 */
export type Edition = 1 | 2

export const latestEdition: Edition = 2

/** The edition for a client that has announced this one. */
export const editionFor = (announced = 1): Edition => announced >= latestEdition ? latestEdition : 1
