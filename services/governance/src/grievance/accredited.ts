/** Who can sit on a panel, now or later. Whoever chooses them decides complaints and hearings, so the seats check this list. */
import { formatUtcSeconds } from '@nexus/kit/time'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import type { Address } from 'viem'
import { ARBITRATION, type CredentialView, listCredentials } from '../credentials.ts'
import { type ArbiterView, listArbiters } from './case.ts'

const standings = {
  sitting: 'can be drawn',
  joined: 'has joined, and can be drawn once it is enlisted',
  left: 'has left, and could join again',
  absent: 'has not joined, and still could',
} as const

export interface Accredited extends CredentialView {
  standing: keyof typeof standings
}

function standingOf(arbiter: ArbiterView | undefined): Accredited['standing'] {
  if (!arbiter) return 'absent'
  if (arbiter.leftAt !== 0) return 'left'
  return arbiter.listed ? 'sitting' : 'joined'
}

/** Every holder of a valid credential of arbitration, oldest first. */
export async function listAccredited(chain: SmallChainReader): Promise<Accredited[]> {
  if (!chain.manifest.rails || !chain.manifest.grievance) return []
  const [credentials, arbiters] = await Promise.all([
    listCredentials(chain, { field: ARBITRATION }),
    listArbiters(chain),
  ])
  return credentials
    .filter(({ state }) => state === 'valid')
    .map(one => ({ ...one, standing: standingOf(arbiters.find(({ arbiter }) => arbiter === one.holder)) }))
}

export const accreditedText = ({ id, holder, issuer, expiresAt, standing }: Accredited, safe?: Address): string =>
  `${holder} ${standings[standing]}: credential ${id}, from ${issuer === safe ? 'the Safe' : issuer}, until ${formatUtcSeconds(expiresAt).slice(0, 10)}`

export const toAccreditedJson = ({ id, holder, issuer, level, expiresAt, standing }: Accredited) => ({
  arbiter: holder,
  credential: `${id}`,
  issuer,
  level,
  until: formatUtcSeconds(expiresAt),
  standing,
})
