/** On an upgraded network, a command works with the generation that has what the user named. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { generationFolder, generationOf, listGenerations, parseGenerationFolder } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import { readJsonFile } from '@nexus/kit/read-file'
import { findNamedGeneration, type GenerationsReader } from '@nexus/lib/find-generations'
import { usualVault } from '@nexus/payments/store/place'
import { z } from 'zod'
import { invocation } from './invocation.ts'

/** These commands take in all generations by themselves. */
const OF_WHOLE_NETWORK = ['deploy', 'duties', 'duty', 'list', 'nvm', 'report']
/** But these subcommands are about one. */
const OF_ONE_GENERATION = ['parquet', 'stix', 'notice', 'verify-notice', 'brake']
/** A long list names things of one generation. */
const MAX_NAMES = 8

const signedFile = z.object({ contract: z.string() })

export async function chooseGeneration(network: GenerationsReader): Promise<Manifest> {
  const { path: [group = '', command = ''] = [], input = {} } = invocation.getStore() ?? {}
  const newest = network.manifest
  if (OF_WHOLE_NETWORK.includes(group) && !OF_ONE_GENERATION.includes(command)) return newest
  const all = listGenerations(newest)
  const names = Object.values(input).flatMap(value => [value].flat().slice(0, MAX_NAMES).flatMap(readName))
  const named = await findNamedGeneration(network, names)
  const ofVault = group === 'fiat' ? findByVault(all, input['vault']) : undefined
  const chosen = named ?? ofVault ?? newest
  const number = generationOf(chosen)
  const other = ofVault
    ? 'Each has its own book, which NEXUS_HOME names (docs/how-to/brake.md)'
    : `For the one before, add --manifest ${generationFolder(number - 1)}/manifest.json`
  if (!named || (ofVault && generationOf(ofVault) !== number))
    process.stderr.write(`This is generation ${number} of ${all.length}. ${other}.\n`)
  return chosen
}

/** A file of signed orders names their contract. */
function readName(value: unknown): string[] {
  if (typeof value !== 'string') return []
  if (!value.endsWith('.json')) return [value.replace(/:\d+$/, '')]
  try {
    return [signedFile.parse(readJsonFile(value)).contract]
  } catch {
    return [] // any other file, which the command itself judges
  }
}

function findByVault(all: readonly Manifest[], given: unknown): Manifest | undefined {
  const folder = path.resolve(typeof given === 'string' ? given : usualVault().folder)
  return existsSync(folder) ? all[(parseGenerationFolder(path.basename(path.dirname(folder))) ?? 1) - 1] : undefined
}
