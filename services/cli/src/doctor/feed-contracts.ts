/** The feed contracts that can answer for another window. No manifest lists them, so they are taken from a keeper's settings. */

import path from 'node:path'
import { generationOf } from '@nexus/chain/generations'
import { hasSystem } from '@nexus/chain/systems'
import { readFeedSettings } from '@nexus/cover/onchain/feed-contract'
import { describeOtherLengths, describeWindows } from '@nexus/cover/onchain/feeds/weaknesses'
import { notChecked } from '@nexus/deploy/doctor/examine'
import { keeperSchema } from '@nexus/payout/keeper/config'
import { readSettings } from '@nexus/runtime/backup/named-files'
import { type Finding, good, warning } from '@nexus/runtime/doctor/finding'
import { parseConfig } from '@nexus/runtime/service/config'
import { type Address, getAddress } from 'viem'
import { z } from 'zod'
import { describeReplacing } from '../feed/replacing.ts'
import { readStatedFeeds } from '../feed/stated.ts'
import type { CommandNetwork } from '../shared/network.ts'

const CHECK = 'feeds'
const CHECK_ONE = '`nexus feed show --address ADDRESS`'
/** The rest of the settings is for `nexus node doctor` to judge. */
const contractsSchema = z.object({
  chain: keeperSchema.shape.chain.pick({ indexRounds: true, endedRounds: true }).loose(),
})

interface Files {
  keeper?: string | undefined
  manifest?: string | undefined
}

async function findOwnKeeper(network: CommandNetwork, manifestFile: string): Promise<string | undefined> {
  const { names, openFolder } = await import('@nexus/deploy/apply/folder')
  const { openGenerationFolder } = await import('@nexus/deploy/apply/generations/folder')
  const folder = openGenerationFolder(openFolder(path.dirname(manifestFile)), generationOf(network.manifest))
  const file = folder.at(names.node, names.keeper, 'keeper.json')
  return folder.has(file) ? file : undefined
}

async function listContracts(network: CommandNetwork, { keeper, manifest }: Files): Promise<Address[] | undefined> {
  const file = keeper ?? (manifest && (await findOwnKeeper(network, manifest)))
  if (!file) return undefined
  const { indexRounds = [], endedRounds = [] } = parseConfig(readSettings(file), contractsSchema, file).chain
  return indexRounds.filter(one => !endedRounds.includes(one)).map(one => getAddress(one))
}

/** A network is not at fault for having no list, so this is no warning. */
function describeUnchecked(listed: readonly Address[] | undefined): Finding {
  const found = listed
    ? `feed contracts that the keeper does not list were left out: check each with ${CHECK_ONE}`
    : `feed contracts were left out, because only a keeper's settings list them: add --keeper FILE, or check each with ${CHECK_ONE}`
  return good(CHECK, found)
}

async function examine(network: CommandNetwork, files: Files): Promise<Finding[]> {
  const contracts = await listContracts(network, files)
  if (!contracts?.length) return hasSystem(network.manifest, 'oracle') ? [describeUnchecked(contracts)] : []
  const stated = await readStatedFeeds(network, files.manifest)
  async function check(address: Address): Promise<Finding> {
    const settings = await readFeedSettings(network, address)
    const risk = describeOtherLengths(settings, stated)
    if (risk) return warning(CHECK, risk, describeReplacing(settings, stated))
    return good(CHECK, `the feed contract ${address} answers for ${describeWindows(settings, stated)}`)
  }
  const findings = await Promise.all(contracts.map(one => check(one).catch(error => notChecked(CHECK, error))))
  return [...findings, describeUnchecked(contracts)]
}

export const examineFeedContracts = (network: CommandNetwork, files: Files): Promise<Finding[]> =>
  examine(network, files).catch(error => [notChecked(CHECK, error)])
