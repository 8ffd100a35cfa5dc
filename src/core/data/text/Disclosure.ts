/** Separates what players may know about a failure from its cause, which can quote hidden state. */

/**
 * Shortens a message of the form "what failed: why". Runners of earlier releases send that form too, and a room's
 * name cannot contain a colon.
 */
export const withoutCause = (message: string): string => message.replace(/:.*/s, ". The log has the details.")
