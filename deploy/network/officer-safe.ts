/** Why the NVM's Safe cannot be a payment officer. An officer signs each run of payouts as a message, and that Safe signs none. */
import type { Address } from 'viem'

const CAUSE = 'The NVM’s Safe signs no messages, so it cannot sign a run of payouts, and the buyers could not be paid'

/** For a network that is not yet in this state. */
export const describeOfficerConflict = (safe: Address): string =>
  `the Safe ${safe} cannot be both the NVM’s Safe and an officer. ${CAUSE}. Give the officer or the NVM another Safe (docs/how-to/keys.md)`

/** For a network that is in this state already. */
export const describeOfficerRemedy = (safe: Address): string =>
  `the NVM’s Safe ${safe} is also an officer. ${CAUSE}. Name another officer before you sell more. To pay covers that are sold, the seats must restore Safe’s usual fallback handler by a constitutional decision. Until they take it off again, five owners can sign past the guard`
