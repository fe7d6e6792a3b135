/** Plans the attestations of one resident, or of a list. */
import type { ActionCall, ActionSigner } from '@nexus/actions/action'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import type { Address, Hex } from 'viem'
import { say } from '../actions/messages.ts'
import { hasBatchFunction } from '../chain/attester.ts'
import {
  attestCall,
  attestedData,
  attestTogether,
  type Gate,
  isSamePerson,
  personOf,
  pickAttested,
  pseudonymOf,
  readValidAttestations,
  SECRET_MESSAGE,
  type ValidAttestation,
} from '../chain/gate.ts'
import type { Resident } from '../residents.ts'
import { findRevokedResidents } from './revocations.ts'

/** A wallet that a list lacks, although it has taken the place of one that the list names. */
export interface Replacement {
  account: Address
  replaces: Address
}

export interface AttestationPlan {
  calls: ActionCall[]
  /** The accounts of a list that it leaves out, because all their attestations as the listed person are revoked. */
  leftOut: Address[]
  /** By account, in lower case. */
  existing: Map<Address, Hex>
  /** The valid attestations that a list lacks. It spares a replacement, which may be the person's only wallet. */
  unlisted: { account: Address; attestation: Hex }[]
  replacements: Replacement[]
}

/**
 * Plans one attestation for each resident who has no valid one, so an interrupted list can be sent again. A revocation does not say
 * why it was made, and an old list must bring back no false donor or lost wallet. So a revoked account returns only by itself.
 */
export async function planAttestations(
  network: Readable,
  attester: { signMessage?: ActionSigner['signMessage'] | undefined },
  {
    gate,
    residents,
    score,
    isList = false,
  }: {
    gate: Gate
    residents: readonly Resident[]
    score: bigint
    isList?: boolean
  },
): Promise<AttestationPlan> {
  const { client, manifest } = network
  const secret = await attester.signMessage?.({ message: SECRET_MESSAGE })
  if (!secret) throw new Error('this account cannot sign messages')
  const toData = (rows: readonly Resident[]) =>
    new Map(rows.map(({ account, person }) => [account, attestedData(pseudonymOf(secret, person), score)]))
  const listed = toData(residents)
  const leftOut = isList ? await findRevokedResidents(network, gate, [...listed.keys()], listed) : []
  const revoked = new Set(leftOut)
  const wanted = new Map([...listed].filter(([account]) => !revoked.has(account)))
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const valid = await withChainErrors(() =>
    readValidAttestations({ client, fromBlock }, gate, one => isList || wanted.has(one)),
  )
  const existing = pickAttested(valid, wanted)
  const missing = [...wanted]
    .filter(([account]) => !existing.has(account))
    .map(([account, data]) => ({ account, data }))
  const calls =
    missing.length > 1 && (await withChainErrors(() => hasBatchFunction(client, gate, 'multiAttest')))
      ? attestTogether(gate, missing).map(call => ({
          ...call,
          sentence: say('attestManyCall', { count: call.args[0][0].data.length }),
        }))
      : missing.map(({ account, data }) => ({
          ...attestCall(gate, account, data),
          sentence: say('attestCall', { account: { account } }),
        }))
  const former = toData(residents.filter(({ account }) => revoked.has(account)))
  const compared = compareWithList(isList ? valid : [], wanted, former)
  return { calls: calls.map(call => ({ label: 'attest', ...call })), leftOut, existing, ...compared }
}

/**
 * Finds the attestations that a list lacks. One is a replacement if the list's wallet of the same person is revoked, or older.
 * @param valid oldest first
 */
function compareWithList(
  valid: readonly ValidAttestation[],
  wanted: ReadonlyMap<Address, Hex>,
  revoked: ReadonlyMap<Address, Hex>,
): Pick<AttestationPlan, 'unlisted' | 'replacements'> {
  const formerWallets = new Map([...revoked].map(([account, data]) => [personOf(data), account]))
  const unlisted: AttestationPlan['unlisted'] = []
  const replacements: Replacement[] = []
  for (const { account, attestation, data } of valid) {
    const person = personOf(data)
    const replaces = formerWallets.get(person)
    if (isSamePerson(data, wanted.get(account))) {
      formerWallets.set(person, account)
      continue
    }
    if (replaces) replacements.push({ account, replaces })
    else unlisted.push({ account, attestation })
  }
  return { unlisted, replacements }
}
