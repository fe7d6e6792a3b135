import { dossierOf } from '@nexus/funding/chain/dossier'
import { roundsOn } from '@nexus/funding/chain/network'
import { type RoundOnChain, readRound } from '@nexus/funding/chain/round'
import type { DecodedCall } from '@nexus/governance/decode'
import { printable } from '@nexus/kit/printable'
import { getAddress } from 'viem'
import type { CommandNetwork } from './network.ts'

const flatten = (calls: readonly DecodedCall[]): DecodedCall[] =>
  calls.flatMap(call => [call, ...flatten([...(call.carries ?? []), ...(call.consentsTo ?? [])])])

/**
 * Adds the names of the projects that a vote is about. They stand apart from the calls' sentences, because an applicant chooses its own
 * name. A round that cannot be read stops no vote.
 */
export async function withProjectNames(
  network: CommandNetwork,
  calls: readonly DecodedCall[],
  text: string,
): Promise<string> {
  const rounds = new Map<string, RoundOnChain | null>()
  const lines = new Set<string>()
  for (const call of flatten(calls)) {
    const { round, project, applicant } = call.sentence?.values ?? {}
    if (round === undefined || (project ?? applicant) === undefined) continue
    const read = async () => readRound(roundsOn(network), getAddress(round))
    if (!rounds.has(round)) rounds.set(round, await read().catch(() => null))
    const state = rounds.get(round)
    const name = state ? nameText(state, call, project) : 'its name could not be read'
    lines.add(`  project ${project ?? applicant} in the round ${round}: ${name}`)
  }
  return lines.size === 0 ? text : [text, 'Projects, as they name themselves', ...lines].join('\n')
}

/** An application goes by the dossier that the call names, which the applicant cannot swap. */
function nameText({ applications, projects }: RoundOnChain, call: DecodedCall, project: string | undefined): string {
  const hash = call.args.find(({ name }) => name === 'dossierHash')?.value
  const found =
    project === undefined
      ? [...applications, ...projects].find(one => one.dossierHash === hash)
      : projects[Number(project)]
  const name = found && dossierOf(found).name
  return name ? printable(JSON.stringify(name)) : 'no name found on chain'
}
