import { planDocument } from '@nexus/actions/documents'
import { withChainErrors } from '@nexus/actions/reading'
import type { SentCall } from '@nexus/actions/send-calls'
import { refusePrivateCharter } from '@nexus/governance/rail/file/private-charter'
import { findClauses, findModels } from '@nexus/governance/rail/models'
import { assembleCharter, openingCall, readOpeningTerms, toOpeningFile } from '@nexus/governance/rail/rail-file'
import { inputError } from '@nexus/kit/errors'
import type { Address, Client } from 'viem'
import { connect } from '../connect.ts'
import type { SendErrorCode } from '../errors.ts'
import { findEventArgs } from '../sent-event.ts'
import { requireNetwork } from '../usage.ts'
import { type Prepared, sendAction, type WriteParameters } from '../write.ts'

export interface OpenRailParameters extends WriteParameters {
  /** The content of a rail's file. Playbooks, pools and rounds need `nexus rail apply`. */
  terms: object
  /** The text of the file that `terms.charter` names. */
  charter: string
}

export interface OpenRailReturnType {
  /** The rail's number. */
  rail: bigint
  treasury: Address
  transactions: SentCall[]
}

export type OpenRailErrorCode =
  SendErrorCode | 'no-rails' | 'bad-terms' | 'bad-amount' | 'no-such-asset' | 'earlier-rail' | 'no-certified-model'

/**
 * Checks the terms of a rail, and returns the calls that open it and publish its charter. They are not simulated, because a Safe may be
 * the one to make them.
 * @throws NexusError with an `OpenRailErrorCode`
 * @example
 * const { calls } = await prepareOpenRail(client, { manifest, terms, charter })
 */
export async function prepareOpenRail(client: Client, parameters: OpenRailParameters): Promise<Prepared> {
  requireNetwork(client, parameters, '{ manifest, terms, charter }')
  const { charter } = parameters
  if (typeof charter !== 'string') throw inputError('usage', "expected the charter's text in `charter`")
  const json = toOpeningFile(parameters.terms)
  const network = await connect(client, parameters.manifest)
  const deps = { readText: async () => charter, findClauses, findModels: (name: string) => findModels(network, name) }
  const { terms, budget } = await withChainErrors(() => readOpeningTerms(network, json, deps))
  const assembled = await assembleCharter(json, deps)
  await refusePrivateCharter(network, assembled, parameters.terms)
  const { bytes } = assembled
  return { calls: [openingCall(network, terms, budget), ...(await planDocument(network, 'the charter', bytes))] }
}

/**
 * Opens a rail DAO, and publishes its charter. The account needs the role for that, which the admin holds until there are seats.
 * @throws NexusError with an `OpenRailErrorCode`
 * @example
 * const { rail, treasury } = await openRail(client, { manifest, terms, charter: readFileSync('charter.md', 'utf8') })
 */
export async function openRail(client: Client, parameters: OpenRailParameters): Promise<OpenRailReturnType> {
  const { transactions } = await sendAction(client, parameters, 'openRail', () => prepareOpenRail(client, parameters))
  const { railId, treasury } = findEventArgs<{ railId: bigint; treasury: Address }>(transactions, 'RailOpened')
  return { rail: railId, treasury, transactions }
}
