import type { DeclaredAction } from '@nexus/actions/action'

/** Anybody can take these steps, and no gas payer pays for them. A passkey's order would only be a detour. */
export const needsWallet = ({ name }: DeclaredAction): boolean => /^(rail\.(queue|execute)|nvm\.execute)$/.test(name)

/** Of governance and bonds, a gas payer pays only for a member's vote, unless its operator lists more contracts. */
export const isUnpaid = ({ name }: DeclaredAction): boolean =>
  /^(rail|nvm|staking|dispute)\./.test(name) && name !== 'rail.vote'
