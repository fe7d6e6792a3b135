/** Seals an arbiter's vote, and finds it again: in this browser, in her transaction, or in a file. */
import { hashReason } from '@nexus/actions/reasons'
import { hearingVotes } from '@nexus/governance/grievance/hearing'
import { bytesToHex, type Hex, isHash } from 'viem'
import type { Suite } from '../chain/open.ts'
import type { Wallet } from '../wallet/send.ts'
import { committedRuling, keepRuling, type RulingFile } from './kept-ruling.ts'
import { decryptBackup, deriveSecret, encryptBackup, findBackup, type Seat, saltOf } from './vote-backup.ts'

const placeOf = ({ caseId, instance, arbiter }: Seat) => ({ caseId: `${caseId}`, instance, arbiter })

/** Keeps the vote before a wallet can send it. @param arePublic whether the reveal publishes the reasons */
export async function sealVote(
  suite: Suite,
  wallet: Wallet,
  seat: Seat,
  { ruling, reasons, arePublic }: { ruling: number; reasons: string; arePublic: boolean },
): Promise<{ vote: RulingFile; backup: Hex }> {
  const secret = await deriveSecret(suite, wallet, seat)
  const salt = secret ? saltOf(secret) : bytesToHex(crypto.getRandomValues(new Uint8Array(32)))
  const revealed = { ruling, reasonsHash: hashReason(reasons) }
  const vote = { ...placeOf(seat), ...revealed, reasons, salt }
  keepRuling(suite, vote)
  return { vote, backup: secret ? await encryptBackup(secret, arePublic ? vote : revealed) : '0x' }
}

/** The vote that the arbiter committed. The wallet is asked only if this browser lacks it. */
export async function findVote(suite: Suite, wallet: Wallet, seat: Seat): Promise<RulingFile | undefined> {
  const kept = await committedRuling(suite, seat)
  if (kept) return kept
  const backup = await findBackup(suite, seat)
  const secret = backup && (await deriveSecret(suite, wallet, seat))
  const found = secret && (await decryptBackup(secret, backup))
  if (!found) return undefined
  keepRuling(suite, { ...placeOf(seat), ...found, salt: saltOf(secret) })
  return committedRuling(suite, seat)
}

export const voteName = (ruling: number) => (ruling === hearingVotes.void ? 'void' : 'uphold')

/** As `nexus complaint commit` and `nexus dispute commit` write it, so that their `reveal` reads it. */
export function toVoteFile(vote: RulingFile, aepId: Hex | undefined): string {
  const { ruling, reasons, salt } = vote
  return JSON.stringify(aepId ? { aepId, vote: voteName(ruling), reasons, salt } : vote, null, 2)
}

/** Keeps the vote of a file of either kind. Only its commitment tells whether it is the right one. @throws if it holds no vote */
export function keepVoteFile(suite: Suite, seat: Seat, text: string): void {
  const {
    vote,
    ruling = vote === 'void' ? hearingVotes.void : hearingVotes.uphold,
    reasons,
    reasonsHash,
    salt,
  } = JSON.parse(text)
  const words = typeof reasons === 'string' ? { reasons } : {}
  const hash = reasonsHash ?? (words.reasons && hashReason(words.reasons))
  if (!isHash(hash) || !isHash(salt) || !Number.isInteger(ruling) || ruling < 0 || ruling > 255)
    throw new Error('no vote')
  keepRuling(suite, { ...placeOf(seat), ruling, reasonsHash: hash, salt, ...words })
}
