import { type ChainRules, readRules } from '@nexus/deploy/network/rules'
import { NexusError } from '@nexus/kit/errors'
import { bad, type Finding, good, unknown } from '@nexus/runtime/doctor/finding'
import { ruleTexts } from '../deploy/rule-texts.ts'
import { openNetwork } from '../shared/network.ts'

interface Rules {
  manifest: string
  rules: ChainRules
}

/** @param given a manifest and the URL of its chain, such as `manifest.json=https://rpc.example` */
async function rulesAt(given: string): Promise<Rules | Finding> {
  const [, manifest = '', rpc = ''] = /^(.+?)=(https?:.+)$/.exec(given) ?? []
  try {
    return { manifest, rules: await readRules(await openNetwork({ manifest, rpc })) }
  } catch (error) {
    if (error instanceof NexusError) return unknown('chain', `${manifest || given}: ${error.message}`)
    throw error
  }
}

/** Where chains of the same institutions differ from the first. One that does not answer holds up no other. */
export async function compareChains(given: readonly string[]): Promise<Finding[]> {
  const [first, ...others] = await Promise.all(given.map(rulesAt))
  if (!first) return []
  if ('check' in first) return [first]
  return others.flatMap(other => ('check' in other ? [other] : compareRules(first, other)))
}

export function compareRules(first: Rules, other: Rules): Finding[] {
  const found = new Map(ruleTexts(other.rules))
  const different = ruleTexts(first.rules).filter(([name, value]) => found.get(name) !== value)
  if (different.length === 0) return [good('chain', `${other.manifest} has the rules of ${first.manifest}`)]
  return different.map(([name, value]) =>
    bad(
      name,
      `${first.manifest}: ${value}; ${other.manifest}: ${found.get(name)}`,
      ADVICE[name] ?? 'this cannot be changed: say so to those who use both',
    ),
  )
}

const ADVICE: Readonly<Record<string, string>> = {
  institutions: 'let the seats decide the same on both chains, or run `nexus deploy --join` again',
  terms: 'renew the same seats on both chains, by a decision on each',
  committee: 'announce the same operators on both chains',
}
