import { checkGauges } from '@nexus/cover/design/gauges'
import type { WrittenGauges } from '@nexus/cover/design/schema'
import { parseSite } from '@nexus/evidence/stations/register/contract'
import { inputError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import { look } from '../../shared/look.ts'
import type { NetworkOptions } from '../../shared/network.ts'

/** @throws NexusError `bad-site`, `same-site` */
export function parseSites(text: string): Hex[] {
  const sites = text.split(/[\s,]+/).map(parseSite)
  const twice = sites.find((site, n) => sites.indexOf(site) !== n)
  if (twice) throw inputError('same-site', `station ${twice} is named twice`, { site: twice })
  return sites
}

export const gaugesOf = (
  options: NetworkOptions,
  sites: readonly Hex[],
  metric: WrittenGauges['metric'],
  warn?: (message: string) => void,
): Promise<WrittenGauges> => look(options, network => checkGauges(network, sites, metric, warn))
