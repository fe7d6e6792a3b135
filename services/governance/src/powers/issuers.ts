/** An issuer of credentials has no role, so the roles do not take its power along. The hand-over moves it by itself. */
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { type Address, encodeFunctionData, getAddress, type Hex } from 'viem'
import { ARBITRATION, competenceAt, type Issuer, listIssuers, managesIssuers } from '../credentials.ts'
import { roleId } from './roles.ts'

export interface WantedIssuers {
  /** All who may accredit arbiters: the Safe, and those who are named on purpose. */
  ofArbiters: readonly Address[]
  /** They issue in no other field. */
  formerHolders?: readonly Address[]
}

export interface IssuerChanges {
  ending: Issuer[]
  staying: Issuer[]
  starting: Issuer[]
}

/** Compares the issuers on chain with the wanted ones. */
export async function planIssuers(chain: SmallChainReader, wanted: WantedIssuers): Promise<IssuerChanges> {
  const ofArbiters = new Set(wanted.ofArbiters.map(one => getAddress(one)))
  const former = new Set(wanted.formerHolders?.map(one => getAddress(one)))
  if (!chain.manifest.rails) return { ending: [], staying: [], starting: [] }
  const all = await listIssuers(chain)
  const stays = ({ issuer, field }: Issuer) => (field === ARBITRATION ? ofArbiters.has(issuer) : !former.has(issuer))
  return {
    ending: all.filter(one => !stays(one)),
    staying: all.filter(stays),
    starting: [...ofArbiters]
      .filter(issuer => !all.some(one => one.issuer === issuer && one.field === ARBITRATION))
      .map(issuer => ({ issuer, field: ARBITRATION })),
  }
}

/** The arguments of `setIssuer` for each change. */
export const toSetIssuerArguments = ({ ending, starting }: IssuerChanges) => [
  ...ending.map(({ issuer, field }) => [issuer, field, false] as const),
  ...starting.map(({ issuer, field }) => [issuer, field, true] as const),
]

/** The changes as calls in the admin's `multicall` of the AccessManager. An admin without the role COMPETENCE lends it to itself. */
export async function issuerCalls(chain: SmallChainReader, admin: Address, changes: IssuerChanges): Promise<Hex[]> {
  const calls = toSetIssuerArguments(changes).map(args => {
    const { address, abi } = competenceAt(chain.manifest)
    const data = encodeFunctionData({ abi, functionName: 'setIssuer', args })
    return encodeFunctionData({ abi: accessManagerAbi, functionName: 'execute', args: [address, data] })
  })
  if (calls.length === 0 || (await managesIssuers(chain, admin))) return calls
  const role = roleId('COMPETENCE')
  return [
    encodeFunctionData({ abi: accessManagerAbi, functionName: 'grantRole', args: [role, admin, 0] }),
    ...calls,
    encodeFunctionData({ abi: accessManagerAbi, functionName: 'revokeRole', args: [role, admin] }),
  ]
}
