/** Why nothing can be sent, in the reader's language. */
export class Impossible extends Error {}
