/** The seats check who can sit on a panel: they confirm the arbiters that others accredited, or revoke them. */
import { type Duty, type DutyContext, type DutyKind, toDuty } from '@nexus/actions/duty'
import { addressesField, addressField } from '@nexus/actions/fields'
import { refusal } from '@nexus/kit/refusal'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { type Address, type Hex, isAddressEqual, zeroHash } from 'viem'
import { encodeCalls } from '../calls-file.ts'
import { contractsOf, governanceOf } from '../contracts.ts'
import { ARBITRATION, type CredentialView, listCredentials, listIssuers } from '../credentials.ts'
import { deskTerms } from '../grievance/terms.ts'
import { say } from './messages.ts'
import { defineProposal } from './propose.ts'
import { hashRationale } from './rationale.ts'
import { isProposed, type Queue } from './standing.ts'

const contract = 'CompetenceCredentials'

const listValid = async (chain: ChainReader) =>
  (await listCredentials(chain, { field: ARBITRATION })).filter(({ state }) => state === 'valid')

function requireHeld(valid: readonly CredentialView[], arbiter: Address): CredentialView {
  const found = valid.find(({ holder }) => isAddressEqual(holder, arbiter))
  if (found) return found
  throw refusal('not-valid', say('noArbiter', { account: { account: arbiter } }))
}

const revoking = ({ id }: CredentialView, reasonHash: Hex) => ({
  contract,
  function: 'revokeFor',
  args: [id, reasonHash],
})

export const confirmArbitersAction = defineProposal({
  name: 'nvm.confirmArbiters',
  title: say('confirmArbiters'),
  about: say('confirmArbitersAbout'),
  fields: { arbiters: addressesField(say('arbiters')) },
  async calls(chain, { arbiters }, reason) {
    const valid = await listValid(chain)
    const replacing = arbiters
      .map(arbiter => requireHeld(valid, arbiter))
      .flatMap(old => [
        revoking(old, hashRationale(reason)),
        { contract, function: 'issue', args: [old.holder, ARBITRATION, old.level, old.expiresAt, zeroHash] },
      ])
    const appointing = { contract, function: 'setIssuer', args: [governanceOf(chain.manifest).safe, ARBITRATION, true] }
    return encodeCalls([appointing, ...replacing], contractsOf(chain.manifest))
  },
})

/** One in each decision: an arbiter that gives up its credential first would make a batch revert. */
export const revokeArbiterAction = defineProposal({
  name: 'nvm.revokeArbiter',
  title: say('revokeArbiter'),
  about: say('revokeArbiterAbout'),
  fields: { arbiter: addressField(say('account')) },
  calls: async (chain, { arbiter }, reason) =>
    encodeCalls(
      [revoking(requireHeld(await listValid(chain), arbiter), hashRationale(reason))],
      contractsOf(chain.manifest),
    ),
})

export const arbitersKind: DutyKind = {
  name: 'nvm.confirmArbiters',
  role: 'seat',
  action: confirmArbitersAction,
  hasOwnForm: true,
}

export async function findArbiterDuties({ chain }: DutyContext, queue: Queue): Promise<Duty[]> {
  const { manifest } = chain
  if (!manifest.rails || !manifest.grievance) return []
  const valid = await listValid(chain)
  if (valid.length === 0) return []
  const [issuers, { terms }] = await Promise.all([listIssuers(chain), deskTerms(chain)])
  const appointed = issuers.filter(({ field }) => field === ARBITRATION).map(({ issuer }) => issuer)
  const trusted = [governanceOf(manifest).safe, ...appointed]
  const isBeforeSeats = (id: bigint) =>
    isProposed(queue, (act, first) => act === `${contract}.revokeFor` && `${first}` === `${id}`)
  const count = valid.filter(
    ({ id, issuer }) => !trusted.some(one => isAddressEqual(one, issuer)) && !isBeforeSeats(id),
  ).length
  const facts = { deadline: null, page: '#/decisions/seats', input: {} }
  if (count > 0) {
    const texts = { task: say('arbitersTask', { count }), ifSilent: say('arbitersSilent') }
    return [toDuty(arbitersKind, 'unconfirmed', { ...facts, ...texts })]
  }
  if (valid.length >= terms.panelSize) return []
  const task = say('fewArbitersTask', { count: valid.length, needed: terms.panelSize })
  return [toDuty(arbitersKind, 'few', { ...facts, page: '#/credential', task, ifSilent: say('fewArbitersSilent') })]
}
