/** The feed contracts that can answer for another window. No manifest lists them, so they are taken from a keeper's settings. */
import path from 'node:path'
import { generationOf } from '@nexus/chain/generations'
import { readFeedSettings } from '@nexus/cover/onchain/feed-contract'
import { describeAnyWindow } from '@nexus/cover/onchain/feeds/any-window'
import { notChecked } from '@nexus/deploy/doctor/examine'
import { keeperSchema } from '@nexus/payout/keeper/config'
import { readSettings } from '@nexus/runtime/backup/named-files'
import { type Finding, good, warning } from '@nexus/runtime/doctor/finding'
import { parseConfig } from '@nexus/runtime/service/config'
import { type Address, getAddress } from 'viem'
import { z } from 'zod'
import { readStatedFeeds } from '../feed/stated.ts'
import type { CommandNetwork } from '../shared/network.ts'

const CHECK = 'feeds'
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

async function listContracts(network: CommandNetwork, { keeper, manifest }: Files): Promise<Address[]> {
  const file = keeper ?? (manifest && (await findOwnKeeper(network, manifest)))
  if (!file) return []
  const { indexRounds = [], endedRounds = [] } = parseConfig(readSettings(file), contractsSchema, file).chain
  return indexRounds.filter(one => !endedRounds.includes(one)).map(one => getAddress(one))
}

async function examine(network: CommandNetwork, files: Files): Promise<Finding[]> {
  const contracts = await listContracts(network, files)
  if (contracts.length === 0) return []
  const repeating = await readStatedFeeds(network, files.manifest)
  async function check(address: Address): Promise<Finding[]> {
    const found = describeAnyWindow(await readFeedSettings(network, address), repeating)
    return found ? [warning(CHECK, found.risk, found.remedy)] : []
  }
  const findings = await Promise.all(contracts.map(one => check(one).catch(error => [notChecked(CHECK, error)])))
  return findings.flat().length > 0
    ? findings.flat()
    : [good(CHECK, "each of the keeper's feed contracts answers only for its own period")]
}

export const examineFeedContracts = (network: CommandNetwork, files: Files): Promise<Finding[]> =>
  examine(network, files).catch(error => [notChecked(CHECK, error)])
