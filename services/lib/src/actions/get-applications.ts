import { withChainErrors } from '@nexus/actions/reading'
import { listApplicants, readRoundSteps } from '@nexus/funding/chain/applicants'
import { type Dossier, dossierOf, visibleDossier } from '@nexus/funding/chain/dossier'
import { readRoundTokens } from '@nexus/funding/chain/tokens'
import type { Address, Client, Hex } from 'viem'
import { connect, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'

export interface ApplicationDescription {
  applicant: Address
  /** The hash of the application's text. */
  dossier: Hex
  status: 'waiting' | 'rejected' | 'accepted' | 'removed'
  /** Null until it is accepted. */
  projectId: number | null
  /** Written by the applicant. `name` and `description` are null unless the text is on chain, and has the hash `dossier`. */
  untrusted: Dossier & { uri: string }
}

export type GetApplicationsParameters = NetworkParameters & { round: Address }
export type GetApplicationsReturnType = ApplicationDescription[]
export type GetApplicationsErrorCode = ChainErrorCode | 'no-funding' | 'bad-address' | 'no-such-round'

/**
 * Lists the applications to a round, with what `round.accept` and `round.reject` need.
 * @throws NexusError with a `GetApplicationsErrorCode`
 * @example
 * const applications = await getApplications(client, { manifest, round })
 */
export async function getApplications(
  client: Client,
  parameters: GetApplicationsParameters,
): Promise<GetApplicationsReturnType> {
  requireNetwork(client, parameters, '{ manifest, round }')
  const network = await connect(client, parameters.manifest)
  const { address } = await readRoundTokens(network, parameters.round)
  const applicants = listApplicants(await withChainErrors(() => readRoundSteps(network, [address])))
  return applicants.map(({ applicant, dossierHash, status, projectId, uri }) => ({
    applicant,
    dossier: dossierHash,
    status,
    projectId,
    untrusted: { uri, ...visibleDossier(dossierOf({ uri, dossierHash })) },
  }))
}
